package porcupinecheck

import (
	"fmt"
	"slices"

	"github.com/anishathalye/porcupine"
)

// An eventKey recognizes an event after a model has put it into a part of the history.
type eventKey struct {
	id   int
	kind porcupine.EventKind
}

// eventIndexes are the ascending indexes of events in a history. A key has several if an ID is used again.
type eventIndexes map[eventKey][]int64

func indexEvents(events []porcupine.Event) eventIndexes {
	indexes := make(eventIndexes, len(events))
	for i, e := range events {
		key := eventKey{e.Id, e.Kind}
		indexes[key] = append(indexes[key], int64(i))
	}
	return indexes
}

// after returns the index of an event that follows the one at previous. It is greater than that even if the model has
// renumbered or reordered the events, since their order in the part decides.
func (x eventIndexes) after(previous int64, e porcupine.Event) int64 {
	candidates := x[eventKey{e.Id, e.Kind}]
	i, _ := slices.BinarySearch(candidates, previous+1)
	if i == len(candidates) {
		return previous + 1
	}
	return candidates[i]
}

// pair returns the operations that the events of a part make up. Their times are indexes in the whole history.
func pair(events []porcupine.Event, indexes eventIndexes) ([]porcupine.Operation, error) {
	const pending = -1
	var operations []porcupine.Operation
	open := make(map[int]int) // indexes of operations, by ID
	at := int64(-1)
	for _, e := range events {
		at = indexes.after(at, e)
		i, called := open[e.Id]
		switch {
		case e.Kind == porcupine.CallEvent && called:
			return nil, fmt.Errorf("events %d and %d are both calls with Id %d: want an Id for each operation", operations[i].Call, at, e.Id)
		case e.Kind == porcupine.CallEvent:
			open[e.Id] = len(operations)
			operations = append(operations, porcupine.Operation{
				ClientId: e.ClientId, Input: e.Value, Call: at, Return: pending, Metadata: e.Metadata,
			})
		case !called:
			return nil, fmt.Errorf("event %d is a return without a call: want a call with Id %d before it, in the same partition", at, e.Id)
		default:
			delete(open, e.Id)
			operations[i].Output, operations[i].Return = e.Value, at
			if e.Metadata != nil {
				operations[i].Metadata = e.Metadata
			}
		}
	}
	for _, op := range operations {
		if op.Return == pending {
			return nil, fmt.Errorf("event %d is a call without a return: want one with its Id in the same partition, "+
				"at the end of the history if the operation never returned", op.Call)
		}
	}
	return operations, nil
}
