package sim

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
)

// lastLines are the last lines that a program has printed.
type lastLines struct {
	first [3][]byte // a usage message begins with what is wrong
	lines [10][]byte
	count int
}

func (l *lastLines) add(line []byte) {
	const longest = 1000
	place := &l.lines[l.count%len(l.lines)]
	*place = append((*place)[:0], line[:min(len(line), longest)]...)
	if l.count < len(l.first) {
		l.first[l.count] = append([]byte(nil), *place...)
	}
	l.count++
}

// Beginning returns the first few lines, as far as String lacks them.
func (l *lastLines) Beginning() (lines []string) {
	for _, line := range l.first[:min(max(l.count-len(l.lines), 0), len(l.first))] {
		lines = append(lines, string(withoutClutter(line)))
	}
	return lines
}

func (l *lastLines) String() string {
	if l.count == 0 {
		return "It printed nothing."
	}
	lines := []string{"Its last output:"}
	for i := max(l.count-len(l.lines), 0); i < l.count; i++ {
		lines = append(lines, string(withoutClutter(l.lines[i%len(l.lines)])))
	}
	return strings.Join(lines, "\n  ")
}

// printedLast returns the last output of an actor's program as the end of a message, or "" if there is none.
func (a *actor) printedLast() string {
	if a == nil || a.program == nil || a.program.lastOutput().count == 0 {
		return ""
	}
	return "\n" + a.program.lastOutput().String()
}

// An exitError is the [World.HaltReason] of a program.
type exitError struct {
	error
	printed *lastLines
}

// LastOutput is for the reports of package scenarios.
func (e exitError) LastOutput() string { return e.printed.String() }

// withoutClutter returns a line of output as reports show it. It may return its argument.
func withoutClutter(line []byte) []byte { return withoutSourceDirectories(withoutColors(line)) }

// sourceDirectory matches the directory of a source file in a stack trace or a log, between what precedes and follows it.
var sourceDirectory = regexp.MustCompile(`(^|[\s"'=(\[,]|\\t)/[^\s"\\]*/([^\s"/]+\.go(:\d|","line"))`)

// withoutSourceDirectories keeps the paths of the computer that has built a program out of reports and repro files.
func withoutSourceDirectories(text []byte) []byte {
	text = withoutModuleCache(text)
	if !bytes.Contains(text, []byte(".go")) { // which is much faster
		return text
	}
	return sourceDirectory.ReplaceAll(text, []byte("$1$2"))
}

// panicText returns the value of a panic as reports show it. Libraries that pass a panic on add its stack trace to it.
func panicText(value any) []byte { return withoutSourceDirectories(fmt.Append(nil, value)) }

// withoutColors removes the escape sequences with which a log is colored.
func withoutColors(line []byte) []byte {
	const begin = "\x1b["
	var plain []byte
	for {
		before, after, found := bytes.Cut(line, []byte(begin))
		if !found && plain == nil {
			return line
		}
		plain = append(plain, before...)
		if !found {
			return plain
		}
		rest, isColor := bytes.CutPrefix(bytes.TrimLeft(after, "0123456789;"), []byte("m"))
		if isColor {
			line = rest
		} else {
			plain, line = append(plain, begin...), after
		}
	}
}

// withoutModuleCache removes the directory of the module cache from the paths of sources. It is long, and belongs to the
// computer that has built the program.
func withoutModuleCache(line []byte) []byte {
	const cache, delimiters = "/pkg/mod/", " \t\"'=([,"
	var short []byte
	for {
		before, after, found := bytes.Cut(line, []byte(cache))
		if !found && short == nil {
			return line
		}
		if !found {
			return append(short, line...)
		}
		end := bytes.IndexAny(after, delimiters)
		if end < 0 {
			end = len(after)
		}
		if bytes.Contains(after[:end], []byte("@v")) {
			start := bytes.LastIndexAny(before, delimiters) + 1
			// In a stack trace that is logged as JSON, only an escaped tab parts a path from the name of its function.
			tab := bytes.LastIndex(before, []byte(`\t`))
			if tab >= start {
				start = tab + len(`\t`)
			}
			short = append(short, before[:start]...)
		} else {
			short = append(append(short, before...), cache...)
		}
		line = after
	}
}

// sourcePath matches the absolute path of a Go file with a line number, also after a tab that JSON has escaped.
var sourcePath = regexp.MustCompile(`(^|[\s"'=(\[,]|\\t)/[^\s"]*\.go:\d`)

// hasSourcePath reports whether output has the absolute path of a source file, as a stack trace does.
func hasSourcePath(output []byte) bool {
	return bytes.Contains(output, []byte(".go:")) && sourcePath.Match(output) // the first test is much faster
}
