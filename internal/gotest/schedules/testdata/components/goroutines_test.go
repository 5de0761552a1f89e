package components

import (
	"runtime"
	"sync"
	"testing"
)

func TestGosched(t *testing.T) {
	observe(t, "goroutines that call `runtime.Gosched`", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 20 {
			done.Go(func() {
				for range 20 {
					add(i)
					runtime.Gosched()
				}
			})
		}
		done.Wait()
	})
}

func TestWaitGroup(t *testing.T) {
	observe(t, "`sync.WaitGroup`, several goroutines wait", func(add func(...any)) {
		var start, done sync.WaitGroup
		start.Add(1)
		for i := range 40 {
			done.Go(func() {
				start.Wait()
				add(i)
			})
		}
		start.Done()
		done.Wait()
	})
}

func TestCond(t *testing.T) {
	observe(t, "`sync.Cond`, broadcasts", func(add func(...any)) {
		var mu sync.Mutex
		var done sync.WaitGroup
		round, changed := 0, sync.NewCond(&mu)
		for i := range 20 {
			done.Go(func() {
				mu.Lock()
				defer mu.Unlock()
				for round < 10 {
					changed.Wait()
					add(i, round)
				}
			})
		}
		for range 10 {
			runtime.Gosched()
			mu.Lock()
			round++
			mu.Unlock()
			changed.Broadcast()
		}
		done.Wait()
	})
}
