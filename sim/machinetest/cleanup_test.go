//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	"seedbed.example/sim"
)

func TestMachinesShareAContextOfTheTest(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		ctx, cancel := context.WithCancel(context.Background())
		w.At(time.Second, cancel)
		program := func() { <-ctx.Done(); fmt.Println(ctx.Err()) }
		w.Machine("first", program)
		return w.Machine("second", program)
	})
	equal(t, lines, "context canceled", "the program has ended")
}

// A test cancels its context and runs its cleanups when the machines that have used them are gone.
func TestTheTestCleansUpAfterMachines(t *testing.T) {
	var derived context.Context
	var listener net.Listener
	t.Run("machines", func(t *testing.T) {
		twice(t, func() {
			ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour)
			t.Cleanup(cancel)
			derived = ctx
			context.AfterFunc(ctx, func() { panic("a function of a machine runs outside of it") })
			listener, _ = net.Listen("tcp", ":80")
			<-ctx.Done()
		})
	})
	<-derived.Done()
	if err := listener.Close(); err != nil || derived.Err() != context.Canceled {
		t.Errorf("got %v and %v, want a closed listener and a canceled context", err, derived.Err())
	}
}
