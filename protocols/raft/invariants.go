package raft

import (
	"fmt"

	"seedbed.example/sim"
)

// Invariants checks the five properties of figure 3 at every step. Each check
// takes constant time: an entry has a digest of the log up to it, so two logs are
// equal up to an index if their digests are.
//
// To limit memory, it keeps only the last 16,384 indices and does not check
// earlier ones.
type Invariants struct {
	report    func(property, message string)
	leaders   map[uint64]sim.NodeID // by term
	appended  ring[[]termDigest]    // the entries seen at an index; term is the entry's
	committed ring[termDigest]      // term is that of the leader that committed the entry
	applied   ring[uint64]          // digests
	highest   uint64                // committed index
}

// A termDigest is a term, and the digest of a log up to an index.
type termDigest struct{ term, digest uint64 }

// window is the number of indices that Invariants keeps.
const window = 1 << 14

// NewInvariants returns a checker that calls report for each violation, with the
// name of the property.
func NewInvariants(report func(property, message string)) *Invariants {
	return &Invariants{report: report, leaders: make(map[uint64]sim.NodeID)}
}

// onBecameLeader is called when node became leader of term. The function digest returns the
// digest of its log up to an index, and whether that is known. It checks election safety and leader completeness.
func (v *Invariants) onBecameLeader(node sim.NodeID, term uint64, digest func(index uint64) (uint64, bool)) {
	if other, ok := v.leaders[term]; ok && other != node {
		v.report("election safety", fmt.Sprintf("election safety (§5.2): nodes %v and %v both lead term %d", other, node, term))
	}
	v.leaders[term] = node
	if len(v.leaders) > window {
		delete(v.leaders, term-window)
	}
	// The last entry that was committed in an earlier term must be in the log.
	for index := v.highest; index > 0 && v.highest-index < window; index-- {
		c, ok := v.committed.get(index)
		if !ok || c.term >= term {
			continue
		}
		if have, ok := digest(index); !ok || have != c.digest {
			v.report("leader completeness", fmt.Sprintf("leader completeness (§5.4): node %v leads term %d without entry %d, which was committed in term %d", node, term, index, c.term))
		}
		return
	}
}

// onAppended is called when node appended an entry to its log.
// It checks log matching.
func (v *Invariants) onAppended(node sim.NodeID, _ bool, e *Entry) {
	seen, _ := v.appended.get(e.Index)
	for _, other := range seen {
		if other.term != e.Term {
			continue
		}
		if other.digest != e.Digest() {
			v.report("log matching", fmt.Sprintf("log matching (§5.3): node %v and another have an entry %d of term %d, but their logs up to it differ", node, e.Index, e.Term))
		}
		return
	}
	v.appended.set(e.Index, append(seen, termDigest{e.Term, e.Digest()}))
}

// onTruncated is called when node deleted the entry at index and all that follow it.
// It checks that leaders only append.
func (v *Invariants) onTruncated(node sim.NodeID, leads bool, index uint64) {
	if leads {
		v.report("leader append-only", fmt.Sprintf("leader append-only (§5.3): node %v deletes entry %d of its log while it is leader", node, index))
	}
}

// onCommitted is called when node, the leader of term, committed all entries up to index.
// It checks that an index is committed with the same log in all terms.
func (v *Invariants) onCommitted(node sim.NodeID, term, index, digest uint64) {
	if c, ok := v.committed.get(index); ok {
		if c.digest != digest {
			v.report("state machine safety", fmt.Sprintf("state machine safety (§5.4.3): node %v commits entry %d in term %d, but a different log up to it was committed in term %d", node, index, term, c.term))
		}
		return
	}
	v.committed.set(index, termDigest{term, digest})
	v.highest = max(v.highest, index)
}

// onApplied is called when node applied all entries up to index, or installed a snapshot of
// them. It checks state machine safety.
func (v *Invariants) onApplied(node sim.NodeID, index, digest uint64) {
	if other, ok := v.applied.get(index); ok && other != digest {
		v.report("state machine safety", fmt.Sprintf("state machine safety (§5.4.3): node %v has applied different entries up to %d than another node", node, index))
	}
	v.applied.set(index, digest)
}

// A ring stores values by index, at most the last window of them.
type ring[T any] struct {
	slots []slot[T]
}

type slot[T any] struct {
	index uint64
	value T
}

func (r *ring[T]) get(index uint64) (value T, ok bool) {
	if len(r.slots) == 0 {
		return value, false
	}
	if s := &r.slots[index%uint64(len(r.slots))]; s.index == index {
		return s.value, true
	}
	return value, false
}

// set stores a value. The ring grows until its size is window, and then overwrites
// the oldest values.
func (r *ring[T]) set(index uint64, value T) {
	if index >= uint64(len(r.slots)) && len(r.slots) < window {
		grown := make([]slot[T], min(window, max(64, 4*index)))
		for _, s := range r.slots {
			if s.index == 0 {
				continue
			}
			grown[s.index%uint64(len(grown))] = s
		}
		r.slots = grown
	}
	if s := &r.slots[index%uint64(len(r.slots))]; s.index <= index {
		*s = slot[T]{index, value}
	}
}
