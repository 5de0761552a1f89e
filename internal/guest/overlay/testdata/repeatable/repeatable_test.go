// Package repeatable is the test with which a platform is checked. Each test prints a hash of all that it observes.
package repeatable

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func observe() {
	var mu sync.Mutex
	var counter atomic.Int64
	var running sync.WaitGroup
	seen := fnv.New64a()
	note := func(values ...any) {
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(seen, values...)
	}
	left, right := make(chan int, 2), make(chan int, 2)
	for worker := range 8 {
		running.Go(func() {
			pointers := make(map[*int]int)
			for round := range 40 {
				pointers[new(int)] = round
				select {
				case left <- worker:
				case right <- worker:
				case other := <-left:
					note("left", other)
				case other := <-right:
					note("right", other)
				}
				time.Sleep(time.Duration(rand.IntN(3)) * time.Millisecond)
				note(worker, counter.Add(1), time.Now().UnixNano(), len(make([]byte, 1<<16+round)))
				runtime.Gosched()
			}
			for _, round := range pointers {
				note(round)
			}
		})
	}
	running.Wait()
	fmt.Printf("observed %x\n", seen.Sum64())
}

func TestOwnBubble(t *testing.T) { synctest.Test(t, func(*testing.T) { observe() }) }

func TestProcess(*testing.T) { observe() }
