//seedbed:allow the lock only lets the check of a test use several goroutines, after the run

// Package checklog lists the checkers, and notes which of them have read the history of a run, so that the run can be
// asked for their evidence.
package checklog

import (
	"sync"
	"time"
)

// A Check is a built-in check of the answers in the history of a run.
type Check struct {
	Name       string // such as "linearizability"
	Preloaded  bool   // objects may have values that no operation has written
	OnlyInputs bool   // it skips operations of the user's own types
	Seen       uint64 // how many calls and returns the history had when it was checked
}

// A Window is what an objective has measured: the operations that were called in a period.
type Window struct {
	Has  func(call time.Duration) bool
	Seen uint64 // as in a [Check]
}

// A Log has the checks that have read the history of a run. Any goroutine may add one.
type Log struct {
	mu      sync.Mutex
	Answers Check    // all checks of answers as one, since they need the same evidence; no Name if there is none
	Windows []Window // of the objectives that were checked last
}

// Add adds a check of answers.
func (all *Log) Add(c Check) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.Answers.Name == "" {
		all.Answers = c
	}
	all.Answers.Seen = max(all.Answers.Seen, c.Seen)
	all.Answers.OnlyInputs = all.Answers.OnlyInputs && c.OnlyInputs
}

// SetWindows replaces the windows.
func (all *Log) SetWindows(windows []Window) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.Windows = windows
}
