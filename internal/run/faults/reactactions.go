package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// An action at a random time hardly ever meets a leader that has just been cut off and does not know it yet, or one that has
// only just been elected. The reaction "strand" gives actions to both, so that each knows of one that the other lacks.

// strands gets a quarter of the runs of a world with actions.
var strands = reactStyle{name: "strands", needs: ThenStrand, servers: 2, rules: strandsStyle}

func picksStrands(source choice.Source, a *Allowance) bool {
	return hasActions(a.shape) && strands.fits(a) && choice.NewStream(source, "plan", "strands").N(4) == 3
}

// strandsStyle also disturbs the elections, since the first leader with a complete quorum would repair what has diverged.
func strandsStyle(d *draw) []React {
	elected := d.reactToAll(ThenStrand, OnBroadcast)
	elected.Lately, elected.Lasts = d.partOfSpan(256), d.partOfSpan(4)
	miss := d.reactToAll(ThenMiss, OnScarce)
	miss.Rate = 60 * choice.Percent
	change := d.reactToAll(ThenRepartition, OnScarce)
	change.Rate, change.Lasts = 10*choice.Percent, d.partOfSpan(4)
	return []React{d.inLulls(ThenStrand, among[time.Duration](d, 12, 16)), elected, among(d, miss, change)}
}

// strand cuts off a server, and lets the operator begin an action. The sender of a broadcast keeps the largest minority, which
// may be enough for it after a change of the members.
func (o *occasion) strand(p *engine.Operation) {
	elected := o.On == OnBroadcast
	if elected && o.source.In == p.CauseKind { // it only passes on a call for an election
		return
	}
	few := []sim.NodeID{o.source.Node}
	rest := without(o.in.nodes, few)
	for elected && len(few) < len(o.in.nodes)/2 && len(few) != o.MaxDown {
		i := o.dice.roll(len(rest))
		few = append(few, rest[i])
		rest = slices.Delete(rest, i, i+1)
	}
	slices.Sort(few)

	// Some new leaders keep their quorum, so that their actions take effect.
	spared := elected && o.dice.roll(8) == 0
	if len(rest) > 0 && !spared {
		o.replaceCut(Entry{soon(p.Now), o.longLength(), o.partitionInto(few, rest)})
	}
	names := engine.Attached[actionNames](o.in.world)
	if names != nil {
		o.strikeAt(Entry{soon(p.Now), time.Microsecond, Action{(*names)[o.dice.roll(len(*names))]}})
	}
}

// actionNames are those of a world's operator.
type actionNames []string

// UseActions tells the faults that react which actions the operator of a world has.
func UseActions(w *engine.World, names []string) {
	if len(names) > 0 {
		w.Attach(new(actionNames(names)))
	}
}
