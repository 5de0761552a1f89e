// Package costs measures operations in a bubble.
package costs

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// TestCosts prints the nanoseconds of each operation. The clock of a bubble stands still, so each
// benchmark measures a whole bubble from outside.
func TestCosts(t *testing.T) {
	for _, cost := range costs {
		result := testing.Benchmark(func(b *testing.B) {
			synctest.Test(t, func(*testing.T) { cost.repeat(b.N) })
		})
		fmt.Printf("%s: %.1f\n", cost.name, float64(result.T)/float64(result.N))
	}
}

var costs = []struct {
	name   string
	repeat func(n int) // does the operation n times
}{
	{"send a value to another goroutine and get one back", roundTrip},
	{"`time.Sleep`", sleep},
	{"`time.Sleep`, 100 goroutines", sleepTogether},
	{"`runtime.Gosched`, 2 goroutines", yield},
	{"start a goroutine and wait for its end", start},
	{"lock and unlock a `sync.Mutex`", lock},
	{"add to an `atomic.Int64`", add},
	{"load an `atomic.Int64`", load},
	{"`select` with 3 ready cases", choose},
	{"insert into a `map[string]int`", func(n int) { insert(n, names) }},
	{"next key of a `map[string]int`", func(n int) { iterate(n, names) }},
	{"insert into a `map[*node]int`", func(n int) { insert(n, nodes) }},
	{"next key of a `map[*node]int`", func(n int) { iterate(n, nodes) }},
	{"`fmt.Sprintf`", format},
	{"get from a `sync.Pool` and put back", pool},
}

func roundTrip(n int) {
	there, back := make(chan int), make(chan int)
	go func() {
		for v := range there {
			back <- v
		}
	}()
	for i := range n {
		there <- i
		<-back
	}
	close(there)
}

func sleep(n int) {
	for range n {
		time.Sleep(time.Millisecond)
	}
}

func sleepTogether(n int) {
	var done sync.WaitGroup
	for i := range 100 {
		done.Go(func() {
			for range n / 100 {
				time.Sleep(time.Duration(1+i) * time.Millisecond)
			}
		})
	}
	done.Wait()
}

func yield(n int) {
	var done sync.WaitGroup
	for range 2 {
		done.Go(func() {
			for range n / 2 {
				runtime.Gosched()
			}
		})
	}
	done.Wait()
}

func start(n int) {
	var done sync.WaitGroup
	for range n {
		done.Go(func() {})
		done.Wait()
	}
}

func lock(n int) {
	var mu sync.Mutex
	held := 0
	for range n {
		mu.Lock()
		held++
		mu.Unlock()
	}
}

func add(n int) {
	var value atomic.Int64
	for range n {
		value.Add(1)
	}
}

func load(n int) {
	var value atomic.Int64
	for range n {
		value.Load()
	}
}

func choose(n int) {
	a, b, c := make(chan int), make(chan int), make(chan int)
	close(a)
	close(b)
	close(c)
	for range n {
		select {
		case <-a:
		case <-b:
		case <-c:
		}
	}
}

const keys = 1000 // of each map

type node [7]int

var names, nodes = makeKeys()

func makeKeys() (names []string, nodes []*node) {
	for i := range keys {
		names = append(names, fmt.Sprint("key ", i))
		nodes = append(nodes, new(node))
	}
	return names, nodes
}

func insert[K comparable](n int, all []K) {
	var m map[K]int
	for i := range n {
		if i%keys == 0 {
			m = make(map[K]int)
		}
		m[all[i%keys]] = i
	}
}

func iterate[K comparable](n int, all []K) {
	m := make(map[K]int)
	for i, key := range all {
		m[key] = i
	}
	for range n / keys {
		for range m {
		}
	}
}

func format(n int) {
	for i := range n {
		_ = fmt.Sprintf("node %d: %s", i, "ready")
	}
}

func pool(n int) {
	p := sync.Pool{New: func() any { return new([64]byte) }}
	for range n {
		p.Put(p.Get())
	}
}
