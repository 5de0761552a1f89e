//go:build linux && (amd64 || arm64) && slow

package machinetest

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/sim"
)

func TestEndlessLoopOfSystemCalls(t *testing.T) {
	r, err := runBinary(t, func(w *sim.World) { w.Program("a", binary("calls")) })
	if err != nil || r.Verdict != checkers.Unknown {
		t.Fatalf("got %v, %v", r, err)
	}
	contains(t, r.Reason, "a million system calls", "main.go:")
}
