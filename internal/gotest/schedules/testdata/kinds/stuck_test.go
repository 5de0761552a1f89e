// Package kinds has a test for each way in which a search can end. Those named TestCorrect... have no bug.
package kinds

import (
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func together(functions ...func()) {
	var wg sync.WaitGroup
	for _, f := range functions {
		wg.Go(f)
	}
	wg.Wait()
}

func both(a, b sync.Locker) {
	a.Lock()
	b.Lock()
	b.Unlock()
	a.Unlock()
}

func inversion(a, b sync.Locker) { together(func() { both(a, b) }, func() { both(b, a) }) }

// heartbeat calls f at intervals until the test ends.
func heartbeat(t *testing.T, interval time.Duration, f func()) {
	done := t.Context().Done()
	go func() {
		for ticks := time.Tick(interval); ; f() {
			select {
			case <-ticks:
			case <-done:
				return
			}
		}
	}()
}

// early reports whether a new goroutine has run before its creator goes on, which it does only in some orders.
func early() bool {
	var ran atomic.Bool
	go ran.Store(true)
	return ran.Load()
}

var index, data sync.Mutex

func TestPackageMutexes(t *testing.T) { inversion(&index, &data) }

func TestPackageMutexesInOwnBubble(t *testing.T) {
	synctest.Test(t, func(*testing.T) { inversion(&index, &data) })
}

func TestCycleBesideFastTicker(t *testing.T) {
	heartbeat(t, time.Nanosecond, func() {})
	inversion(new(sync.Mutex), new(sync.Mutex))
}

func TestCycleBesideTickerInOwnBubble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		heartbeat(t, time.Second, func() {})
		inversion(new(sync.Mutex), new(sync.Mutex))
	})
}

func TestReadLockTwice(t *testing.T) {
	var mu sync.RWMutex
	together(func() { both(mu.RLocker(), mu.RLocker()) }, func() { both(&mu, new(sync.Mutex)) })
}

func TestForgetsToUnlock(t *testing.T) {
	var mu sync.Mutex
	together(func() {
		if mu.Lock(); !early() {
			mu.Unlock()
		}
	})
	mu.Lock()
}

// The heartbeat has the channel, so nothing proves that the test waits for ever.
func TestMissedSignalBesideTicker(t *testing.T) {
	ready := make(chan struct{}, 1)
	heartbeat(t, 10*time.Millisecond, func() { _ = cap(ready) })
	if !early() {
		ready <- struct{}{}
	}
	<-ready
}

func TestSpinsForEver(t *testing.T) {
	var done atomic.Bool
	for done.Store(!early()); !done.Load(); {
		runtime.Gosched()
	}
}

func TestCorrectBusyPair(t *testing.T) {
	items, stop := make(chan int), make(chan struct{})
	time.AfterFunc(2*time.Millisecond, func() { close(stop) })
	together(func() {
		defer close(items)
		for {
			select {
			case items <- 1:
			case <-stop:
				return
			}
		}
	}, func() {
		for range items {
		}
	})
}

func TestCorrectBusyPairInOwnBubble(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		items := make(chan int)
		var stop atomic.Bool
		together(func() {
			for !stop.Load() {
				items <- 1
			}
			close(items)
		}, func() {
			for range items {
			}
		}, func() { stop.Store(true) })
	})
}

// With some seeds it waits much longer than in others, beside a busy heartbeat.
func TestCorrectLongWait(t *testing.T) {
	heartbeat(t, 100*time.Microsecond, func() {})
	for start, long := time.Now(), rand.IntN(50) == 0; long && time.Since(start) < 20*time.Second; {
		time.Sleep(time.Second)
	}
}

func TestCorrectUnlockedByAnother(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	time.AfterFunc(time.Second, mu.Unlock)
	mu.Lock()
}

func TestCorrectFinalizer(t *testing.T) {
	done := make(chan struct{})
	runtime.SetFinalizer(new([100]int), func(*[100]int) { close(done) })
	runtime.GC()
	<-done
}

// Each goroutine has one select, and must not always take the same case.
func TestCorrectSelectTakesBoth(t *testing.T) {
	ready := make(chan int)
	close(ready)
	for first, second := false, false; !first || !second; {
		together(func() {
			select {
			case <-ready:
				first = true
			case <-ready:
				second = true
			}
		})
	}
}

func TestBesideOwnBubble(t *testing.T) {
	t.Run("bubble", func(t *testing.T) { synctest.Test(t, func(*testing.T) {}) })
	t.Run("plain", lostUpdate)
}

func TestOwnBubbleBesideGoroutine(t *testing.T) {
	together(func() {})
	synctest.Test(t, lostUpdate)
}
