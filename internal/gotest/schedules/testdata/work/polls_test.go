package work

import (
	"sync/atomic"
	"testing"
	"time"
)

// This is how Porcupine limits the time of a check.
func TestPollsUntilItIsCanceled(t *testing.T) {
	var canceled int32
	rounds := make(chan int)
	go func() {
		n := 0
		for atomic.LoadInt32(&canceled) == 0 {
			n++
		}
		rounds <- n
	}()
	time.Sleep(200 * time.Millisecond)
	atomic.StoreInt32(&canceled, 1)
	n := <-rounds
	if n > 1_000_000 {
		t.Errorf("%d rounds in 200 ms", n)
	}
}

func TestPollsAreNotSeenInOtherLoops(t *testing.T) {
	var n atomic.Int32
	start := time.Now()
	for range 100_000 {
		n.Load()
	}
	for range 500_000 {
		n.Add(1)
	}
	for n.Load() > 0 {
		n.Add(-1)
	}
	took := time.Since(start)
	if took > 200*time.Millisecond {
		t.Errorf("the loops took %v", took)
	}
}
