package workload

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"seedbed.example/sim/history"
)

// Comments is the property of Jepsen's workload of that name: a [history.Read] of a set that has an element also
// has all that were acknowledged before its insert was called. An insert is as for [Set], or a [history.Write].
//
// Kinds: "gap" and "unexpected".
type Comments struct{}

// Checker implements [Property].
func (Comments) Checker() string { return "comments" }

func (Comments) functions() []history.Function { return append(Set{}.functions(), history.Write) }

func (Comments) check(c *check, operations []*operation) {
	s := newSet(c, operations)
	acknowledged := slices.DeleteFunc(slices.Clone(s.elements), func(e *element) bool { return e.acknowledged == nil })
	slices.SortFunc(acknowledged, func(a, b *element) int {
		return cmp.Compare(a.acknowledged.Returned, b.acknowledged.Returned)
	})
	for _, read := range each(c, s.reads) {
		seen := s.observe(read, false)
		if len(seen) == 0 {
			continue
		}
		c.tested = true
		newest := slices.MaxFunc(seen, func(a, b *element) int {
			return cmp.Compare(a.attempt.Invoked, b.attempt.Invoked)
		})
		older := sort.Search(len(acknowledged), func(i int) bool {
			return !precedes(acknowledged[i].acknowledged, newest.attempt)
		})
		// This ends at the first missing element, so it takes no longer than the read is.
		at := slices.IndexFunc(acknowledged[:older], func(e *element) bool { return e.seenBy != read })
		if at >= 0 && c.found("gap") {
			c.show("gap", fmt.Sprintf("client %d read %q, but not %q, which was inserted before it", read.Client,
				abridge(newest.value), abridge(acknowledged[at].value)),
				read, newest.attempt, acknowledged[at].acknowledged)
		}
	}
	c.count("reads checked", len(s.reads))
}

// Sequential is the property of Jepsen's workload of that name, in which one client writes several keys in turn
// and another one reads them in the opposite order. Each [history.Read] answers with what it has found, as
// [history.Elements] with nil for a key without a value. No nil may follow a value. Writes are not examined.
//
// Kind: "gap".
type Sequential struct{}

// Checker implements [Property].
func (Sequential) Checker() string { return "sequential" }

func (Sequential) functions() []history.Function { return Comments{}.functions() }

func (Sequential) check(c *check, operations []*operation) {
	for _, op := range each(c, operations) {
		if !answered(op, history.Read) {
			continue
		}
		c.count("reads checked", 1)
		values := c.elementsOf(op)
		first := slices.IndexFunc(values, func(v string) bool { return v != "nil" })
		if first < 0 {
			continue
		}
		c.tested = c.tested || len(values) > 1 // one key has no order
		if slices.Contains(values[first:], "nil") && c.found("gap") {
			c.show("gap", fmt.Sprintf("client %d read %q, and then nothing for a key that was written before it",
				op.Client, abridge(values[first])), op)
		}
	}
}
