// Package drawn has tests that rely on what Go or Linux leave open. Those whose names begin with TestCorrect do not.
package drawn

import (
	"bytes"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestPoolKeepsItsItem(t *testing.T) {
	var pool sync.Pool
	pool.Put(1)
	if pool.Get() == nil {
		t.Error("the item is gone")
	}
}

func TestPoolKeepsItsItemInOwnBubble(t *testing.T) { synctest.Test(t, TestPoolKeepsItsItem) }

func TestPoolIsAStack(t *testing.T) {
	var pool sync.Pool
	pool.Put("old")
	pool.Put("new")
	item := pool.Get()
	if item == "old" {
		t.Error("got the old item")
	}
}

// The failure that needs only an order is rarer, but must be the one that is reported.
func TestPoolAndOrder(t *testing.T) {
	for range 20 {
		TestPoolKeepsItsItem(t)
	}
	var counter, lost atomic.Int32
	for range 3 {
		var done sync.WaitGroup
		before := counter.Load()
		for range 2 {
			done.Go(func() { counter.Store(counter.Load() + 1) })
		}
		done.Wait()
		lost.Add(before + 2 - counter.Load())
	}
	if lost.Load() == 3 {
		t.Error("all updates are lost")
	}
}

var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

func useBuffer() {
	b := buffers.Get().(*bytes.Buffer)
	b.Reset()
	b.WriteString("row")
	buffers.Put(b)
}

func TestCorrectPoolHandsOutEachItemOnce(t *testing.T) {
	var pool sync.Pool
	for i := range 10 {
		pool.Put(i)
	}
	seen := make(map[any]bool)
	for item := pool.Get(); item != nil; item = pool.Get() {
		if seen[item] {
			t.Fatal("twice:", item)
		}
		seen[item] = true
	}
}

func TestCorrectCountOfAllocations(t *testing.T) {
	if n := testing.AllocsPerRun(20, useBuffer); n != 0 {
		t.Error(n, "allocations")
	}
}

func TestCorrectPoolWithoutCollector(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	TestPoolKeepsItsItem(t)
}

type pooled struct{}

func (pooled) String() string {
	useBuffer()
	return "pooled"
}

func TestPoolAfterOutput(t *testing.T) {
	if testing.Verbose() {
		fmt.Println(pooled{})
	}
	TestPoolKeepsItsItem(t)
}
