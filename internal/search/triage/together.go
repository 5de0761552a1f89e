package triage

import (
	"context"
	"slices"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// confirmTogether tests the needed faults that a report joins from several parts. Each part is needed alone, but without
// all of them the run may find another way to fail. Such a fault loses its later parts, until the run without it passes.
func confirmTogether(ctx context.Context, s *runner.Scenario, r *runner.Result, neighbors []explain.Neighbor) []explain.Neighbor {
	var confirmed [][]uint64
	for _, n := range neighbors {
		if n.Passes() {
			confirmed = append(confirmed, n.Events())
		}
	}
	if len(confirmed) < 2 {
		return neighbors
	}
	isConfirmed := func(f explain.Needed) bool {
		hasSameEvents := func(events []uint64) bool { return slices.Equal(inOrder(events), inOrder(f.Events)) }
		return len(f.Events) < 2 || slices.ContainsFunc(confirmed, hasSameEvents)
	}
	for {
		var doubtful []uint64
		for _, f := range slices.DeleteFunc(explain.Run(r, neighbors...).Needs.Faults, isConfirmed) {
			if passesTogether(ctx, s, r, f.Events) {
				confirmed = append(confirmed, f.Events)
			} else {
				doubtful = append(doubtful, inOrder(f.Events)[len(f.Events)/2:]...)
			}
		}
		rest := slices.DeleteFunc(slices.Clone(neighbors), func(n explain.Neighbor) bool {
			return n.Passes() && slices.Contains(doubtful, n.Event)
		})
		if len(rest) == len(neighbors) || ctx.Err() != nil {
			return neighbors
		}
		neighbors = rest
	}
}

func inOrder(events []uint64) []uint64 { return slices.Compact(slices.Sorted(slices.Values(events))) }

// passesTogether reports whether a recorded run passes without the faults in some events.
func passesTogether(ctx context.Context, s *runner.Scenario, r *runner.Result, events []uint64) bool {
	passes := func(config runner.Config) bool {
		return slices.ContainsFunc(runExperiments(ctx, s, r, []Experiment{{Config: config}}), explain.Neighbor.Passes)
	}
	if r.Config.Steps == nil {
		config := configOf(r)
		config.Plan, config.Record = planWithout(r, events), false
		return passes(withoutChoices(config, func(key choice.Key) bool { return slices.Contains(events, explain.EventOfChoice(r, key)) }))
	}
	l := newListedRun(r)
	config := l.without(events...)
	config.Plan = planWithout(r, events)
	if passes(config) {
		return true
	}
	config.Steps.Known = l.account.Sendings() // so that the answers to those messages arrive too
	return passes(config)
}

// planWithout returns the plan of a recorded run without the entries, and the victims of crashes, that begin in some events.
func planWithout(r *runner.Result, events []uint64) faults.Plan {
	plan := faults.Plan{}
	for _, entry := range r.Plan {
		isRemoved := func(f faults.Fault) bool {
			part := entry
			part.Fault = f
			return slices.Contains(events, explain.EventOfFault(r, part))
		}
		crash, isCrash := entry.Fault.(faults.Crash)
		if !isCrash {
			if !isRemoved(entry.Fault) {
				plan = append(plan, entry)
			}
			continue
		}
		crash.Nodes = slices.DeleteFunc(slices.Clone(crash.Nodes), func(node sim.NodeID) bool {
			return isRemoved(faults.Crash{Nodes: []sim.NodeID{node}})
		})
		if len(crash.Nodes) > 0 {
			entry.Fault = crash
			plan = append(plan, entry)
		}
	}
	return plan
}

// without returns the run without what its list does in some events. Each is a crash, a late timer, the delivery of a duplicate,
// or the sending of a message, which then arrives at once.
func (l listedRun) without(events ...uint64) runner.Config {
	steps, punctual := slices.Clone(l.steps), slices.Clone(l.base.Steps.Punctual)
	remove := func(id int) { steps = slices.DeleteFunc(steps, func(s steplist.Step) bool { return s.ID == id }) }
	for _, t := range l.taken {
		switch {
		case !slices.Contains(events, t.Event):
		case t.Do.EndsNode(), t.Again:
			remove(t.ID)
		case t.Late:
			punctual = append(punctual, t.Node)
		}
	}
	unused := l.unusedID()
	for _, sent := range slices.Backward(inOrder(events)) { // so that the messages of one step stay in order
		delivery, isMessage := l.deliveryOf(sent)
		if !isMessage {
			continue
		}
		if slices.ContainsFunc(l.steps, func(s steplist.Step) bool { return s.ID == delivery.ID }) {
			remove(delivery.ID)
		} else { // the deliveries that a list lacks all have the same ID
			delivery.ID = unused
			unused++
		}
		steps = deliveredAtOnce(steps, delivery)
	}
	config := l.with(steps)
	config.Steps.Punctual = punctual
	return config
}

// deliveryOf returns the step that delivers the message of a sending, or that would do so.
func (l listedRun) deliveryOf(sent uint64) (_ steplist.Step, isMessage bool) {
	for _, m := range l.account.Mishaps {
		if m.Event == sent && m.Kind != steplist.Duplicate {
			return m.Delivery, true
		}
	}
	events := l.result.World.Trace().Events
	delivery, isMessage := l.account.Deliveries[sent]
	delivery.ID = l.unusedID()
	for _, t := range l.taken {
		if t.Do == steplist.Deliver && t.Event != 0 && events[t.Event-1].Cause == sent {
			delivery = t.Step
		}
	}
	return delivery, isMessage
}
