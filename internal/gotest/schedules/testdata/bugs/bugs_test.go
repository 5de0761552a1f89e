// Package bugs has tests that fail only if their goroutines run in certain orders. None has a
// data race.
package bugs

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

// A Counter reads its value and writes it in two critical sections.
type Counter struct {
	mu    sync.Mutex
	value int
}

func (c *Counter) get() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.value
}

func (c *Counter) set(value int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.value = value
}

func (c *Counter) add() { c.set(c.get() + 1) }

func TestLostUpdate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Counter
		var done sync.WaitGroup
		for range 2 {
			done.Go(c.add)
		}
		done.Wait()
		if c.value != 2 {
			t.Errorf("got %d, want 2", c.value)
		}
	})
}

// Two goroutines lock the same mutexes in different orders.
func TestDeadlock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var from, to sync.Mutex
		var done sync.WaitGroup
		transfer := func(first, second *sync.Mutex) {
			first.Lock()
			defer first.Unlock()
			second.Lock()
			defer second.Unlock()
		}
		done.Go(func() { transfer(&from, &to) })
		done.Go(func() { transfer(&to, &from) })
		done.Wait()
	})
}

// The signal comes between the look at the condition and the wait for it.
func TestMissedWakeup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		ready, wake := false, make(chan struct{})
		go func() {
			mu.Lock()
			ready = true
			mu.Unlock()
			select {
			case wake <- struct{}{}:
			default: // nobody waits
			}
		}()
		mu.Lock()
		waits := !ready
		mu.Unlock()
		if waits {
			<-wake
		}
	})
}

// The producer may still send when the channel is closed.
func TestSendOnClosedChannel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		closed, values := false, make(chan int, 1)
		go func() {
			mu.Lock()
			open := !closed
			mu.Unlock()
			if open {
				values <- 1
			}
		}()
		mu.Lock()
		closed = true
		mu.Unlock()
		close(values)
	})
}

// If a value and the end are ready at the same time, select may take the end.
func TestDroppedValue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		values, stop := make(chan int, 1), make(chan struct{})
		got := 0
		var done sync.WaitGroup
		done.Go(func() {
			for {
				select {
				case v := <-values:
					got += v
				case <-stop:
					return
				}
			}
		})
		values <- 1
		values <- 2
		close(stop)
		done.Wait()
		if got != 3 {
			t.Errorf("got %d, want 3", got)
		}
	})
}

// Two goroutines look whether a channel is open, and then close it.
func TestCloseTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var closed atomic.Bool
		end := make(chan struct{})
		stop := func() {
			if !closed.Load() {
				closed.Store(true)
				close(end)
			}
		}
		go stop()
		stop()
	})
}

// A goroutine waits for another without blocking.
func TestSpin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var ready atomic.Bool
		go ready.Store(true)
		for !ready.Load() {
		}
	})
}
