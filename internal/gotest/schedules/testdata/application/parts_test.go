//go:build linux

package application

import (
	"net"
	"os/exec"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

var currency atomic.Value

func TestParallelEuro(t *testing.T) {
	t.Parallel()
	currency.Store("EUR")
	if currency.Load() != "EUR" {
		t.Error("wrong currency")
	}
}

func TestCorrectParallelBystander(t *testing.T) {
	t.Parallel()
	var wg sync.WaitGroup
	wg.Go(func() { currency.Load() })
	wg.Wait()
}

func TestCorrectParallelYen(t *testing.T) {
	t.Parallel()
	currency.Store("JPY")
}

func runProgram(t *testing.T) { must(t, exec.Command("true").Run()) }

func TestSuite(t *testing.T) {
	t.Run("hook#1", runProgram)
	t.Run("group", func(t *testing.T) {
		t.Run("program", func(t *testing.T) {
			t.Parallel()
			runProgram(t)
		})
		t.Run("innocent", func(t *testing.T) { t.Parallel() })
	})
	t.Run("database", func(t *testing.T) {
		_, err := net.Dial("tcp", "127.0.0.1:5432") // the search runs it only on the simulated network
		must(t, err)
	})
	t.Run("orders", loseUpdate)
}

func TestOnlyPrograms(t *testing.T) {
	t.Run("a", runProgram)
	t.Run("b", runProgram)
}

func TestNeedsItsSubtest(t *testing.T) {
	ran := false
	t.Run("other", func(*testing.T) {})
	t.Run("program", func(t *testing.T) {
		runProgram(t)
		ran = true
	})
	if !ran {
		t.Error("the program has not run")
	}
}

// Three goroutines can wait for each other, but only late in their loops.
func TestLateDeadlock(t *testing.T) {
	var locks [3]sync.Mutex
	var work atomic.Int64
	var wg sync.WaitGroup
	for i := range locks {
		wg.Go(func() {
			for round := range 300 {
				work.Add(1)
				locks[i].Lock()
				if round > 200 {
					locks[(i+1)%3].Lock()
					locks[(i+1)%3].Unlock()
				}
				locks[i].Unlock()
			}
		})
	}
	wg.Wait()
}

func TestBodyBesideProgram(t *testing.T) {
	t.Run("program", runProgram)
	loseUpdate(t)
}

func TestCorrectParallelWithBubble(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(*testing.T) {})
}

var (
	loading atomic.Bool
	loaded  atomic.Bool
)

// Each run of it synchronizes at the same lines, but only the first one of a process can fail.
func TestFirstUseOnly(t *testing.T) {
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() {
			first := loading.CompareAndSwap(false, true)
			loaded.CompareAndSwap(false, first)
			if !loaded.Load() {
				t.Error("it is not loaded yet")
			}
		})
	}
	wg.Wait()
}
