package scenarios

import (
	"testing"

	"seedbed.example/sim/history"
)

func TestValueUnderAnotherKeyIsNotCutShort(t *testing.T) {
	all := []history.Operation{{Input: history.Input{F: history.Write, Key: "x", Value: "1.1.long"}, Output: history.Output{}}}
	for key, want := range map[string]bool{"x": true, "y": false} {
		read := history.Operation{Input: history.Input{F: history.Read, Key: key}, Output: history.Output{Value: "1.1.lo", Found: true}}
		if showsCut(&read, all) != want {
			t.Errorf("a read of %s shows a cut: %t", key, !want)
		}
	}
}
