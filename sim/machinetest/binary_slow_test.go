//go:build linux && (amd64 || arm64) && slow

package machinetest

import (
	"testing"

	"seedbed.example/sim"
)

func TestEndlessLoopOfSystemCalls(t *testing.T) {
	r, err := runBinary(t, func(w *sim.World) { w.Program("a", binary("calls")) })
	if err == nil {
		t.Fatalf("got %v", r)
	}
	contains(t, err.Error(), "500,000 system calls", "main.go:")
}
