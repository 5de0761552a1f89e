//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/sim"
)

// The runtime reuses the goroutine of a client that has ended. One that a timer starts must not inherit its turn, or it
// runs beside the simulation.
func TestATimerOfAClientThatHasEndedFiresInItsTurn(t *testing.T) {
	for range 20 {
		w := sim.NewWorld(sim.Options{})
		var fired atomic.Int64
		w.Go("client", func(p *sim.Process) {
			p.Run(func() { time.AfterFunc(time.Second, func() { fired.Store(int64(w.Now())) }) })
		})
		w.RunUntil(time.Hour)
		if time.Duration(fired.Load()).Round(time.Millisecond) != time.Second {
			t.Fatal("the function has not run when its timer was due")
		}
		w.Close()
	}
}
