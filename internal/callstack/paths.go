package callstack

import (
	"bytes"
	"fmt"
	"regexp"
)

// sourceDirectory matches the directory of a source file in a stack trace or a log, between what precedes and follows it.
var sourceDirectory = regexp.MustCompile(`(^|[\s"'=(\[,]|\\t)/[^\s"\\]*/([^\s"/]+\.go(:\d|","line"))`)

// WithoutSourceDirectories keeps the paths of the computer that has built a program out of reports and repro files.
func WithoutSourceDirectories(text []byte) []byte {
	text = withoutModuleCache(text)
	if !bytes.Contains(text, []byte(".go")) { // which is much faster
		return text
	}
	return sourceDirectory.ReplaceAll(text, []byte("$1$2"))
}

// PanicText returns the value of a panic as reports show it. Libraries that pass a panic on add its stack trace to it.
func PanicText(value any) []byte { return WithoutSourceDirectories(fmt.Append(nil, value)) }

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

// HasSourcePath reports whether output has the absolute path of a source file, as a stack trace does.
func HasSourcePath(output []byte) bool {
	return bytes.Contains(output, []byte(".go:")) && sourcePath.Match(output) // the first test is much faster
}
