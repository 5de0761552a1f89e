package workload

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// Set is the property that the final [history.Read] of a set, formatted by [history.Elements], has each element
// whose [history.Insert] was acknowledged, and none that was not inserted. The final read is the successful
// one that returned last. If it lacks an element that was acknowledged only after its call, the verdict is unknown,
// unless the read that was called last has lost it too. An [history.Add] inserts its amount, since Jepsen's
// histories have one name for both.
//
// Kinds: "lost" and "unexpected".
type Set struct{}

// Checker implements [Property].
func (Set) Checker() string { return "set" }

func (Set) functions() []history.Function {
	return []history.Function{history.Insert, history.Add, history.Read}
}

func (Set) check(c *check, operations []*operation) {
	s := newSet(c, operations)
	if len(s.reads) == 0 {
		c.leaveOpen("the set was never read")
		return
	}
	final := slices.MaxFunc(s.reads, func(a, b *operation) int { return cmp.Compare(a.Returned, b.Returned) })
	s.observe(final, false)
	var acknowledged []*element
	recovered := 0
	for _, e := range each(c, s.elements) {
		if e.acknowledged != nil {
			acknowledged = append(acknowledged, e)
		} else if e.seenBy == final {
			recovered++
		}
	}
	late := s.findLost(final, acknowledged)
	c.count("recovered", recovered) // present, although no insert was acknowledged
	c.tested = true
	if len(late) == 0 {
		return
	}
	c.leaveOpen("the set has no final read: the last one lacks %s acknowledged after its call",
		prose.LargeCount(len(late), "element"))
	// A slow read must not hide what one that began later proves.
	calledLast := s.reads[len(s.reads)-1]
	if calledLast != final {
		s.observe(calledLast, false)
		s.findLost(calledLast, late)
	}
}

// findLost reports the acknowledged elements that the last read given to [set.observe] lacks, and returns those of them
// that it was called too early for.
func (s *set) findLost(read *operation, acknowledged []*element) (late []*element) {
	for _, e := range each(s.c, acknowledged) {
		switch {
		case e.seenBy == read:
		case !precedes(e.acknowledged, read):
			late = append(late, e)
		case s.c.found("lost"):
			s.c.show("lost", fmt.Sprintf("the final read lacks %q, whose insert was acknowledged", abridge(e.value)),
				read, e.acknowledged)
		}
	}
	return late
}

// A set is the inserts and the answered reads of one key.
type set struct {
	c        *check
	elements []*element // in the order of their first inserts
	byValue  map[string]*element
	reads    []*operation // in the order of their calls
}

// An element is a value that a client has tried to insert.
type element struct {
	value        string
	attempt      *operation // the insert that can take effect first
	acknowledged *operation // the successful insert that returned first; nil if there is none
	seenBy       *operation // the last read given to [set.observe] that has it

	// Reads mostly list elements in the same order, and a look at the one that followed last time is much
	// faster than a search of a large map.
	follower *element

	// For [SetFull]: the first operation to return that proves its presence, and the last reads to be called
	// with and without it.
	known, lastPresent, lastAbsent *operation
}

func newSet(c *check, operations []*operation) *set {
	s := &set{c: c, byValue: make(map[string]*element, len(operations))}
	acknowledged := 0
	for _, op := range each(c, operations) {
		in := input(op)
		if in.F == history.Read {
			if op.Outcome == history.OK {
				s.reads = append(s.reads, op)
			}
			continue
		}
		if in.F == history.Add {
			in.Value = strconv.FormatInt(in.Amount, 10)
		}
		e := s.byValue[in.Value]
		if e == nil {
			e = &element{value: in.Value}
			if n := len(s.elements); n > 0 {
				s.elements[n-1].follower = e
			}
			s.byValue[in.Value], s.elements = e, append(s.elements, e)
		}
		e.attempt = earliestAttempt(e.attempt, op)
		if op.Outcome == history.OK {
			if e.acknowledged == nil {
				acknowledged++
			}
			e.acknowledged = firstReturned(e.acknowledged, op)
		}
	}
	c.count("attempted", len(s.elements))
	c.count("acknowledged", acknowledged)
	return s
}

// observe returns the elements of a read, each once. It reports those that no insert explains, and if
// distinct is set, those that the read has twice.
func (s *set) observe(read *operation, distinct bool) []*element {
	c := s.c
	values := c.elementsOf(read)
	seen := make([]*element, 0, len(values))
	previous := new(element)
	for _, value := range each(c, values) {
		e := previous.follower
		if e == nil || e.value != value {
			e = s.byValue[value]
		}
		var attempt *operation
		if e != nil {
			previous.follower, previous, attempt = e, e, e.attempt
		}
		switch {
		case !mayAffect(attempt, read):
			if c.found("unexpected") {
				c.show("unexpected", fmt.Sprintf("client %d read %q, %s", read.Client, abridge(value),
					whyUnexpected(attempt, "inserted")), read, attempt)
			}
		case e.seenBy != read:
			e.seenBy, seen = read, append(seen, e)
		case distinct && c.found("duplicate"):
			c.show("duplicate", fmt.Sprintf("client %d read %q twice", read.Client, abridge(value)), read, attempt)
		}
	}
	return seen
}
