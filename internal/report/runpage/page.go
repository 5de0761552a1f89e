package runpage

import (
	"context"
	"encoding/json"
	"io"

	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// A Page shows a recorded run, and switches between that and others which differ from it in one thing: the same run
// without its planted mistake, or else the neighbors that its steps are marked with.
type Page struct {
	Scenario  *runner.Scenario
	Run       *runner.Result
	Neighbors []explain.Neighbor
	Sections  []chart.Section // besides those of every run

	// Repaired records the run again, with its injected bug taken out after the step of an event, or from the start
	// for 0. It may be nil.
	Repaired func(ctx context.Context, after uint64) (*runner.Result, error)

	// Record makes the run of a neighbor again, with the trace that it lacks. It may be nil.
	Record func(context.Context, *runner.Result) (*runner.Result, error)
}

// Write writes the page.
func (p Page) Write(ctx context.Context, out io.Writer) error {
	bug := p.findBug(ctx)
	shown := newRun(p.Scenario, p.Run, findings{neighbors: p.Neighbors, bug: bug})
	shown.Sections = append(shown.Sections, p.Sections...)
	shown.Orders = orders(p.Run)
	runs := []*run{shown}
	if p.Run.Config.Mistake != "" {
		correct := p.repairedAfter(ctx, 0)
		if correct != nil {
			runs = append(runs, newRun(p.Scenario, correct, findings{instead: instead(p.Run, correct, bug)}))
		}
		return page.Viewer(shown.Title, runs).Write(out)
	}
	shown.Name = "The failure"
	for _, n := range p.Neighbors {
		if !n.IsCauseOf(p.Run) {
			continue
		}
		recorded := p.recorded(ctx, n.Result)
		if recorded != nil {
			other := newRun(p.Scenario, recorded, findings{})
			other.Name, other.Without = "Without "+n.Without, shown.lineAbout(n.Event)
			runs = append(runs, other)
		}
	}
	return page.Viewer(shown.Title, runs).Write(out)
}

// recorded returns a run with its trace, or nil.
func (p Page) recorded(ctx context.Context, r *runner.Result) *runner.Result {
	if r.World.Trace() != nil {
		return r
	}
	if p.Record == nil {
		return nil
	}
	again, err := p.Record(ctx, r)
	if err != nil {
		return nil
	}
	return again
}

// Data returns a recorded run as the script of a page reads it. It may repeat the run to find its injected bug.
func Data(ctx context.Context, p Page) ([]byte, error) {
	return json.Marshal(newRun(p.Scenario, p.Run, findings{neighbors: p.Neighbors, bug: p.findBug(ctx)}))
}

// CorrectedData is like [Data] for the run of a correct system. It also says what that does otherwise than a faulty one.
// Final has the operations of its history that the reader has not sent, since the test adds them at the end.
func CorrectedData(ctx context.Context, correct, faulty Page, final []history.Operation) ([]byte, error) {
	lines := instead(faulty.Run, correct.Run, faulty.findBug(ctx))
	nameFinalCheck(lines, correct.Run, final)
	return json.Marshal(newRun(correct.Scenario, correct.Run, findings{instead: lines}))
}
