package explore

import (
	"context"
	"errors"
	"os/exec"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
)

// A Fleet is a group of programs, on any machines, that make the runs of hunts together.
type Fleet interface {
	// Run is like [Hunt.Run], and the programs of the fleet make the runs. If w is not nil, this program is one of them.
	// When ctx ends, the others go on: the same call continues to watch them. Once a call has had all results, the next
	// one begins a new hunt. An error comes with a report if failures have been found.
	Run(ctx context.Context, h Hunt, w *Worker) (*Report, error)
	// Work makes runs of all hunts until ctx ends, or the server is lost.
	Work(ctx context.Context, w Worker) error
	// Cancel ends a hunt for all. It forgets its results, but not its findings.
	Cancel(ctx context.Context, h Hunt) error
	// Findings returns what all hunts have found, one for each bug.
	Findings(ctx context.Context) ([]store.Finding, error)
	// Address returns how other programs can connect.
	Address() string
	Close()
}

// A Worker says how a program makes runs for a fleet.
type Worker struct {
	Scenarios []*runner.Scenario
	Workers   int                                                  // as in [Hunt]
	Process   func(ctx context.Context, scenario string) *exec.Cmd // as in [Hunt]
	Log       func(format string, arguments ...any)                // for what it does
}

// ConnectFleet connects to a fleet. Package seedbed.example/fleet sets it, so that other programs don't need its modules.
var ConnectFleet = func(ctx context.Context, address string) (Fleet, error) {
	return nil, ErrNoFleet
}

// HasFleet reports whether [ConnectFleet] has been set.
var HasFleet bool

// ErrNoFleet is what [ConnectFleet] returns unless it has been set.
var ErrNoFleet = errors.New(`this program has no NATS client: it does not import "seedbed.example/fleet"`)
