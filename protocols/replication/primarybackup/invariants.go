package primarybackup

import (
	"fmt"

	"seedbed.example/sim"
)

// Invariants checks the properties of the protocol:
//
//   - "one primary": a view has at most one primary.
//   - "log matching": if two logs have an entry with the same index and epoch,
//     they are equal up to that entry.
//   - "primary completeness": a new primary has all updates that were
//     acknowledged in earlier views.
//   - "committed stays": an applied entry is never removed or replaced.
//
// The last two do not hold in mode async. Instead, lost updates are counted.
type Invariants struct {
	mode      Mode
	report    func(property, message string)
	primaries map[uint64]sim.NodeID // by view
	stored    map[Position]uint64   // digests
	applied   map[uint64]uint64     // digests by index
	latest    uint64                // the latest view that has begun
	acks      []ack
}

// An ack is an acknowledged update.
type ack struct {
	view, index, digest uint64
	lost                bool
}

// window limits how many entries are remembered, and with them the memory of
// long runs.
const window = 1 << 14

// NewInvariants returns a checker that calls report for each violation.
func NewInvariants(mode Mode, report func(property, message string)) *Invariants {
	return &Invariants{
		mode: mode, report: report,
		primaries: make(map[uint64]sim.NodeID), stored: make(map[Position]uint64), applied: make(map[uint64]uint64),
	}
}

// Losses counts lost updates.
type Losses struct {
	Acknowledged int // updates that were acknowledged
	Lost         int // acknowledged updates that the latest primary does not have
}

// Losses returns the counts for the latest acknowledged updates.
func (v *Invariants) Losses() Losses {
	l := Losses{Acknowledged: len(v.acks)}
	for _, a := range v.acks {
		if a.lost {
			l.Lost++
		}
	}
	return l
}

// onPrimaryBegan is called when a replica becomes primary. Its log ends at
// last. The function returns the digest of the log up to an index, if the
// log still has it.
// It checks "one primary" and "primary completeness".
func (v *Invariants) onPrimaryBegan(node sim.NodeID, view, last uint64, digest func(uint64) (uint64, bool)) {
	if other, ok := v.primaries[view]; ok && other != node {
		v.report("one primary", fmt.Sprintf("one primary: nodes %v and %v are both primary of view %d", other, node, view))
	}
	v.primaries[view] = node
	delete(v.primaries, view-window)
	if view < v.latest {
		return // it was replaced, and does not know that after a restart
	}
	v.latest = view
	for i := range v.acks {
		a := &v.acks[i]
		if have, ok := digest(a.index); ok || a.index > last { // otherwise it is in the saved state, and nothing has changed
			a.lost = have != a.digest
		}
		if a.lost && v.mode.Lossless() {
			v.report("primary completeness", fmt.Sprintf("primary completeness: node %v is primary of view %d without entry %d, which was acknowledged in view %d", node, view, a.index, a.view))
			return
		}
	}
}

// onStored is called when an entry is durable.
// It checks "log matching".
func (v *Invariants) onStored(node sim.NodeID, at Position, digest uint64) {
	if other, ok := v.stored[at]; ok && other != digest {
		v.report("log matching", fmt.Sprintf("log matching: node %v has entry %d of view %d, like another node, but their logs differ up to that entry", node, at.Index, at.Term))
	}
	v.stored[at] = digest
	delete(v.stored, Position{Term: at.Term, Index: at.Index - window})
}

// onTruncated is called when a replica removes all entries after index. The
// last one that it had applied is applied.
// It checks "committed stays".
func (v *Invariants) onTruncated(node sim.NodeID, index, applied uint64) {
	if v.mode.Lossless() && index < applied {
		v.report("committed stays", fmt.Sprintf("committed stays: node %v removes all entries after %d, but had applied those up to %d", node, index, applied))
	}
}

// onAcknowledged is called when a replica acknowledges the update at index to
// a client.
func (v *Invariants) onAcknowledged(view, index, digest uint64) {
	v.acks = append(v.acks, ack{view: view, index: index, digest: digest})
	if len(v.acks) > window {
		v.acks = append(v.acks[:0], v.acks[window/2:]...)
	}
}

// onApplied is called when a replica has applied all entries up to index.
// It checks "committed stays".
func (v *Invariants) onApplied(node sim.NodeID, index, digest uint64) {
	if !v.mode.Lossless() {
		return
	}
	if other, ok := v.applied[index]; ok && other != digest {
		v.report("committed stays", fmt.Sprintf("committed stays: node %v and another node have applied different entries up to index %d", node, index))
	}
	v.applied[index] = digest
	delete(v.applied, index-window)
}
