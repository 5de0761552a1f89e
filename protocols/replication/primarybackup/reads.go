package primarybackup

import (
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A read waits until the primary has confirmed that it is still primary.
type read struct {
	from  sim.NodeID
	input history.Input
	round uint64
}

// maxReads limits the number of waiting reads.
const maxReads = 1 << 12

// read answers from the applied entries. The primary first confirms that no
// later view had begun when the read arrived.
func (n *Replica) read(from sim.NodeID, m *Read) {
	switch {
	case n.options.ReadsAny, n.role == primary && !n.rules.ConfirmBeforeRead:
		n.note("answers the read from its own state")
		n.env.Send(from, &Reply{Output: n.machine.read(m.Input)})
	case n.role != primary, len(n.reads) == maxReads:
		n.note("turns the read away")
		n.notPrimary(from)
	default:
		n.noteConfirmation()
		n.round++
		n.reads = append(n.reads, read{from, m.Input, n.round})
		n.broadcast()
		n.advance()
	}
}

// serveReads answers the reads for which enough backups have confirmed the
// view. The first entry of the view must be applied: then so are all updates
// that earlier primaries have acknowledged.
func (n *Replica) serveReads() {
	if len(n.reads) == 0 || n.commit < n.viewStart {
		return
	}
	answered := n.reachedByEnough(isEnough, n.round, func(p *peer) uint64 { return p.round })
	served := 0
	for ; served < len(n.reads) && n.reads[served].round <= answered; served++ {
		r := n.reads[served]
		n.env.Send(r.from, &Reply{Output: n.machine.read(r.input)})
	}
	n.reads = append(n.reads[:0], n.reads[served:]...)
}
