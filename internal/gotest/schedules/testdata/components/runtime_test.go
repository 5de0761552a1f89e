package components

import (
	"runtime"
	"sync"
	"testing"
)

func TestPool(t *testing.T) {
	observe(t, "`sync.Pool`", func(add func(...any)) {
		var done sync.WaitGroup
		var pool sync.Pool
		for i := range 10 {
			done.Go(func() {
				for j := range 20 {
					number, ok := pool.Get().(*int)
					if !ok {
						number = new(int)
					}
					add(i, *number)
					*number = 100*i + j
					runtime.Gosched()
					pool.Put(number)
				}
			})
		}
		done.Wait()
	})
}

func TestGarbageCollection(t *testing.T) {
	observe(t, "goroutines that allocate much, and garbage collections", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 8 {
			done.Go(func() {
				var kept [100][]byte
				for j := range 1000 {
					kept[j%len(kept)] = make([]byte, 1+j*i)
					if j%100 == 0 {
						add(i, j)
						runtime.Gosched()
					}
				}
				runtime.GC()
				add(i)
			})
		}
		done.Wait()
	})
}

// The runtime stops a goroutine after 10 ms to let others run.
func TestPreemption(t *testing.T) {
	observe(t, "goroutines that compute for longer than the runtime lets them", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 3 {
			done.Go(func() {
				x := uint32(i + 1)
				for j := range 10_000_000 {
					x ^= x << 13
					x ^= x >> 17
					x ^= x << 5
					if j%2_000_000 == 0 {
						add(i, x)
					}
				}
			})
		}
		done.Wait()
	})
}
