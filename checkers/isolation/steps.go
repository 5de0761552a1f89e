package isolation

import (
	"strings"

	"seedbed.example/sim/history"
)

// A step is a [history.Step] in a quarter of its size, and without pointers for the garbage collector to follow.
type step struct {
	object     int32
	begin, end int32 // of the value in the text of its transaction
	f          history.Function
	found      bool
}

// value returns what a step has written, appended or read.
func (t *transaction) value(s *step) string { return t.text[s.begin:s.end] }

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
		s.object, s.begin, s.end, s.found = object(key), int32(end-len(value)), int32(end), found && s.f == history.Read
		steps, begin = append(steps, s), end+len(", ")
	}
	return steps
}

// A pool hands out short slices from large blocks, which saves an allocation for each transaction.
type pool[T any] struct{ free []T }

// take returns an empty slice with a capacity.
func (p *pool[T]) take(n int) []T {
	const block = 512
	if n > len(p.free) {
		p.free = make([]T, max(n, block))
	}
	taken := p.free[:0:n]
	p.free = p.free[n:]
	return taken
}
