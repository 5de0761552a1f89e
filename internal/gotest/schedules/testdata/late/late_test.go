// Package late has tests that tolerate some late goroutines, but not many.
package late

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// expectMost waits, and fails the test if more than some goroutines have not counted themselves by then.
func expectMost(t *testing.T, wait time.Duration, done *atomic.Int32, all, tolerated int32) {
	time.Sleep(wait)
	late := all - done.Load()
	if late > tolerated {
		t.Errorf("%d of %d are late", late, all)
	}
}

func start(n int) *atomic.Int32 {
	done := new(atomic.Int32)
	for range n {
		go func() { done.Add(1) }()
	}
	return done
}

func TestStarted(t *testing.T) { expectMost(t, 10*time.Millisecond, start(20), 20, 2) }

func TestShortWait(t *testing.T) { expectMost(t, time.Millisecond, start(12), 12, 5) }

func TestAllOfMany(t *testing.T) { expectMost(t, 50*time.Millisecond, start(500), 500, 499) }

func TestBroadcast(t *testing.T) {
	var mu sync.Mutex
	var done atomic.Int32
	changed, open := sync.NewCond(&mu), false
	for range 40 {
		go func() {
			mu.Lock()
			for !open {
				changed.Wait()
			}
			mu.Unlock()
			done.Add(1)
		}()
	}
	time.Sleep(time.Second)
	mu.Lock()
	open = true
	mu.Unlock()
	changed.Broadcast()
	expectMost(t, 50*time.Millisecond, &done, 40, 20)
}

func TestStaggeredTimers(t *testing.T) {
	var done atomic.Int32
	for i := range 30 {
		time.AfterFunc(time.Second+time.Duration(i)*100*time.Microsecond, func() { done.Add(1) })
	}
	expectMost(t, time.Second+25*time.Millisecond, &done, 30, 15)
}

func TestPool(t *testing.T) {
	var done atomic.Int32
	jobs := make(chan int)
	defer close(jobs)
	for range 8 {
		go func() {
			for range jobs {
				time.Sleep(time.Millisecond)
				done.Add(1)
			}
		}()
	}
	for job := range 200 {
		jobs <- job
	}
	expectMost(t, 30*time.Millisecond, &done, 200, 5)
}

// The deadline is checked by another goroutine than that of the test, and a third one wakes it.
func TestMonitor(t *testing.T) {
	var done atomic.Int32
	released, late := make(chan struct{}), make(chan int32)
	for range 16 {
		go func() {
			<-released
			done.Add(1)
		}()
	}
	go func() {
		ctx, cancel := context.WithTimeout(t.Context(), 40*time.Millisecond)
		defer cancel()
		close(released)
		<-ctx.Done()
		late <- 16 - done.Load()
	}()
	if n := <-late; n > 8 {
		t.Errorf("%d of 16 are late", n)
	}
}

// No goroutine has a scheduling point between its timer and its reading of the clock.
func TestMeasuredByThemselves(t *testing.T) {
	var late atomic.Int32
	var all sync.WaitGroup
	for range 24 {
		all.Go(func() {
			due := time.Now().Add(time.Second)
			<-time.After(time.Second)
			if time.Since(due) > 20*time.Millisecond {
				late.Add(1)
			}
		})
	}
	all.Wait()
	if late.Load() > 12 {
		t.Errorf("%d of 24 are late", late.Load())
	}
}

func TestCorrectGenerousWait(t *testing.T) { expectMost(t, 200*time.Millisecond, start(20), 20, 0) }

// Each round could have a suspension, but they share the time for delays.
func TestCorrectGenerousTotal(t *testing.T) {
	began := time.Now()
	for range 10 {
		var all sync.WaitGroup
		for range 5 {
			all.Go(func() { time.Sleep(time.Millisecond) })
		}
		all.Wait()
	}
	if took := time.Since(began); took > 200*time.Millisecond {
		t.Errorf("it took %v", took)
	}
}
