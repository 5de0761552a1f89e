package simtest

import (
	"fmt"
	"sync"
	"testing"

	"seedbed.example/internal/realcode/machine"
)

// A searchLog writes to the log of a test while runs are in progress. Logging takes the test's lock, for which a machine
// must never wait: see withoutLock. So a line is held back until the run that has the machines is over.
type searchLog struct {
	t       testing.TB
	mutex   sync.Mutex
	pending []func()
}

func (l *searchLog) logf(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	l.add(func() { l.t.Logf("%s", line) })
}

func (l *searchLog) announce(text string) { l.add(func() { announce(l.t, text) }) }

func (l *searchLog) add(write func()) {
	l.mutex.Lock()
	l.pending = append(l.pending, write)
	l.mutex.Unlock()
	machine.BetweenRuns(l.flush)
}

// flush writes the lines that are held back. Call it when the search has ended, so that none outlives the test.
func (l *searchLog) flush() {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	for _, write := range l.pending {
		write()
	}
	l.pending = nil
}
