package work

import (
	"crypto/sha256"
	"encoding/gob"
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
