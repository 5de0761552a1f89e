package workload

import (
	"fmt"

	"seedbed.example/sim/history"
)

// UniqueIDs is the property that no two operations [history.Generate] have the same answer.
//
// Kind: "duplicate".
type UniqueIDs struct{}

// Checker implements [Property].
func (UniqueIDs) Checker() string { return "unique-ids" }

func (UniqueIDs) functions() []history.Function { return []history.Function{history.Generate} }

func (UniqueIDs) check(c *check, operations []*operation) {
	c.count("attempted", len(operations))
	ok := byReturn(c, operations)
	c.count("acknowledged", len(ok))
	first := make(map[string]*operation, len(ok))
	for _, op := range each(c, ok) {
		id := output(op).Value
		if other := first[id]; other == nil {
			first[id] = op
		} else if c.found("duplicate") {
			c.show("duplicate", fmt.Sprintf("the ID %q was generated twice", abridge(id)), op, other)
		}
	}
	// An answer without an ID differs from the others, but shows nothing.
	delete(first, "")
	delete(first, "nil")
	c.tested = c.tested || len(first) > 1
}
