package faults_test

import (
	"testing"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

func TestOnlyAmbiguousStatusesFollowAnEffect(t *testing.T) {
	for then, valid := range map[string]bool{"500": true, "502": true, "504": true, "503": false, "429": false, "unanswered": false} {
		err := faults.Plan{{Fault: faults.API{Node: 1, Then: then, Handled: true}}}.Check(faults.Shape{Nodes: 1, APIs: []sim.NodeID{1}})
		if (err == nil) != valid {
			t.Errorf("%s: got %v", then, err)
		}
	}
}
