package page

import (
	"context"
	"encoding/json"
	"io"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
)

// A Page shows a recorded run, and switches between that and others which differ from it in one thing: the same run
// without its planted mistake, or else its neighbors that pass.
type Page struct {
	Scenario  *scenarios.Scenario
	Run       *scenarios.Result
	Neighbors []explain.Neighbor
	Sections  []chart.Section // besides those of every run

	// Repaired records the run again, with its injected bug taken out after the step of an event, or from the start
	// for 0. It may be nil.
	Repaired func(ctx context.Context, after uint64) (*scenarios.Result, error)
}

// mostNeighbors is how many of them a page has. Each is as large as the run.
const mostNeighbors = 3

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
		return Viewer(shown.Title, runs).Write(out)
	}
	shown.Name = "The failure"
	for _, n := range p.Neighbors {
		if n.Passes() && n.Result.World.Trace() != nil && len(runs) <= mostNeighbors {
			other := newRun(p.Scenario, n.Result, findings{})
			other.Name = "Without " + n.Without
			runs = append(runs, other)
		}
	}
	return Viewer(shown.Title, runs).Write(out)
}

// instead returns what a correct run does otherwise, if it holds where the other one fails.
func instead(failing, correct *scenarios.Result, bug []explain.Line) []explain.Line {
	if failing.Verdict != checkers.Violated || correct.Verdict != checkers.Holds {
		return nil
	}
	return explain.Instead(failing, correct, bug)
}

// Viewer returns the document that shows one run, or compares it with others. Runs is a list of what [Data] returns.
func Viewer(title string, runs any) Document {
	return Document{Title: title, Body: `<div id="viewer"></div>`, Main: "main.js", Data: runs}
}

// Data returns a recorded run as the script of a page reads it. It may repeat the run to find its injected bug.
func Data(ctx context.Context, p Page) ([]byte, error) {
	return json.Marshal(newRun(p.Scenario, p.Run, findings{bug: p.findBug(ctx)}))
}

// CorrectedData is like [Data] for the run of a correct system. It also says what that does otherwise than a faulty one.
func CorrectedData(ctx context.Context, correct, faulty Page) ([]byte, error) {
	bug := faulty.findBug(ctx)
	return json.Marshal(newRun(correct.Scenario, correct.Run, findings{instead: instead(faulty.Run, correct.Run, bug)}))
}
