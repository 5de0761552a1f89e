package models

import (
	"cmp"
	"slices"

	"github.com/anishathalye/porcupine"
)

// partitionAsEvents returns a Partition function for a model that has only PartitionEvent.
func partitionAsEvents(partition func([]porcupine.Event) [][]porcupine.Event) func([]porcupine.Operation) [][]porcupine.Operation {
	return func(operations []porcupine.Operation) (parts [][]porcupine.Operation) {
		for _, events := range partition(eventsOf(operations)) {
			var part []porcupine.Operation
			indexes := make(map[int]int) // in part, by the ID of the event
			// The values are those of the events, since the function may have changed them, for example to remove a key.
			for _, e := range events {
				if e.Kind == porcupine.ReturnEvent {
					part[indexes[e.Id]].Output = e.Value
					continue
				}
				op := operations[e.Id]
				op.Input = e.Value
				indexes[e.Id] = len(part)
				part = append(part, op)
			}
			parts = append(parts, part)
		}
		return parts
	}
}

// eventsOf returns the calls and returns of operations in the order of their times. An ID is the index of an operation.
func eventsOf(operations []porcupine.Operation) []porcupine.Event {
	events := make([]porcupine.Event, 2*len(operations))
	for i, op := range operations {
		e := porcupine.Event{ClientId: op.ClientId, Kind: porcupine.CallEvent, Value: op.Input, Id: i, Metadata: op.Metadata}
		events[i] = e
		e.Kind, e.Value = porcupine.ReturnEvent, op.Output
		events[len(operations)+i] = e // after all calls, where it stays if times are equal
	}
	at := func(e porcupine.Event) int64 {
		if e.Kind == porcupine.CallEvent {
			return operations[e.Id].Call
		}
		return operations[e.Id].Return
	}
	slices.SortStableFunc(events, func(a, b porcupine.Event) int { return cmp.Compare(at(a), at(b)) })
	return events
}
