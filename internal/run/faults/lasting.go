package faults

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim"
)

// outages are the parts of faults that can outlast [Injector.Heal]. A report must not tell such a fault as ending.
type outages struct {
	all   []*outage
	event uint64 // of the fault that is being injected, or 0
}

// An outage is a node that a fault holds, or the links that it cuts.
type outage struct {
	holding
	links linkSet
	event uint64 // in which the fault began
	over  bool   // it had ended before the first Heal
}

// injectAs injects a fault that has begun in an event of the trace, which is 0 if there is no trace.
func (in *Injector) injectAs(event uint64, f Fault) (heal func()) {
	in.outages.event = event
	heal = f.inject(in)
	in.outages.event = 0
	return heal
}

// addOutage adds a part of the fault that is being injected.
func (in *Injector) addOutage(o outage) (ended func()) {
	if in.outages.event == 0 || o.state == faultkind.ClockFreeze { // clocks always recover
		return func() {}
	}
	added := &outage{holding: o.holding, links: o.links, event: in.outages.event}
	in.outages.all = append(in.outages.all, added)
	return func() { added.over = !in.healed }
}

// noteLasting records the faults that go on outside a core, given the links that stay cut and the nodes that stay down or paused.
func (in *Injector) noteLasting(core []sim.NodeID, cut linkSet, held []sim.NodeID) {
	for _, o := range in.outages.all {
		hasLinks := func(stayCut bool) bool {
			some := func(from, to sim.NodeID) bool { return o.links(from, to) && cut(from, to) == stayCut }
			return o.links != nil && len(in.cutting(some)) > 0
		}
		if o.over || !slices.Contains(held, o.node) && !hasLinks(true) {
			continue
		}
		remains := ""
		if hasLinks(false) {
			remains = in.named(nodes(without(in.nodes, core)))
		}
		record.Of(in.world).NoteOutlasted(o.event, remains)
	}
}
