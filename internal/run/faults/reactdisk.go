package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim"
)

// A fault at a random time hardly ever meets the write that it could harm. And the harm mostly stays hidden until the node
// has gone on for a while, and reads its disk again. So these reactions strike twice: at an operation, and later with a crash.

var diskReactions = []reaction{
	{ThenTear, "crash a node in a write, and again after some more",
		[]faultkind.ID{faultkind.Crash, faultkind.Point, faultkind.PowerLoss},
		[]opkind.ID{opkind.Write},
		eachServer, (*occasion).tear},
	{ThenShortWrite, "fill a disk in a write, and crash its node after some more",
		[]faultkind.ID{faultkind.DiskLimit, faultkind.Crash, faultkind.Place},
		[]opkind.ID{opkind.Write}, eachServer, (*occasion).cutShort},
	{ThenFailWrite, "fail a write, and crash its node after some more",
		[]faultkind.ID{faultkind.WriteError, faultkind.Crash, faultkind.Place},
		changesOfFiles, eachServer, one((*occasion).failWrite)},
	{ThenUnsync, "kill a node after a write, and crash it before its next sync",
		[]faultkind.ID{faultkind.Kill, faultkind.Crash, faultkind.Point, faultkind.Place},
		changesOfFiles, eachServer, one((*occasion).killUnsynced)},
}

// changesOfFiles are the operations whose effect needs a sync.
var changesOfFiles = append([]opkind.ID{opkind.Write}, metadata...)

// A harmedLog is the disk of a node that has had the first strike, and not yet the crash.
type harmedLog struct {
	node   sim.NodeID
	writes int  // that pass before the crash, or 0 if it comes before the next sync
	all    bool // the other servers crash with it, so that they don't repair what it has lost
}

// tear crashes the node just after a write to several sectors. Only such a write can be torn.
func (o *occasion) tear(p *engine.Operation) {
	if p.Tearable {
		o.harm(p, Place{Then: string(faultkind.Crash), After: true, Lasts: Duration(time.Millisecond)}, 1+o.someWrites())
	}
}

// cutShort leaves a disk no room for the part of a write that needs a new block.
func (o *occasion) cutShort(p *engine.Operation) {
	if p.CrossesBlock {
		o.harm(p, Place{Then: string(faultkind.DiskLimit), Lasts: Duration(time.Millisecond)}, 1+o.someWrites())
	}
}

func (o *occasion) failWrite(p *engine.Operation) {
	o.harm(p, Place{Then: string(faultkind.WriteError)}, o.someWrites())
}

// killUnsynced leaves a change in the page cache, where the next incarnation finds it and may take it for durable. The
// crash comes at the last moment at which it can still undo the change.
func (o *occasion) killUnsynced(p *engine.Operation) {
	writes := 0
	if p.Op != opkind.Write && o.dice.roll(2) == 1 { // the next sync may be that of a file, which saves no name
		writes = o.someWrites()
	}
	o.harm(p, Place{Then: string(faultkind.Kill), After: true, Lasts: Duration(time.Millisecond)}, writes)
}

// someWrites draws a value of [harmedLog.writes]. The count includes the write that is struck.
func (o *occasion) someWrites() int { return 1 + o.dice.roll(2<<o.dice.roll(4)) }

// harm strikes at the operation with the fault of a place, unless the node still awaits a crash.
func (o *occasion) harm(p *engine.Operation, with Place, writes int) {
	f := o.source.Place
	f.Then, f.After, f.Lasts = with.Then, with.After, with.Lasts
	if o.harmedLogOf(f.Node) >= 0 || !o.strikeHere(f, p) {
		return
	}
	all := o.MaxDown == 0 && o.dice.roll(2) == 1
	o.harmed = append(o.harmed, harmedLog{node: f.Node, writes: writes, all: all})
	o.follow = o.rule.crashWhenDue
}

// harmedLogOf returns the index of a node in [rule.harmed], or -1.
func (r *rule) harmedLogOf(node sim.NodeID) int {
	return slices.IndexFunc(r.harmed, func(log harmedLog) bool { return log.node == node })
}

// crashWhenDue watches the operations that follow the first strike, and makes the second.
func (r *rule) crashWhenDue(s *source, p *engine.Operation) {
	i := r.harmedLogOf(s.Node)
	if i < 0 {
		return
	}
	log := &r.harmed[i]
	switch {
	case s.op() == opkind.Write && log.writes > 1:
		log.writes--
		return
	case s.op() == opkind.Write && log.writes == 1:
		victims := []sim.NodeID{s.Node}
		if log.all {
			victims = r.Nodes
		}
		// By then the write has been synced and acknowledged.
		r.strikeAt(Entry{soon(p.Now + roundTrips), time.Millisecond, Crash{victims}})
	case s.op() == opkind.Sync && log.writes == 0 && p.Cause != "start": // during the start nobody relies on the change
		f := s.Place
		f.Then, f.Lasts = string(faultkind.Crash), Duration(time.Millisecond)
		r.strikeHere(f, p)
	default:
		return
	}
	r.harmed = slices.Delete(r.harmed, i, i+1)
}
