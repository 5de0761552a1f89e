package faults

import (
	"cmp"
	"math/bits"
	"reflect"
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// DrawAny draws a plan of up to eight faults with any values that [Plan.Check] accepts, also
// those that profiles never draw, such as a latency of an hour.
func DrawAny(d *choice.Stream, s Shape) Plan {
	plan, a := Plan{}, Profile{}.Allowance(s)
	kinds := slices.DeleteFunc(Kinds(), func(k Kind) bool {
		namesClient := slices.ContainsFunc(k.Parameters, func(p Parameter) bool { return p.ID == "client" })
		if k.ofSearch || namesClient { // a shape need not have the names of its clients
			return true
		}
		if k.onRequest {
			return !a.permits(k.id)
		}
		ofPrograms := hasGenerator(deployGenerators, k.id)
		if k.id == faultkind.API && !hasAPI(s) || k.id == faultkind.Action {
			return true
		}
		return ofPrograms && len(s.having(0)) == 0 || k.relative != "" && !a.permits(k.id) ||
			k.id == faultkind.Place // only a run tells which places there are
	})
	for range d.N(9) {
		kind := kinds[d.N(uint64(len(kinds)))]
		if a.Excludes(kind.id) {
			continue
		}
		fault := reflect.New(reflect.TypeOf(kind.sample)).Elem()
		for i := range kind.Parameters {
			p := &kind.Parameters[i]
			needsRun := p.ID == "clients" || p.ID == "lastWrite" || p.ID == "waits" // to know which values make sense
			if !needsRun {
				p.drawAny(d, fault.Field(p.field), s)
			}
		}
		e := Entry{At: time.Duration(d.N(uint64(s.Span))), For: time.Duration(d.N(uint64(s.Span))), Fault: fault.Interface().(Fault)}
		if point, ok := e.Fault.(Point); ok && point.then() == faultkind.Kill && !a.permits(faultkind.Kill) {
			point.Then = string(faultkind.Crash)
			e.Fault = point
		}
		if stop, ok := e.Fault.(Stop); ok && a.avoidsKills() {
			e.Fault = Stop{stop.Node, fullGrace}
		}
		if _, offset := e.Fault.(ClockOffset); offset {
			e.At = 0
		}
		if d.N(4) == 0 {
			e.For = 0
		}
		if e.check(s) == nil { // it has no name that s lacks, for example
			plan = append(plan, e)
		}
	}
	plan.Sort()
	a.shape.MaxDrift = cmp.Or(s.MaxDrift, DefaultMaxDrift)
	return append(Plan{}, a.Limit(plan)...) // a nil plan would be drawn by a profile
}

// drawAny sets a field of a fault to one of the values that the parameter can have.
func (p *Parameter) drawAny(d *choice.Stream, field reflect.Value, s Shape) {
	var value any
	switch field.Interface().(type) {
	case sim.NodeID:
		value = anyNode(d, s)
	case []sim.NodeID:
		value = anyNodes(d, s)
	case [][]sim.NodeID:
		value = anyGroups(d, s)
	case choice.Rate:
		value = choice.Rate(AnyInt(d, 1, int64(choice.Always)))
	case Duration:
		value = Duration(AnyInt(d, p.min, p.max))
	case int:
		value = int(AnyInt(d, p.min, p.max))
	case int64:
		value = AnyInt(d, p.min, p.max)
	case bool:
		value = d.N(2) == 1
	case network.Latency:
		value = anyLatency(d)
	case []string:
		if len(s.Kinds) == 0 || p.optional && d.N(2) == 0 {
			return
		}
		value = []string{s.Kinds[d.N(uint64(len(s.Kinds)))]}
	case string:
		if len(p.words) == 0 {
			return
		}
		value = p.words[d.N(uint64(len(p.words)))]
	}
	field.Set(reflect.ValueOf(value))
}

func anyNode(d *choice.Stream, s Shape) sim.NodeID { return sim.NodeID(1 + d.N(uint64(s.Nodes))) }

func anyNodes(d *choice.Stream, s Shape) (nodes []sim.NodeID) {
	for n := range s.Nodes {
		if d.N(2) == 1 {
			nodes = append(nodes, sim.NodeID(n+1))
		}
	}
	return nodes
}

func anyGroups(d *choice.Stream, s Shape) [][]sim.NodeID {
	groups := make([][]sim.NodeID, 1+d.N(3))
	for n := range s.Nodes {
		if at := d.N(uint64(len(groups) + 1)); at > 0 {
			groups[at-1] = append(groups[at-1], sim.NodeID(n+1))
		}
	}
	return groups
}

func anyLatency(d *choice.Stream) network.Latency {
	first := time.Duration(AnyInt(d, 0, int64(network.MaxLatency)))
	second := time.Duration(AnyInt(d, 0, int64(network.MaxLatency)))
	switch d.N(4) {
	case 0:
		return network.Constant(first)
	case 1:
		return network.Uniform(min(first, second), max(first, second))
	case 2:
		return network.Exponential(first, second)
	default:
		return network.LogNormal(first, int(d.N(201)))
	}
}

// AnyInt draws a number from low to high. All orders of magnitude are about equally
// likely.
func AnyInt(d *choice.Stream, low, high int64) int64 {
	if low < 0 && d.N(2) == 1 {
		return -AnyInt(d, 0, -low)
	}
	low = max(low, 0)
	width := uint64(high - low)
	magnitude := d.N(uint64(bits.Len64(width)) + 1)
	return low + int64(min(width, d.N(1<<magnitude)))
}
