package primarybackup

import (
	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
)

// missingPart returns the entries that follow end in this log, for a replica
// whose log begins after base. It includes the state if this log no longer has
// these entries, or if the logs diverge before base, where the other replica
// cannot truncate.
func (n *Replica) missingPart(end, base Position, limit int) Part {
	from, known := n.log.EndOf(end)
	if known && !base.Later(from) && !n.env.Buggify(wholeState) {
		return Part{Prev: from, Entries: n.log.After(from.Index, limit)}
	}
	state := n.state()
	return Part{Prev: state.Position, State: state, Entries: n.log.After(n.commit, limit)}
}

// appendPart replaces the diverging end of this log by a part of the primary's
// log, or of the latest one, and makes it durable. It reports whether this log
// now matches the other up to the end of the part. Applied entries match
// anyway, except in mode async, so that a delayed part from before them is
// fine.
func (n *Replica) appendPart(p *Part) bool {
	stays := n.options.Mode.Lossless() || n.followsPrimary()
	if p.State != nil && !n.log.Has(p.Prev) && !(stays && p.Prev.Index <= n.commit) {
		n.installState(p.State)
	}
	if !n.log.Has(p.Prev) && !(stays && p.Prev.Index < n.log.Base().Index) {
		return false
	}
	for _, e := range p.Entries {
		if e.Index <= n.log.Base().Index || n.log.Has(e.Position()) {
			continue
		}
		if e.Index <= n.log.LastIndex() {
			n.truncate(e.Index - 1)
		}
		n.log.Append(e)
	}
	n.persist()
	return true
}

// followsPrimary reports whether this log is a prefix of the primary's. It is
// if the last entry is of the current view.
func (n *Replica) followsPrimary() bool { return n.log.Last().Term == n.view.Number }

// truncate removes all entries after index. If some of them were applied, it
// applies the log again from the saved state.
func (n *Replica) truncate(index uint64) {
	n.env.Log("truncates its log after entry %d; it ended at %v", index, n.log.Last())
	n.env.Sometimes("a divergent suffix was truncated", true)
	if n.invariants != nil {
		n.invariants.onTruncated(n.id, index, n.commit)
	}
	n.log.Truncate(index)
	n.synced = min(n.synced, index)
	if index < n.commit {
		n.env.Sometimes("a replica truncated applied entries", true)
		n.must(n.restoreState())
		n.apply(index)
		n.recordProgress()
	}
	n.env.Point(logTruncated)
}

// installState replaces the log by the state of another replica.
func (n *Replica) installState(state *replog.Snapshot) {
	if n.invariants != nil {
		n.invariants.onTruncated(n.id, state.Index, n.commit)
	}
	n.saveState(state)
	n.must(n.restoreState())
	n.recordProgress()
	n.env.Sometimes("a replica installed the state of another one", true)
	n.env.Log("installs the state up to entry %v", state.Position)
	if n.invariants != nil {
		n.invariants.onApplied(n.id, n.commit, state.Digest)
	}
}

// sendGather asks the backups that have not answered for missing entries.
func (n *Replica) sendGather() {
	for _, id := range n.view.Backups {
		if n.parts[id] == nil {
			n.env.Send(id, &Gather{View: n.view.Number, Last: n.log.Last(), Base: n.log.Base()})
		}
	}
}

// gather sends the missing entries to a new primary.
func (n *Replica) gather(from sim.NodeID, m *Gather) {
	if m.View == n.view.Number && from == n.view.Primary {
		n.env.Send(from, &Gathered{View: m.View, Part: n.missingPart(m.Last, m.Base, len(n.log.Entries()))})
	}
}

// gathered handles the answer to a Gather. When all backups have answered, the
// replica takes over the latest log and begins the view. That log has every
// acknowledged update, because the backups no longer accept updates of older
// views.
func (n *Replica) gathered(from sim.NodeID, m *Gathered) {
	if m.View != n.view.Number || n.role != gathering {
		return
	}
	n.parts[from] = &m.Part
	if len(n.parts) < len(n.view.Backups) {
		return
	}
	source := latest(n.view.Backups, func(id sim.NodeID) Position { return n.parts[id].last() })
	if part := n.parts[source]; part.last().Later(n.log.Last()) {
		n.env.Sometimes("a new primary gathered missing entries", true)
		took := n.appendPart(part)
		n.env.Always("a new primary can take over the latest log", took)
		if !took {
			clear(n.parts)
			return
		}
	}
	n.beginView()
}
