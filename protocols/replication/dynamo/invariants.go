package dynamo

import (
	"fmt"

	"seedbed.example/sim"
)

// Invariants checks that siblings are bounded: a key has at most
// one version for each client that has written it, and one for each write without an
// answer. That holds because a write replaces all earlier ones of its client whose
// answer the client has got.
type Invariants struct {
	report     func(key, property, message string)
	writers    map[string]map[sim.NodeID]bool // clients that have an answer, by key
	unanswered map[string]int                 // writes, by key
}

// NewInvariants returns a checker that calls report for each violation.
func NewInvariants(report func(key, property, message string)) *Invariants {
	return &Invariants{report: report, writers: make(map[string]map[sim.NodeID]bool), unanswered: make(map[string]int)}
}

// onWrites is called when a client begins to write or delete a key.
func (v *Invariants) onWrites(_ sim.NodeID, key string) { v.unanswered[key]++ }

// onWrote is called when the client has the answer.
func (v *Invariants) onWrote(client sim.NodeID, key string) {
	v.unanswered[key]--
	if v.writers[key] == nil {
		v.writers[key] = make(map[sim.NodeID]bool)
	}
	v.writers[key][client] = true
}

// onStored is called when a node has stored an object.
func (v *Invariants) onStored(node sim.NodeID, key string, o Object) {
	writers, unanswered := len(v.writers[key]), v.unanswered[key]
	if len(o.Versions) > writers+unanswered {
		v.report(key, "bounded siblings", fmt.Sprintf("bounded siblings: node %v has %d versions of %s, want at most %d: clients that have written it %d, writes without an answer %d; %v",
			node, len(o.Versions), key, writers+unanswered, writers, unanswered, o))
	}
}
