package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// outage makes one server unavailable for minutes, which is when clients of real services give up.
func (p *planner) outage() faults.Plan {
	alone := p.shape.Nodes == 1 && p.setup.readyMade() // no code of the test would wait for the server
	if !p.allowsOvertime(p.allowed) || alone {
		return nil
	}
	var possible []faults.Outage
	for id := sim.NodeID(1); int(id) <= p.shape.Nodes; id++ {
		for _, kind := range p.outageKinds(id) {
			possible = append(possible, faults.Outage{Node: id, Then: kind, Events: outageEvents})
		}
	}
	if len(possible) == 0 {
		return nil
	}
	length := drawOne(p, 2*time.Minute, 4*time.Minute, longestOutage)
	return faults.Plan{{At: p.during(20, 70), For: length, Fault: drawOne(p, possible...)}}
}

// allowsOvertime reports whether the test leaves it to the search to make the fault phase longer.
func (b *basis) allowsOvertime(allowed faults.Allowance) bool {
	return !b.setup.spanIsSet && !allowed.Excludes(faultkind.Outage)
}

// outageKinds returns the ways in which a server may be unavailable.
func (p *planner) outageKinds(server sim.NodeID) []faultkind.ID {
	var kinds []faultkind.ID
	if p.shape.MaxDelay == 0 { // TCP delivers what was sent during a partition, minutes later
		kinds = append(kinds, faultkind.Isolate)
	}
	ending := p.ending(server)
	if ending != nil {
		kinds = append(kinds, faults.KindOf(ending))
	}
	if slices.Contains(p.shape.Databases, server) {
		kinds = append(kinds, faultkind.DBRestart)
	}
	if slices.Contains(p.shape.APIs, server) {
		kinds = append(kinds, faultkind.API)
	}
	return slices.DeleteFunc(kinds, func(kind faultkind.ID) bool { return !p.draws(kind) })
}
