package page

import (
	"context"
	"encoding/json"
	"io"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// A Page shows a recorded run, and switches between that and others which differ from it in one thing: the same run
// without its planted mistake, or else its neighbors that pass.
type Page struct {
	Scenario  *scenarios.Scenario
	Run       *scenarios.Result
	Neighbors []explain.Neighbor
	Sections  []chart.Section // besides those of every run
}

// mostNeighbors is how many of them a page has. Each is as large as the run.
const mostNeighbors = 3

// Write writes the page.
func (p Page) Write(ctx context.Context, out io.Writer) error {
	shown := newRun(p.Scenario, p.Run, p.Neighbors...)
	shown.Sections = append(shown.Sections, p.Sections...)
	shown.Orders = orders(p.Run)
	runs := []*run{shown}
	if p.Run.Config.Mistake != "" {
		return Viewer(shown.Title, append(runs, p.withoutMistake(ctx)...)).Write(out)
	}
	shown.Name = "The failure"
	for _, n := range p.Neighbors {
		if n.Passes() && len(runs) <= mostNeighbors {
			other := newRun(p.Scenario, n.Result)
			other.Name = "Without " + n.Without
			runs = append(runs, other)
		}
	}
	return Viewer(shown.Title, runs).Write(out)
}

// withoutMistake returns the same run of the correct code. There is none if only the mistake allows its parameters.
func (p Page) withoutMistake(ctx context.Context) []*run {
	correct := p.Run.Config
	correct.Mistake, correct.Plan, correct.Record = "", append(faults.Plan{}, p.Run.Plan...), true
	around := surroundings.Run{Script: friend.Of(p.Run.World).Surroundings().Script}
	other, err := friend.Of(p.Scenario).RunIn(ctx, correct, around)
	if err != nil {
		return nil
	}
	return []*run{newRun(p.Scenario, other)}
}

// Viewer returns the document that shows one run, or compares it with others. Runs is a list of what [Data] returns.
func Viewer(title string, runs any) Document {
	return Document{Title: title, Body: `<div id="viewer"></div>`, Main: "main.js", Data: runs}
}

// Data returns a recorded run as the script of a page reads it.
func Data(s *scenarios.Scenario, r *scenarios.Result) ([]byte, error) {
	return json.Marshal(newRun(s, r))
}
