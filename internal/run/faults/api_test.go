package faults

import "testing"

func TestOnlyAmbiguousStatusesFollowAnEffect(t *testing.T) {
	for then, valid := range map[string]bool{"500": true, "502": true, "504": true, "503": false, "429": false, "unanswered": false} {
		err := Entry{Fault: API{Node: 1, Then: then, Handled: true}}.check(Shape{Nodes: 1})
		if (err == nil) != valid {
			t.Errorf("%s: got %v", then, err)
		}
	}
}
