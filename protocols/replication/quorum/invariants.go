package quorum

import (
	"fmt"

	"seedbed.example/sim"
)

// Invariants checks what the proof of linearizability
// needs:
//
//   - "unique timestamps": no two values of a key have the same timestamp.
//   - "quorums meet": a query phase finds every version that was propagated
//     before it began, or a newer one.
type Invariants struct {
	report    func(key, property, message string)
	values    map[stamped]string
	completed map[string]Timestamp        // the latest propagated version by key
	expected  map[observedPhase]Timestamp // the minimum that each query phase must find
}

type stamped struct {
	key       string
	timestamp Timestamp
}

type observedPhase struct {
	node  sim.NodeID
	phase PhaseID
}

// NewInvariants returns a checker that calls report for each violation.
func NewInvariants(report func(key, property, message string)) *Invariants {
	return &Invariants{
		report: report,
		values: make(map[stamped]string), completed: make(map[string]Timestamp), expected: make(map[observedPhase]Timestamp),
	}
}

// onStored is called when a replica has stored a version.
// It checks that timestamps are unique.
func (v *Invariants) onStored(node sim.NodeID, key string, version Version) {
	at := stamped{key, version.Timestamp}
	other, known := v.values[at]
	if known && other != version.Value {
		v.report(key, "unique timestamps", fmt.Sprintf("unique timestamps: node %v stores %s = %v, but %q has the same timestamp", node, key, version, other))
	}
	v.values[at] = version.Value
}

// onQueryBegan is called when a replica begins a query phase.
func (v *Invariants) onQueryBegan(node sim.NodeID, phase PhaseID, key string) {
	v.expected[observedPhase{node, phase}] = v.completed[key]
}

// onQueryEnded is called when a read quorum has answered; latest is the
// greatest timestamp.
// It checks that quorums meet.
func (v *Invariants) onQueryEnded(node sim.NodeID, phase PhaseID, key string, latest Timestamp) {
	at := observedPhase{node, phase}
	if expected := v.expected[at]; latest.compare(expected) < 0 {
		v.report(key, "quorums meet", fmt.Sprintf("quorums meet: node %v finds %v at %s, but a write quorum had acknowledged timestamp %v before", node, latest, key, expected))
	}
	delete(v.expected, at)
}

// onPropagated is called when a write quorum has this version or a newer one.
func (v *Invariants) onPropagated(key string, timestamp Timestamp) {
	if timestamp.compare(v.completed[key]) > 0 {
		v.completed[key] = timestamp
	}
}
