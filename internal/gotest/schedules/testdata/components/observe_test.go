// Package components has a test for each part of a program whose result may differ from run to run.
// Each test prints its name and a hash of what it observed, in order.
package components

import (
	"fmt"
	"hash/fnv"
	"sync"
	"testing"
	"testing/synctest"
)

// observe runs f in a bubble. The goroutines of f call add with what they observe.
func observe(t *testing.T, name string, f func(add func(...any))) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		hash := fnv.New64a()
		f(func(values ...any) {
			mu.Lock()
			defer mu.Unlock()
			fmt.Fprintln(hash, values...)
		})
		fmt.Printf("%s: %016x\n", name, hash.Sum64())
	})
}
