package faults

import (
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// This file draws the plans that have the reaction "pivot", which reactpivot.go explains.

// pivotsStyle has no other fault of the network, since a bare quorum has nothing to spare.
func pivotsStyle(d *draw) []React {
	then := among(d, ThenPivot, ThenTopple)
	if !d.allowed.permitsReaction(then) {
		then = ThenPivot
	}
	f := d.reactToAll(then, OnAll)
	f.Lately, f.Lasts = d.partOfSpan(timeoutsInSpan), d.partOfSpan(1)
	return []React{f}
}

// cuedPace keeps clients idle, so that there are some to wake.
var cuedPace = generator{kind: faultkind.Steady, make: noFault, series: func(d *draw) Plan {
	if d.N(100) == 0 || d.allowed.Excludes(faultkind.Cue) { // benign choices give no faults
		return nil
	}
	return Plan{{Fault: Steady{Cued: true}}}
}}

// lastWriteRots damages what one server has synced last, which matters when that server is the pivot. A server that notices
// this may never start again, and then no quorum is left, so most runs don't have it.
var lastWriteRots = generator{kind: faultkind.BitRot, make: noFault, series: func(d *draw) Plan {
	if d.N(3) < 2 || !d.shape.mayLoseDisk(d.badDisk) {
		return nil
	}
	return Plan{{Fault: BitRot{Node: d.badDisk, Rate: 50 * choice.Percent, LastWrite: true}}}
}}
