package counter

import (
	"bytes"
	"encoding/gob"
	"log"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var watchers atomic.Int32

func TestWithWatcher(t *testing.T) {
	stopping := make(chan struct{})
	watchers.Add(1)
	go func() {
		defer watchers.Add(-1)
		close(stopping)
	}()
	<-stopping
}

func TestWithoutWatcher(t *testing.T) {
	if watchers.Load() != 0 {
		t.Fatal("a watcher is running")
	}
}

// Its message has the virtual time that its work has taken.
func TestLoggedVotes(t *testing.T) {
	start := time.Now()
	var mu sync.Mutex
	var voters sync.WaitGroup
	votes := 0
	for range 2 {
		voters.Go(func() {
			log.Print("voting")
			mu.Lock()
			seen := votes
			mu.Unlock()
			mu.Lock()
			votes = seen + 1
			mu.Unlock()
		})
	}
	voters.Wait()
	for range 100 {
		entries := []struct{ Command any }{{1}, {"two"}}
		var saved bytes.Buffer
		mu.Lock()
		gob.NewEncoder(&saved).Encode(entries)
		gob.NewDecoder(&saved).Decode(&entries)
		mu.Unlock()
	}
	if votes != 2 {
		t.Fatal("a vote is lost after", time.Since(start))
	}
}
