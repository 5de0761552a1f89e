package faults

import (
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// harms returns the nodes whose memory, disk or clock a fault may change. The others only lose time or messages.
func harms(f Fault) []sim.NodeID {
	switch f := f.(type) {
	case React:
		if !f.harmful() {
			return nil
		}
		return f.Nodes
	case Point:
		if f.then() == faultkind.Pause {
			return nil
		}
		return f.Nodes
	case Place:
		if a := f.aim(); a != nil {
			return harms(a.fault(f))
		}
		return nil
	}
	k := kindOfFault(f)
	if k.family == Links || k.harmless {
		return nil
	}
	return victimsOf(f)
}

// checkReliable returns an error if the fault harms a node of [Shape.Reliable].
func (e Entry) checkReliable(s Shape) error {
	if len(s.Reliable) == 0 {
		return nil
	}
	for _, node := range harms(e.Fault) {
		if slices.Contains(s.Reliable, node) {
			return fmt.Errorf("node %v is reliable, so it has only pauses and faults of the network: want another node",
				node)
		}
	}
	return nil
}

// sparing returns the entry without the nodes of [Shape.Reliable], if it harms others too.
func (e Entry) sparing(s Shape) Entry {
	if e.checkReliable(s) == nil {
		return e
	}
	reliable := func(node sim.NodeID) bool { return slices.Contains(s.Reliable, node) }
	if others := slices.DeleteFunc(slices.Clone(harms(e.Fault)), reliable); len(others) > 0 {
		changed := reflect.New(reflect.TypeOf(e.Fault)).Elem()
		changed.Set(reflect.ValueOf(e.Fault))
		changed.FieldByName("Nodes").Set(reflect.ValueOf(others))
		e.Fault = changed.Interface().(Fault)
	}
	return e
}
