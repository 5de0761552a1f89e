package scenarios

import (
	"slices"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
)

// databases returns the servers that package postgres has added.
func (r *run) databases() (found []sim.NodeID) {
	for _, id := range r.servers {
		if friend.WorldOf(r.world).Database(int(id)) != nil {
			found = append(found, id)
		}
	}
	return found
}

// drawCore draws the servers whose faults end. No service can do without its database or a reliable server, so those
// are always among them.
func (r *run) drawCore() []sim.NodeID {
	needed := slices.Compact(slices.Sorted(slices.Values(append(r.databases(), r.setup.Reliable...))))
	others := slices.DeleteFunc(slices.Clone(r.servers), func(id sim.NodeID) bool { return slices.Contains(needed, id) })
	core := r.injector.CoreAmong(r.source, others, r.setup.core(len(others)))
	return slices.Sorted(slices.Values(append(core, needed...)))
}
