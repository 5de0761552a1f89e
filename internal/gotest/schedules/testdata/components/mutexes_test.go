package components

import (
	"runtime"
	"sync"
	"testing"
)

func TestMutex(t *testing.T) {
	observe(t, "`sync.Mutex`, several goroutines wait", func(add func(...any)) {
		var mu sync.Mutex
		var done sync.WaitGroup
		for i := range 10 {
			done.Go(func() {
				for range 20 {
					mu.Lock()
					add(i)
					runtime.Gosched()
					mu.Unlock()
				}
			})
		}
		done.Wait()
	})
}

func TestRWMutex(t *testing.T) {
	observe(t, "`sync.RWMutex`, readers and writers wait", func(add func(...any)) {
		var mu sync.RWMutex
		var done sync.WaitGroup
		value := 0
		for i := range 4 {
			done.Go(func() {
				for range 20 {
					mu.Lock()
					value++
					add("write", i, value)
					runtime.Gosched()
					mu.Unlock()
				}
			})
		}
		for i := range 8 {
			done.Go(func() {
				for range 20 {
					mu.RLock()
					add("read", i, value)
					runtime.Gosched()
					mu.RUnlock()
				}
			})
		}
		done.Wait()
	})
}
