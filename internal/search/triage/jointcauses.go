package triage

import (
	"context"
	"fmt"
	"slices"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// jointCauses returns neighbors for messages whose faults are needed together, although none of them is needed alone. One
// heartbeat that arrives does not end a partition, for example. The known neighbors say which faults are needed alone.
func (l listedRun) jointCauses(ctx context.Context, s *runner.Scenario, known []explain.Neighbor) (found []explain.Neighbor) {
	const fewestLosses = 3 // of a link that counts as cut
	w := l.result.World
	mishaps := slices.DeleteFunc(slices.Clone(l.account.Mishaps), func(m steplist.Mishap) bool {
		return m.Kind == steplist.Duplicate
	})
	for _, losses := range lossesByLink(mishaps) {
		if len(losses) < fewestLosses || isAnyKnown(losses, known) {
			continue
		}
		link := losses[0].Delivery
		what := fmt.Sprintf("the losses between %s and %s", w.Name(sim.NodeID(link.From)), w.Name(sim.NodeID(link.Node)))
		found = append(found, l.passesWithout(ctx, s, what, losses)...)
	}
	if len(found) > 0 || slices.ContainsFunc(known, explain.Neighbor.Passes) {
		return found
	}

	// Nothing explains the failure yet. A node may have to be cut off from any of its peers, or any node from the others.
	for _, node := range w.Servers() {
		ofNode := slices.DeleteFunc(slices.Clone(mishaps), func(m steplist.Mishap) bool {
			return m.Delivery.From != int(node) && m.Delivery.Node != int(node)
		})
		found = l.passesWithout(ctx, s, "the lost and late messages of "+w.Name(node), ofNode)
		if found != nil {
			return found
		}
	}
	return l.passesWithout(ctx, s, "the lost and late messages", mishaps)
}

// lossesBeforeStall returns a neighbor for the losses that no known neighbor explains, if a violation of liveness needs
// them together. A stall often builds up, as when each lost message leaks a slot, and then no single loss is needed.
func (l listedRun) lossesBeforeStall(ctx context.Context, s *runner.Scenario, known []explain.Neighbor) []explain.Neighbor {
	if !checkname.Is(l.result.Violations[0].Checker, checkname.Liveness) {
		return nil
	}
	losses := slices.DeleteFunc(slices.Clone(l.account.Mishaps), func(m steplist.Mishap) bool {
		return m.Kind != steplist.Loss || isAnyKnown([]steplist.Mishap{m}, known)
	})
	l.base.Steps = l.base.Steps.With(l.steps)
	l.base.Steps.Known = l.account.Sendings() // so that the answers to those messages arrive too
	return l.passesWithout(ctx, s, "the other lost messages", losses)
}

func isAnyKnown(mishaps []steplist.Mishap, known []explain.Neighbor) bool {
	return slices.ContainsFunc(mishaps, func(m steplist.Mishap) bool {
		return slices.ContainsFunc(known, func(n explain.Neighbor) bool { return slices.Contains(n.Events(), m.Event) })
	})
}

// passesWithout returns a neighbor in which some messages arrive in time, if that passes.
func (l listedRun) passesWithout(ctx context.Context, s *runner.Scenario, what string, mishaps []steplist.Mishap) []explain.Neighbor {
	if len(mishaps) == 0 {
		return nil
	}
	var sendings []uint64
	for _, m := range mishaps {
		sendings = append(sendings, m.Event)
	}
	neighbors := runExperiments(ctx, s, l.result, []Experiment{{what, mishaps[0].Event, l.without(sendings...)}})
	if len(neighbors) == 0 || !neighbors[0].Passes() {
		return nil
	}
	neighbors[0].Others = sendings
	return neighbors
}

// lossesByLink groups the lost messages by their two ends, in whichever direction.
func lossesByLink(mishaps []steplist.Mishap) (groups [][]steplist.Mishap) {
	index := make(map[[2]int]int)
	for _, m := range mishaps {
		if m.Kind != steplist.Loss {
			continue
		}
		link := [2]int{min(m.Delivery.From, m.Delivery.Node), max(m.Delivery.From, m.Delivery.Node)}
		i, ok := index[link]
		if !ok {
			i = len(groups)
			index[link], groups = i, append(groups, nil)
		}
		groups[i] = append(groups[i], m)
	}
	return groups
}
