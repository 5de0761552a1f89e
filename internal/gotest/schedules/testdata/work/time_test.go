package work

import (
	"crypto/sha256"
	"encoding/gob"
	"fmt"
	"io"
	"sync"
	"testing"
	"time"
)

func TestCorrectSavesItsLog(t *testing.T) {
	var mu sync.Mutex
	var log []int
	for start := time.Now(); time.Since(start) < 5*time.Millisecond; {
		mu.Lock()
		log = append(log, len(log))
		gob.NewEncoder(io.Discard).Encode(log)
		mu.Unlock()
	}
	if len(log) > 3000 {
		t.Errorf("no computer saves a growing log %d times in 5 ms", len(log))
	}
}

func TestHashesForAWhile(t *testing.T) {
	var mu sync.Mutex
	block := make([]byte, 1<<16)
	for start := time.Now(); time.Since(start) < 100*time.Millisecond; {
		mu.Lock()
		sha256.Sum256(block)
		mu.Unlock()
	}
}

// Late in a long run, a snapshot is applied by a goroutine of its own, and the next entry may overtake it.
func TestLateSnapshot(t *testing.T) {
	var mu sync.Mutex
	var snapshots sync.WaitGroup
	applied := 0
	for entry := range 1000 {
		for range 10 {
			mu.Lock()
			applied = entry
			mu.Unlock()
		}
		if entry == 0 {
			snapshots.Go(func() {}) // from here on, the test has scheduling points
		}
		if entry == 800 {
			snapshots.Go(func() {
				mu.Lock()
				defer mu.Unlock()
				if applied > entry {
					t.Error("applied out of order")
				}
			})
		}
		time.Sleep(20 * time.Millisecond)
	}
	snapshots.Wait()
}

// The test works while the timers of its sleepers become due, so they fire late. It prints the order in which they woke.
func TestSleepersBesideWork(t *testing.T) {
	const sleepers, rounds = 4, 10
	woken := make(chan int, sleepers*rounds)
	start := time.Now()
	for sleeper := range sleepers {
		go func() {
			for round := range time.Duration(rounds) {
				time.Sleep(time.Until(start.Add((round + 1) * time.Millisecond)))
				woken <- sleeper
			}
		}()
	}
	var mu sync.Mutex
	for time.Since(start) < rounds*time.Millisecond {
		mu.Lock()
		gob.NewEncoder(io.Discard).Encode("state")
		mu.Unlock()
	}
	var order string
	for range cap(woken) {
		order += fmt.Sprint(<-woken)
	}
	fmt.Println("order", order)
}

func TestHashesAndThenHurries(t *testing.T) {
	block := make([]byte, 1<<18)
	for start := time.Now(); time.Since(start) < 100*time.Millisecond; {
		sha256.Sum256(block)
	}
	var mu sync.Mutex
	start := time.Now()
	for range 100_000 {
		mu.Lock()
		mu.Unlock()
	}
	if time.Since(start) > time.Second {
		t.Error("locks are slow")
	}
}
