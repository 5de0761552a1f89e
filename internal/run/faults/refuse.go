package faults

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// Refuse lets [sim.Process.Call] fail with [sim.ErrRefused] if its server is down, as it does when the host of that server is
// up. The refusal takes a round trip, and is lost like any message. Refuse takes no server down.
type Refuse struct{}

func (Refuse) row() row {
	return row{
		id:        faultkind.Refuse,
		family:    Machines,
		summary:   "calls to a server that is down are refused at once, instead of timing out",
		standsFor: "process that has ended on a host that is up",
		drawnBy:   "Allowance.Complete",
	}
}

func (Refuse) String() string { return "refuse calls to servers that are down" }

func (Refuse) inject(in *Injector) func() {
	return in.add("refuse", 1, func(entries int64) { in.world.RefuseCalls(entries > 0) })
}

// withRefusals adds a [Refuse] to some of the plans in which servers go down.
func (a *Allowance) withRefusals(plan Plan, source choice.Source) Plan {
	if !a.permits(faultkind.Refuse) || choice.NewStream(source, "plan", "refuse").N(8) < 7 {
		return plan
	}
	crashless := Profile{}.Allowance(Shape{Without: faultkind.Names(faultkind.Crash)})
	if crashless.CheckEffects(plan) == nil {
		return plan
	}
	return slices.Insert(plan, 0, Entry{Fault: Refuse{}})
}
