package isolation

import (
	"strings"

	"seedbed.example/sim/history"
)

// A step is a [history.Step] in a quarter of its size, and without pointers for the garbage collector to follow.
type step struct {
	object int32
	span
	f     history.Function
	found bool
}

// A span is where the value of a step is in the text of its transaction. Later steps begin later.
type span struct{ begin, end int32 }

// text returns the steps in the answer to a transaction, or in its call if it has none.
func (t *transaction) text() string {
	if t.Outcome == history.OK {
		return t.Output.(history.Output).Value
	}
	return t.Input.(history.Input).Value
}

// valueAt returns what a step of a transaction has written, appended or read.
func (d *database) valueAt(t int32, s span) string { return d.transactions[t].text()[s.begin:s.end] }

// steps returns the steps of a transaction, for a report.
func (d *database) steps(t int32) []step {
	return appendSteps(nil, d.transactions[t].text(), d.objectNamed)
}

// countSteps returns how many steps of a call read, and how many write or append.
func countSteps(call string) (reads, writes int) {
	reads = strings.Count(call, ", r ")
	if strings.HasPrefix(call, "r ") {
		reads++
	}
	return reads, 1 + strings.Count(call, ", ") - reads
}

// appendSteps appends the steps in a text that the model has accepted, as [history.ParseSteps] finds them.
func appendSteps(steps []step, text string, object func(name string) int32) []step {
	for begin := 0; begin < len(text); {
		part, _, _ := strings.Cut(text[begin:], ", ")
		s, name := step{f: history.Read}, "r "
		if part[0] == 'w' {
			s.f, name = history.Write, "w "
		} else if part[0] == 'a' {
			s.f, name = history.Append, "append "
		}
		key, value, found := strings.Cut(part[len(name):], " ")
		end := begin + len(part)
		s.object = object(key)
		s.span = span{int32(end - len(value)), int32(end)}
		s.found = found && s.f == history.Read
		steps = append(steps, s)
		begin = end + len(", ")
	}
	return steps
}
