package runner

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A formation watches whether the servers of real code have formed their cluster. Without [Setup.Ready] the faults may begin
// before that. A majority promises nothing while its members have not joined, so the faults then end on all servers.
type formation struct {
	*basis
	cluster *cluster

	members []sim.NodeID // nil unless the run is watched
	calls   []bool       // by the ID of a member: it has tried to reach another
	hears   []bool       // likewise: data has passed between it and another
}

// watch must be called before the run begins. It does not change the run.
func (f *formation) watch() {
	if f.setup.Ready != nil || !ability.Any(f.world, ability.Connect) || f.cluster.spareServers() == 0 {
		return
	}
	f.members = f.cluster.underTest()
	f.calls, f.hears = make([]bool, len(f.servers)+1), make([]bool, len(f.servers)+1)
	f.world.Observe(engine.Sent|engine.Delivered, f)
}

// Observe implements [engine.Observer].
func (f *formation) Observe(e engine.Event) {
	from, to := e.Packet.From.Node(), e.Packet.To.Node()
	switch {
	case from == to || !slices.Contains(f.members, from) || !slices.Contains(f.members, to):
	case e.Kind == engine.Sent:
		f.calls[from] = true
	case !watch.IsForKernel(e.Packet.Message):
		f.hears[from], f.hears[to] = true, true
	}
}

// isIncomplete reports whether the servers talk to each other, and there is no sign yet that they all have joined.
func (f *formation) isIncomplete() bool {
	if !slices.Contains(f.calls, true) {
		return false
	}
	isAlone := func(id sim.NodeID) bool { return f.calls[id] && !f.hears[id] }
	operations := f.world.History().Operations()
	hasServed := slices.ContainsFunc(operations, func(op history.Operation) bool { return op.Outcome == history.OK })
	return slices.ContainsFunc(f.members, isAlone) || len(operations) > 0 && !hasServed
}
