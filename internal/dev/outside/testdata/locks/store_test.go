package store

import (
	"sync"
	"testing"
)

func TestStore(t *testing.T) {
	var s Store
	var wg sync.WaitGroup
	wg.Go(func() { s.Put("a") })
	wg.Go(func() { s.Compact() })
	wg.Wait()
}
