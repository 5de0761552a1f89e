package host

import (
	"strings"

	"seedbed.example/internal/core/callstack"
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
		lines = append(lines, string(callstack.WithoutClutter(line)))
	}
	return lines
}

func (l *lastLines) String() string {
	if l.count == 0 {
		return "It printed nothing."
	}
	lines := []string{"Its last output:"}
	for i := max(l.count-len(l.lines), 0); i < l.count; i++ {
		lines = append(lines, string(callstack.WithoutClutter(l.lines[i%len(l.lines)])))
	}
	return strings.Join(lines, "\n  ")
}

// PrintedLast implements [engine.Guest].
func (a *actor) PrintedLast() string {
	if a.program == nil || a.program.lastOutput().count == 0 {
		return ""
	}
	return "\n" + a.program.lastOutput().String()
}

// An exitError is the [sim.World.HaltReason] of a program.
type exitError struct {
	error
	printed *lastLines
}

// LastOutput is for the reports of package scenarios.
func (e exitError) LastOutput() string { return e.printed.String() }
