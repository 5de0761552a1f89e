package page

import (
	"context"
	"encoding/json"
	"io"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/internal/report/chart"
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// Write writes the page of a recorded run. If the run has a planted mistake, the page compares it with the same run without the mistake.
func Write(ctx context.Context, out io.Writer, scenario *scenarios.Scenario, r *scenarios.Result,
	sections ...chart.Section) error {
	runs := []*run{newRun(scenario, r)}
	runs[0].Sections = append(runs[0].Sections, sections...)
	if r.Config.Mistake != "" {
		correct := r.Config
		correct.Mistake, correct.Plan, correct.Record = "", append(faults.Plan{}, r.Plan...), true
		around := surroundings.Run{Script: friend.Of(r.World).Surroundings().Script}
		other, err := friend.Of(scenario).RunIn(ctx, correct, around)
		if err == nil { // there is no such run if only the mistake allows its parameters
			runs = append(runs, newRun(scenario, other))
		}
	}
	runs[0].Orders = orders(r)
	return Viewer(runs[0].Title, runs).Write(out)
}

// Viewer returns the document that shows one run or compares two. Runs is a list of what [Data] returns.
func Viewer(title string, runs any) Document {
	return Document{Title: title, Body: `<div id="viewer"></div>`, Main: "main.js", Data: runs}
}

// Data returns a recorded run as the script of a page reads it.
func Data(s *scenarios.Scenario, r *scenarios.Result) ([]byte, error) {
	return json.Marshal(newRun(s, r))
}
