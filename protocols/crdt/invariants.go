package crdt

import (
	"fmt"
	"maps"
	"slices"

	"seedbed.example/sim"
)

// Invariants checks strong eventual consistency: two replicas that
// have received the same updates have the same values at once, in whatever order the
// updates have arrived (Shapiro et al., "Conflict-free Replicated Data Types", 2011,
// section 2.2).
type Invariants struct {
	rules  *Rules
	report func(object, property, message string)
	first  map[string]observation // by updates
}

type observation struct {
	replica sim.NodeID
	values  map[string]string
}

// NewInvariants returns a checker for replicas with these rules, which calls report for
// each violation.
func NewInvariants(rules *Rules, report func(object, property, message string)) *Invariants {
	return &Invariants{rules: rules, report: report, first: make(map[string]observation)}
}

// onChanged is called when the document of a replica has changed. The document has all values, but of many removed
// additions only the latest.
func (i *Invariants) onChanged(replica sim.NodeID, d Document) {
	updates, values := fmt.Sprint(d.Updates), d.Values(i.rules)
	first, known := i.first[updates]
	if !known {
		i.first[updates] = observation{replica, values}
		return
	}
	for _, object := range slices.Sorted(maps.Keys(values)) {
		if values[object] != first.values[object] {
			i.report(object, "different value", fmt.Sprintf("nodes %v and %v have received the same updates, but %s is %s on one, and %s on the other",
				first.replica, replica, object, first.values[object], values[object]))
			return
		}
	}
}
