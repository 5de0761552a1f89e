package runner

import (
	"slices"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// databases returns the servers that package postgres has added.
func (r *run) databases() []sim.NodeID { return ability.Among(r.world, r.servers, ability.Commit) }

// apis returns the servers that stand in for outside APIs.
func (r *run) apis() []sim.NodeID { return ability.Among(r.world, r.servers, ability.StandIn) }

// dependencies divides the servers into databases, APIs and reliable ones, without which no service can do, and the
// others.
func (r *run) dependencies() (needed, others []sim.NodeID) {
	needed = slices.Compact(sorted.From(slices.Values(slices.Concat(r.databases(), r.apis(), r.setup.Reliable))))
	isNeeded := func(id sim.NodeID) bool { return slices.Contains(needed, id) }
	return needed, slices.DeleteFunc(slices.Clone(r.servers), isNeeded)
}

// drawCore draws the servers whose faults end.
func (r *run) drawCore() []sim.NodeID {
	if r.operator.tried && r.healsAll { // see coretrial.go
		return r.servers
	}
	if r.overtime.lasted > 0 && !r.setup.RestDown { // also if the outage was cut short, its server must come back
		return r.servers
	}
	if r.setup.Groups != nil {
		return r.drawCoreOfGroups()
	}
	needed, others := r.dependencies()
	core := r.injector.CoreAmong(r.source, others, r.setup.core(len(others)))
	return sorted.From(slices.Values(append(core, needed...)))
}

// sparingStock keeps a drawn plan from reacting to the system calls of stock servers. That would find their weaknesses,
// which the author of the test can't mend: Redis does not start after a torn write to its log.
func (r *run) sparingStock(plan faults.Plan) faults.Plan {
	kept := plan[:0]
	for _, e := range plan {
		react, ok := e.Fault.(faults.React)
		if ok && react.Disks {
			react.Nodes = except(react.Nodes, ability.Among(r.world, react.Nodes, ability.Stock)...)
			if len(react.Nodes) == 0 {
				continue
			}
			e.Fault = react
		}
		kept = append(kept, e)
	}
	return kept
}

// onlyStock reports whether there is no server to which faults could react.
func (r *run) onlyStock() bool {
	return len(ability.Among(r.world, r.servers, ability.Stock)) == len(r.servers)
}
