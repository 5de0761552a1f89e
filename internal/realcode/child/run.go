//seedbed:allow this is what observers of a run share with it, and the run depends on none of it

package child

import (
	"slices"
	"sync"
	"sync/atomic"

	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/surroundings"
)

// A Run is the child processes of one run of a simulation.
type Run struct {
	surroundings.Processes

	reused  atomic.Bool
	waiting atomic.Pointer[process] // whose turn it is

	mu     sync.Mutex
	builds []guests.Build
	starts map[string]int

	// Natives has the names of the machines on which a native program was started.
	Natives map[string]bool

	// ObstacleInC is set when a program does in C code what no simulated machine can: its main package, and what that is.
	ObstacleInC struct{ Package, What string }
}

// Reused reports whether a life has had the process of an earlier one.
func (r *Run) Reused() bool { return r.reused.Load() }

// Builds returns the binaries that the run could start.
func (r *Run) Builds() []guests.Build {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.builds)
}

// Starts returns how often each Go program was started, by its name. Only those can be debugged.
func (r *Run) Starts() map[string]int { return r.starts }

func (r *Run) add(b guests.Build) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Contains(r.builds, b) {
		r.builds = append(r.builds, b)
	}
}
