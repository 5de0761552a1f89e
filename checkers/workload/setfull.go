package workload

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/sim/history"
)

// SetFull is the property of [Set] for a set that is read many times. An element is known to be present once
// its insert or a read with it has returned. It is stable if the last read to be called has it, and lost if
// that read lacks it although it was known before the call. A stable element is stale if an earlier read lacked
// it in the same way. No read may have an element that was not inserted, or the same one twice.
//
// The result counts these elements and those that were never read, and has the times from being known until
// the call of the last read without a stable element, or with a lost one. The verdict is unknown if elements
// were inserted and none is stable.
//
// Kinds: "lost", "unexpected", "duplicate" and "stale".
type SetFull struct {
	Linearizable bool // whether a stale element is a violation
	Duplicates   bool // whether a read may have an element twice

	// Eventual says that the replicas have converged when the first read that is [history.Input.Final] is called. If there
	// is one, an element is lost if any read from then on lacks it, and not because of an earlier read.
	Eventual bool
}

// Checker implements [Property].
func (SetFull) Checker() string { return "set-full" }

func (SetFull) functions() []history.Function { return Set{}.functions() }

func (p SetFull) check(c *check, operations []*operation) {
	s := newSet(c, operations)
	p.follow(s)
	converged := p.converged(operations)
	stable, stale, unread := 0, 0, 0
	for _, e := range each(c, s.elements) {
		missed := precedes(e.known, e.lastAbsent)
		switch {
		case missed && converged != nil && e.lastAbsent.Invoked >= converged.Invoked:
			c.measure("lost", e.until(e.lastPresent))
			if c.found("lost") {
				c.show("lost", fmt.Sprintf("a final read lacks %q, which was present before its call", abridge(e.value)),
					e.lastAbsent, e.known)
			}
		case e.lastPresent != nil && e.lastPresent == s.reads[len(s.reads)-1]:
			stable++
			c.measure("stable", e.until(e.lastAbsent))
			if missed && !p.Linearizable {
				stale++
			} else if missed && c.found("stale") {
				c.show("stale", fmt.Sprintf("a read lacks %q, which was present before its call", abridge(e.value)),
					e.lastAbsent, e.known)
			}
		case missed && converged == nil:
			c.measure("lost", e.until(e.lastPresent))
			if c.found("lost") {
				c.show("lost", fmt.Sprintf("the last read lacks %q, which was present before its call",
					abridge(e.value)), e.lastAbsent, e.known, e.lastPresent)
			}
		default:
			unread++
		}
	}
	c.count("stable", stable)
	c.count("stale", stale)
	c.count("never read", unread)
	if converged != nil {
		countUnansweredFinalReads(c, operations)
	}
	c.tested = c.tested || stable > 0
	if len(s.reads) == 0 {
		c.leaveOpen("the set was never read")
	} else if converged != nil && s.reads[len(s.reads)-1].Invoked < converged.Invoked {
		c.leaveOpen("no final read of the set has succeeded")
	} else if stable == 0 && slices.ContainsFunc(s.elements, func(e *element) bool { return e.known != nil }) {
		c.leaveOpen("no element is stable: the last read was called before any was known to be present")
	}
}

// converged returns the first final read; nil if there is none, or if the property does not go by them.
func (p SetFull) converged(operations []*operation) *operation {
	at := slices.IndexFunc(operations, isFinalRead)
	if !p.Eventual || at < 0 {
		return nil
	}
	return operations[at]
}

// follow finds out when each element was known, present and absent. It goes backwards and drops an element at
// the first read that lacks it, so that a read costs its own size, and not that of the set.
func (p SetFull) follow(s *set) {
	c := s.c
	for _, e := range each(c, s.elements) {
		e.known = e.acknowledged
	}
	alwaysPresent := slices.Clone(s.elements)
	for i := range each(c, s.reads) {
		read := s.reads[len(s.reads)-1-i]
		for _, e := range s.observe(read, !p.Duplicates) {
			if e.known = firstReturned(e.known, read); e.lastPresent == nil {
				e.lastPresent = read
			}
		}
		alwaysPresent = slices.DeleteFunc(alwaysPresent, func(e *element) bool {
			if e.seenBy != read {
				e.lastAbsent = read
			}
			return e.seenBy != read
		})
	}
}

// until returns the time from when the element was known until the call of a read, which may be nil.
func (e *element) until(read *operation) time.Duration {
	if read == nil {
		return 0
	}
	return read.Call - e.known.Return
}
