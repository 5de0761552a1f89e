package drawn

import (
	"fmt"
	"maps"
	"math/rand"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
)

// A comment "// for TEST" marks each line that the report on that test must name.

func numbers(n int) map[int]bool {
	m := make(map[int]bool)
	for i := range n {
		m[i] = true
	}
	return m
}

func sum(m map[int]bool) (total int) {
	for key := range m {
		total += key
	}
	return total
}

func wantSorted(t *testing.T, keys []int) {
	if !slices.IsSorted(keys) {
		t.Errorf("got %v", keys)
	}
}

func TestRange(t *testing.T) {
	m := numbers(3)
	keys := make([]int, 0, sum(m))
	for key := range m { // for TestRange
		keys = append(keys, key)
	}
	wantSorted(t, keys)
}

func TestKeys(t *testing.T) {
	m := numbers(3)
	wantSorted(t, slices.Sorted(maps.Keys(m)))
	wantSorted(t, slices.Collect(maps.Keys(m))) // for TestKeys
}

func TestReflection(t *testing.T) {
	var keys []int
	for it := reflect.ValueOf(numbers(3)).MapRange(); it.Next(); { // for TestReflection
		keys = append(keys, int(it.Key().Int()))
	}
	wantSorted(t, keys)
}

func TestSyncMap(t *testing.T) {
	var m sync.Map
	m.Store(1, true)
	m.Store(2, true)
	var keys []int
	m.Range(func(key, _ any) bool { // for TestSyncMap
		keys = append(keys, key.(int))
		return true
	})
	wantSorted(t, keys)
}

var registry sync.Map

func init() {
	registry.Store(1, true)
	registry.Store(2, true)
}

func TestSyncMapOfInit(t *testing.T) {
	var keys []int
	for key := range registry.Range { // for TestSyncMapOfInit
		keys = append(keys, key.(int))
	}
	wantSorted(t, keys)
}

// No other beginning of the iteration changes the cyclic order of three keys.
func TestLargeMap(t *testing.T) {
	keys := slices.Collect(maps.Keys(numbers(500))) // for TestLargeMap
	keys = slices.DeleteFunc(keys, func(key int) bool { return key > 2 })
	wantSorted(t, slices.Concat(keys, keys)[slices.Index(keys, 0):][:3])
}

type set map[int]bool

func (s set) String() (text string) {
	for key := range s { // for TestStringInGoroutine
		text += fmt.Sprint(key)
	}
	return text
}

func TestStringInGoroutine(t *testing.T) {
	text := make(chan string)
	go func() { text <- fmt.Sprint(set(numbers(3))) }()
	if got := <-text; got != "012" {
		t.Error("got", got)
	}
}

func TestNeedsTwoOrders(t *testing.T) {
	a := slices.Collect(maps.Keys(numbers(3))) // for TestNeedsTwoOrders
	_ = sum(numbers(3))
	b := slices.Collect(maps.Keys(numbers(3))) // for TestNeedsTwoOrders
	if a[0] == 1 && b[0] == 2 {
		t.Error("both are out of order")
	}
}

// With the first seed both are in a wrong order, so that a change of one does not help.
func TestEitherOrderSuffices(t *testing.T) {
	wantSorted(t, slices.Collect(maps.Keys(numbers(5)))) // for TestEitherOrderSuffices
	wantSorted(t, slices.Collect(maps.Keys(numbers(8)))) // for TestEitherOrderSuffices
}

func TestNumberBesideMap(t *testing.T) {
	if rand.Intn(5) == sum(numbers(3)) {
		t.Error("unlucky")
	}
}

func TestOrderBesideMap(t *testing.T) {
	var counter atomic.Int32
	var done sync.WaitGroup
	for range numbers(2) {
		done.Go(func() { counter.Store(counter.Load() + 1) })
	}
	done.Wait()
	if counter.Load() != 2 {
		t.Error("an update is lost")
	}
}
