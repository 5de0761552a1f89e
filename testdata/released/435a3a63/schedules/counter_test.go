package counter

import (
	"sync"
	"testing"
)

func TestCounter(t *testing.T) {
	var mu sync.Mutex
	var done sync.WaitGroup
	value := 0
	for range 2 {
		done.Go(func() {
			mu.Lock()
			old := value
			mu.Unlock()
			mu.Lock()
			value = old + 1
			mu.Unlock()
		})
	}
	done.Wait()
	if value != 2 {
		t.Errorf("got %d, want 2", value)
	}
}
