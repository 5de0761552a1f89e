package components

import (
	"fmt"
	"sync"
	"testing"
)

// iterate fills maps of several sizes, deletes some keys, and adds the values in the order in which range has them.
func iterate[K comparable](add func(...any), key func(i int) K) {
	for _, size := range []int{5, 100, 2000} {
		m := make(map[K]int)
		for i := range size {
			m[key(i)] = i
		}
		for k, i := range m {
			if i%3 == 0 {
				delete(m, k)
			}
		}
		for range 3 {
			for _, i := range m {
				add(i)
			}
		}
	}
}

func TestMapsWithoutPointers(t *testing.T) {
	observe(t, "maps with int and string keys", func(add func(...any)) {
		iterate(add, func(i int) int { return i })
		iterate(add, func(i int) string { return fmt.Sprint("key ", i) })
	})
}

func TestMapsWithPointers(t *testing.T) {
	type pair struct {
		name string
		at   *int
	}
	observe(t, "maps with pointers in their keys", func(add func(...any)) {
		iterate(add, func(int) *int { return new(int) })
		iterate(add, func(int) chan int { return make(chan int) })
		iterate(add, func(i int) pair { return pair{fmt.Sprint(i % 10), new(int)} })
		iterate(add, func(i int) any { return &pair{name: fmt.Sprint(i)} })
		iterate(add, func(int) [2]*int { return [2]*int{new(int), new(int)} })
	})
}

func TestSyncMap(t *testing.T) {
	observe(t, "`sync.Map`", func(add func(...any)) {
		var m sync.Map
		var done sync.WaitGroup
		for i := range 10 {
			done.Go(func() {
				for j := range 100 {
					m.Store(new(int), 100*i+j)
					m.Store(fmt.Sprint(i, j), 100*i+j)
				}
			})
		}
		done.Wait()
		m.Range(func(_, value any) bool {
			add(value)
			return true
		})
	})
}
