package evidence

import (
	"cmp"
	"slices"

	"seedbed.example/internal/base/sorted"
)

// A Slowdown is something that makes runs take much more real time, and that the author of the test can change.
type Slowdown struct {
	Cause   string `json:"cause"`
	Example string `json:"example,omitempty"` // such as a statement, in backquotes
	Remedy  string `json:"remedy"`
}

func (s Slowdown) String() string {
	if s.Example == "" {
		return s.Cause + ". " + s.Remedy
	}
	return s.Cause + ": " + s.Example + ". " + s.Remedy
}

// AddSlowdown keeps one example of each cause. It changes no memory that a copy of e shares.
func (e *Evidence) AddSlowdown(s Slowdown) {
	all := append(slices.Clone(e.Slowdowns), s)
	sorted.Func(all, func(a, b Slowdown) int {
		return cmp.Or(cmp.Compare(a.Cause, b.Cause), cmp.Compare(a.Example, b.Example))
	})
	e.Slowdowns = slices.CompactFunc(all, func(a, b Slowdown) bool { return a.Cause == b.Cause })
}
