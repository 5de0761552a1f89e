//seedbed:allow this is what observers of a run share with it, and the run depends on none of it

package child

import (
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// A Run is the child processes of one run of a simulation.
type Run struct {
	Options

	reused  atomic.Bool
	waiting atomic.Pointer[process] // whose turn it is

	mu     sync.Mutex
	builds []Build
	starts map[string]int

	// Natives has the names of the machines on which a native program was started.
	Natives map[string]bool

	// ObstacleInC is set when a program does in C code what no simulated machine can: its main package, and what that is.
	ObstacleInC struct{ Package, What string }
}

// Options say which processes a [Run] uses.
type Options struct {
	// New gives each life a new process.
	New bool
	// Debug is the name of a program, and DebugStart the start of it, from 1, that runs under a debugger.
	Debug      string
	DebugStart int
	// WithoutC has the main packages that are built without cgo if they can be, each with the reason.
	WithoutC map[string]string
}

// A Build identifies the binary of a program.
type Build struct {
	Package string `json:"package"`           // its import path, or the name of a native program's file
	Version string `json:"version,omitempty"` // of its module, unless that was built from a directory
	Flags   string `json:"flags,omitempty"`   // of the go command
	Go      string `json:"go"`                // the version of the compiler; "" for a native program
	Modules string `json:"modules,omitempty"` // the other modules in it, each as path@version
	Sources string `json:"sources"`           // a hash of its files that are in no released module, or of a native program's file
	Cgo     bool   `json:"cgo,omitempty"`     // it has C code of its own

	// A native program has these files too. Each is its name, "@" and a hash.
	Interpreter string `json:"interpreter,omitempty"`
	Libraries   string `json:"libraries,omitempty"`
}

// NativeFiles returns all files of a native program in that form.
func (b Build) NativeFiles() []string {
	if b.Go != "" {
		return nil
	}
	return append([]string{b.Package + "@" + b.Sources}, strings.Fields(b.Interpreter+" "+b.Libraries)...)
}

// Reused reports whether a life has had the process of an earlier one.
func (r *Run) Reused() bool { return r.reused.Load() }

// Builds returns the binaries that the run could start.
func (r *Run) Builds() []Build {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.builds)
}

// Starts returns how often each Go program was started, by its name. Only those can be debugged.
func (r *Run) Starts() map[string]int { return r.starts }

func (r *Run) add(b Build) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Contains(r.builds, b) {
		r.builds = append(r.builds, b)
	}
}
