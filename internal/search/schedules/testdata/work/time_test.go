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
