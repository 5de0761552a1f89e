package explore

import (
	"context"
	"os/exec"

	"seedbed.example/scenarios"
)

// A Fleet is a group of programs, on any machines, that make the runs of hunts together.
type Fleet interface {
	// Run is like [Hunt.Run], and the programs of the fleet make the runs. If w is not nil, this program is one of them.
	// When ctx ends, the others go on: the same call continues to watch them.
	Run(ctx context.Context, h Hunt, w *Worker) (*Report, error)
	// Work makes runs of all hunts until ctx ends.
	Work(ctx context.Context, w Worker) error
	// Cancel ends a hunt for all. It forgets its results, but not its findings.
	Cancel(ctx context.Context, h Hunt) error
	// Findings returns what all hunts have found, one for each bug.
	Findings(ctx context.Context) ([]Finding, error)
	// Address returns how other programs can connect.
	Address() string
	Close()
}

// A Worker says how a program makes runs for a fleet.
type Worker struct {
	Scenarios []*scenarios.Scenario
	Workers   int                                                  // as in [Hunt]
	Process   func(ctx context.Context, scenario string) *exec.Cmd // as in [Hunt]
	Log       func(format string, arguments ...any)                // for what it does
}
