package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A leader that can send but not hear keeps the others from electing a new one, unless it steps down. That shows only if the
// cut hits the leader, lasts to the end of the span, and leaves its victim outside the core.

// withDeafLeader adds the reaction "deafen" to the last part of some plans.
func (a *Allowance) withDeafLeader(plan Plan, source choice.Source) Plan {
	s := a.shape
	d := &draw{Stream: choice.NewStream(source, "plan", "deaf leader"), shape: s}
	if s.AllNeeded || s.Nodes < 3 || !a.permits(faultkind.React) || !a.permitsReaction(ThenDeafen) || d.N(16) < 15 {
		return plan
	}
	// The partition of [bareCore] would silence the leader too.
	isBareCore := func(e Entry) bool { return KindOf(e.Fault) == faultkind.Partition && e.At == s.Span-time.Millisecond }
	plan = slices.DeleteFunc(plan, isBareCore)
	f := d.reactToAll(ThenDeafen, OnAll)
	f.Lately, f.Lasts = d.partOfSpan(16), d.partOfSpan(8)
	plan = append(plan, Entry{At: round(s.Span-s.Span/8, time.Millisecond), Fault: f}.within(s))
	plan.Sort()
	return plan
}

// deafen counts the messages between the servers for the time [React.Lately]. Then it cuts the links to the server that has
// sent and got most of them, which is the leader if there is one.
func (o *occasion) deafen(first *engine.Operation) {
	r := o.rule
	if r.follow != nil {
		return
	}
	servers, until := r.in.nodes, first.Now+time.Duration(r.Lately)
	messages := make([]int, len(servers)) // by the index of a server
	struck := false
	r.follow = func(s *source, p *engine.Operation) {
		if struck || s.op() != opkind.Message || p.Peer > len(servers) {
			return
		}
		messages[s.Node-1]++
		messages[p.Peer-1]++
		if p.Now < until {
			return
		}
		struck = true
		busiest := []sim.NodeID{servers[slices.Index(messages, slices.Max(messages))]}
		r.strikeAt(Entry{soon(p.Now), time.Duration(r.Lasts), OneWay{without(servers, busiest), busiest}})
	}
}

// Deaf returns the servers that hear no other one, while some other one hears them.
func (in *Injector) Deaf() (deaf []sim.NodeID) {
	isCut := anyOf(in.cuts)
	for _, node := range in.nodes {
		hears := func(other sim.NodeID) bool { return other != node && !isCut(other, node) }
		isHeard := func(other sim.NodeID) bool { return other != node && !isCut(node, other) }
		if in.world.Up(node) && !slices.ContainsFunc(in.nodes, hears) && slices.ContainsFunc(in.nodes, isHeard) {
			deaf = append(deaf, node)
		}
	}
	return deaf
}
