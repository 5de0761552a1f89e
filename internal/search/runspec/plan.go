package runspec

import (
	"reflect"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// MessageTypes returns a copy of the types of messages that a fault names.
func MessageTypes(f faults.Fault) []string {
	if p, ok := f.(faults.Point); ok && p.Sends != "" {
		return []string{p.Sends}
	}
	if kinds := reflect.ValueOf(f).FieldByName("Kinds"); kinds.IsValid() {
		return slices.Clone(kinds.Interface().([]string))
	}
	return nil
}

// DefaultPasses is how many passes of each place a sweep tries by default: the first, and one in the middle.
const DefaultPasses = 2

// Aimed returns the fault that a sweep has added to a plan.
func Aimed(plan faults.Plan) (last faults.Place) {
	for _, e := range plan {
		if f, ok := e.Fault.(faults.Place); ok && e.At == 0 {
			last = f
		}
	}
	return last
}

// SwapNodes returns the fault with nodes a and b exchanged.
func SwapNodes(f faults.Fault, a, b sim.NodeID) faults.Fault {
	return MapNodes(f, func(node sim.NodeID) sim.NodeID {
		switch node {
		case a:
			return b
		case b:
			return a
		default:
			return node
		}
	})
}

// MapNodes returns the fault with other nodes.
func MapNodes(f faults.Fault, to func(sim.NodeID) sim.NodeID) faults.Fault {
	return mapNodes(reflect.ValueOf(f), to).Interface().(faults.Fault)
}

// NodeNames returns the names of the servers and clients of a world, in the order of their numbers.
func NodeNames(w *engine.World) []string {
	names := make([]string, len(w.Servers())+len(w.Clients()))
	for i := range names {
		names[i] = w.Name(sim.NodeID(i + 1))
	}
	return names
}

// mapNodes returns a deep copy of v with every node ID replaced by to(ID).
func mapNodes(v reflect.Value, to func(sim.NodeID) sim.NodeID) reflect.Value {
	mapped := reflect.New(v.Type()).Elem()
	mapped.Set(v)
	switch {
	case v.Type() == reflect.TypeFor[sim.NodeID]():
		mapped.Set(reflect.ValueOf(to(v.Interface().(sim.NodeID))))
	case v.Kind() == reflect.Slice && !v.IsNil():
		mapped.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		for i := range v.Len() {
			mapped.Index(i).Set(mapNodes(v.Index(i), to))
		}
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				mapped.Field(i).Set(mapNodes(v.Field(i), to))
			}
		}
	}
	return mapped
}

// IsReaction reports whether an entry is a fault that reacts.
func IsReaction(e faults.Entry) bool { return faults.KindOf(e.Fault) == faultkind.React }
