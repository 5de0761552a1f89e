package machine

import (
	"slices"
	"sync"

	"seedbed.example/internal/base/sorted"
)

// kept are the variables that the test has changed between the starts of two worlds.
var kept struct {
	sync.Mutex
	names map[string]bool
}

func noteKept(variable string) {
	kept.Lock()
	defer kept.Unlock()
	if kept.names == nil {
		kept.names = make(map[string]bool)
	}
	kept.names[variable] = true
}

// TakeChanged returns the package variables, except those of the standard library, with which the programs of a world
// have started differently than those of the world before, since it was last called.
func TakeChanged() []string {
	kept.Lock()
	defer kept.Unlock()
	names := slices.DeleteFunc(sorted.Keys(kept.names), isStandard)
	kept.names = nil
	return names
}
