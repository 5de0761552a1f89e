package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
)

// A crash at a random time hardly ever comes between a write and its sync, and only a write to several sectors can be torn.
// Even a torn record mostly does no harm until more has been written behind it, and the log is read again.

// A tornLog is the disk of a node that has crashed in a write, and not yet again.
type tornLog struct {
	node   sim.NodeID
	writes int  // that pass before the second crash
	all    bool // the other servers crash with it, so that they don't repair what it has lost
}

// tear crashes the node just after a write that can be torn.
func (o *occasion) tear(p *friend.Pass) {
	if !p.Tearable || o.tornLogOf(o.source.Node) >= 0 {
		return
	}
	f := o.source.Place
	f.Then, f.After, f.Lasts = "crash", true, Duration(time.Millisecond)
	struck := o.strikeHere(f, p)
	if !struck {
		return
	}

	// The count includes the torn write itself.
	writes := 2 + o.dice.roll(2<<o.dice.roll(4))
	all := o.MaxDown == 0 && o.dice.roll(2) == 1
	o.torn = append(o.torn, tornLog{f.Node, writes, all})
	o.follow = o.rule.crashAgain
}

// tornLogOf returns the index of a node in [rule.torn], or -1.
func (r *rule) tornLogOf(node sim.NodeID) int {
	return slices.IndexFunc(r.torn, func(log tornLog) bool { return log.node == node })
}

// crashAgain counts the writes that follow a torn one, and crashes their node when there are enough.
func (r *rule) crashAgain(s *source, p *friend.Pass) {
	i := r.tornLogOf(s.Node)
	if s.Operation != "write" || i < 0 {
		return
	}
	log := &r.torn[i]
	log.writes--
	if log.writes > 0 {
		return
	}
	victims := []sim.NodeID{s.Node}
	if log.all {
		victims = r.Nodes
	}
	// By then the write has been synced and acknowledged.
	r.strikeAt(Entry{soon(p.Now + roundTrips), time.Millisecond, Crash{victims}})
	r.torn = slices.Delete(r.torn, i, i+1)
}
