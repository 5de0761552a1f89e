package replayer

import (
	"context"
	"iter"
	"maps"
	"reflect"
	"slices"
	"time"

	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A neighborhood is an endless sequence of runs near a saved one.
type neighborhood struct {
	saved  scenarios.Config
	larger map[string]string // its parameters, without the sizes that shrinking has reduced
	nodes  uint64

	// The names that runs have today, which stand in for those of the plan that no longer occur.
	points, types []string
}

func newNeighborhood(ctx context.Context, s *scenarios.Scenario, r *store.Repro) (*neighborhood, error) {
	n := &neighborhood{saved: r.Config(), larger: maps.Clone(r.Parameters)}
	for _, p := range s.Parameters {
		if p.Size && p.ID != "nodes" {
			delete(n.larger, p.ID)
		}
	}
	config := n.saved
	config.Parameters, config.Choices, config.Record = n.larger, choice.Mode{}, true
	config.Plan = withoutNames(config.Plan)
	if s.Check(config) != nil {
		config.Parameters = n.saved.Parameters
	}
	result, err := executor.Run(ctx, s, config)
	if err != nil {
		return nil, err
	}
	n.nodes, n.types = uint64(result.Servers), slices.Sorted(maps.Keys(result.World.Network().Sent()))
	n.points = result.World.Points()
	for _, e := range result.World.Trace().Events {
		if e.Kind == sim.PointEvent && !slices.Contains(n.points, e.Name) {
			n.points = append(n.points, e.Name)
		}
	}
	return n, nil
}

// first returns the first runs.
func (n *neighborhood) first(runs int) iter.Seq[scenarios.Config] {
	return func(yield func(scenarios.Config) bool) {
		for i := range uint64(runs) {
			if !yield(n.config(i)) {
				return
			}
		}
	}
}

// config returns run i. It depends on i alone. Runs take turns in how far they go from the saved one.
func (n *neighborhood) config(i uint64) scenarios.Config {
	distances := uint64(5)
	if n.saved.Mistake != "" {
		distances++
	}
	c, distance := n.saved, i%distances
	draw := choice.NewStream(choice.Seed(i), "renewal", "runs")
	c.Plan, c.LimitPlan = n.renamePlan(draw), true
	if distance >= 1 { // other answers to the choices that were benign
		c.Seed, c.Choices = c.Seed+i, choice.Mode{}
	}
	if distance >= 2 {
		c.Overrides = nil
	}
	if distance >= 3 {
		c.Parameters = n.larger
	}
	if (distance == 0 || distance == 4) && i > 0 {
		n.shift(c.Plan, draw)
	}
	if distance == 5 { // other faults might lead to another bug, but a planted mistake is known to be there
		c.Plan, c.LimitPlan = nil, false
	}
	return c
}

// shift changes when some faults begin, how long they last, and which nodes they hit.
func (n *neighborhood) shift(plan faults.Plan, draw *choice.Stream) {
	for i := range plan {
		e := &plan[i]
		if e.At > 0 && draw.N(2) == 0 {
			by := e.At >> draw.N(8)
			e.At = (e.At - by + draw.Between(0, 2*by)).Truncate(time.Microsecond)
		}
		if e.For > 0 && draw.N(2) == 0 {
			e.For = draw.Between(e.For, 4*e.For)
		}
	}
	if n.nodes > 1 && draw.N(2) == 0 {
		a, b := sim.NodeID(1+draw.N(n.nodes)), sim.NodeID(1+draw.N(n.nodes))
		for i := range plan {
			plan[i].Fault = runspec.SwapNodes(plan[i].Fault, a, b)
		}
	}
}

// renamePlan returns a copy of the saved plan in which points and types of messages that no longer occur are replaced
// by any that do.
func (n *neighborhood) renamePlan(draw *choice.Stream) faults.Plan {
	today := func(name string, known []string) string {
		if name == "" || len(known) == 0 || slices.Contains(known, name) || draw.N(4) == 0 { // it may only be rare
			return name
		}
		return known[draw.N(uint64(len(known)))]
	}
	plan := slices.Clone(n.saved.Plan)
	for i, e := range plan {
		if p, ok := e.Fault.(faults.Point); ok {
			p.Passes, p.Sends = today(p.Passes, n.points), today(p.Sends, n.types)
			plan[i].Fault = p
		} else if types := runspec.MessageTypes(e.Fault); len(types) > 0 {
			for j := range types {
				types[j] = today(types[j], n.types)
			}
			fault := reflect.New(reflect.TypeOf(e.Fault)).Elem()
			fault.Set(reflect.ValueOf(e.Fault))
			fault.FieldByName("Kinds").Set(reflect.ValueOf(slices.Compact(slices.Sorted(slices.Values(types)))))
			plan[i].Fault = fault.Interface().(faults.Fault)
		}
	}
	if draw.N(4) == 0 { // an alternative that the code no longer has makes the plan invalid
		plan = slices.DeleteFunc(plan, func(e faults.Entry) bool { return faults.KindOf(e.Fault) == "buggify" })
	}
	return plan
}
