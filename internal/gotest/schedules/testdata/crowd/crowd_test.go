package crowd

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var detours atomic.Int32

// TestLosesUpdate needs no other test to fail. But beside TestAddsDetours its goroutines pass more scheduling points first,
// so the choices of such a run do nothing without that test.
func TestLosesUpdate(t *testing.T) {
	t.Parallel()
	var counter, other atomic.Int32
	var both sync.WaitGroup
	for range 2 {
		both.Go(func() {
			for range detours.Load() {
				other.Add(1)
			}
			counter.Store(counter.Load() + 1)
		})
	}
	both.Wait()
	if counter.Load() != 2 {
		t.Error("an update is lost")
	}
}

func TestAddsDetours(t *testing.T) {
	detours.Store(1)
	t.Parallel()
	time.Sleep(time.Second) // of virtual time, in which the other test ends
	detours.Store(0)
}
