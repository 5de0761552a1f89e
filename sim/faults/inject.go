package faults

import (
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// An Injector injects the faults of a plan into a world, and ends them.
type Injector faults.Injector

// Inject schedules the faults of plan on nodes, which must be the nodes 1 to n
// of the world. Faults at time 0 begin before the nodes boot. Faults whose time
// has passed begin immediately. Nothing carries out an [Action]: only a scenario has an operator.
func Inject(w *sim.World, nodes []sim.NodeID, plan Plan) *Injector {
	return (*Injector)(faults.Inject(w, nodes, plan))
}

// Core draws the nodes that must make progress after the faults, at least size
// of them. Nodes whose disk may have lost synced data, which may never start
// again, and nodes that have halted, which may halt again, are included only if
// there are not enough others.
func (in *Injector) Core(source choice.Source, size int) []sim.NodeID {
	return (*faults.Injector)(in).Core(source, size)
}

// Heal ends all faults, and no other faults of the plan begin. Only nodes
// outside core that are down, paused or cut off stay so for the rest of the
// run, or until a later call has them in its core.
func (in *Injector) Heal(core []sim.NodeID) { (*faults.Injector)(in).Heal(core) }

// Heal is the name of the trace event that [Injector.Heal] records.
const Heal = faults.Heal
