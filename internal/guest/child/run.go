//seedbed:allow this is what observers of a run share with it, and the run depends on none of it

package child

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// A Run is the child processes of one run of a simulation.
type Run struct {
	Options

	reused  atomic.Bool
	inner   atomic.Pointer[Run]
	waiting atomic.Pointer[process] // whose turn it is

	mu     sync.Mutex
	builds []Build
	starts map[string]int

	names, texts []string // see Describe
}

// Options say which processes a [Run] uses.
type Options struct {
	// New gives each life a new process.
	New bool
	// Unconfirmed says that a failure need not be repeated in new processes, because it will not be reported.
	Unconfirmed bool
	// Debug is the name of a program, and DebugStart the start of it, from 1, that runs under a debugger.
	Debug      string
	DebugStart int
}

// A Build identifies the binary of a program.
type Build struct {
	Package string `json:"package"`           // its import path
	Version string `json:"version,omitempty"` // of its module, unless that was built from a directory
	Flags   string `json:"flags,omitempty"`   // of the go command
	Go      string `json:"go"`                // the version of the compiler
	Modules string `json:"modules,omitempty"` // the other modules in it, each as path@version
	Sources string `json:"sources"`           // a hash of its files that are in no released module
}

type runKey struct{}

// With returns a context for a world, and the run that it has. If the given context has a run too, that one stands for
// the new one in [Run.Interrupt] and [Run.Builds].
func With(ctx context.Context, o Options) (context.Context, *Run) {
	r := &Run{Options: o}
	if outer, ok := ctx.Value(runKey{}).(*Run); ok {
		outer.inner.Store(r)
	}
	return context.WithValue(ctx, runKey{}, r), r
}

// Of returns the run of a context. If there is none, it returns a new one.
func Of(ctx context.Context) *Run {
	if r, ok := ctx.Value(runKey{}).(*Run); ok {
		return r
	}
	return new(Run)
}

// Reused reports whether a life has had the process of an earlier one.
func (r *Run) Reused() bool { return r.reused.Load() }

// Builds returns the binaries that the run could start.
func (r *Run) Builds() []Build {
	if inner := r.inner.Load(); inner != nil {
		return inner.Builds()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.builds)
}

// Starts returns how often each program was started, by its name.
func (r *Run) Starts() map[string]int { return r.starts }

// Describe notes what a program is built from.
func (r *Run) Describe(name, text string) {
	if i := slices.Index(r.texts, text); i >= 0 {
		r.names[i] += ", " + name
	} else {
		r.names, r.texts = append(r.names, name), append(r.texts, text)
	}
}

// Descriptions returns these notes, with one for all programs that have the same.
func (r *Run) Descriptions() (all []string) {
	for i, text := range r.texts {
		all = append(all, r.names[i]+": "+text)
	}
	return all
}

func (r *Run) add(b Build) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Contains(r.builds, b) {
		r.builds = append(r.builds, b)
	}
}
