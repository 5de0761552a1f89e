package simtest

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Since the file was saved, its label has been renamed, and the test has got another draw before it and another node.
func TestFileGetsTheWorldThatHasItsNodes(t *testing.T) {
	draw := func(rt *rapid.T) World {
		rapid.IntRange(1, 9).Draw(rt, "first value")
		servers := rapid.IntRange(2, 5).Draw(rt, "cluster size")
		return func(w *sim.World) scenarios.Setup {
			w.Serve("learner", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
			for i := range servers {
				w.Serve(fmt.Sprint("server ", i+1), func(p *sim.Process) { p.Sleep(sim.MaxTime) })
			}
			return scenarios.Setup{}
		}
	}
	repro := &store.Repro{
		Draws: []store.Draw{{Label: "servers", Value: "3"}}, Nodes: []string{"server 1", "server 2", "server 3"},
	}
	repro.Plan = faults.Plan{}

	best, ok := newProperty(t, nil).bestFit(drawer{t, draw}, repro)
	isThree := func(d store.Draw) bool { return d.Label == "cluster size" && d.Value == "3" }
	if !ok || !slices.ContainsFunc(best.draws, isThree) {
		t.Errorf("it is run with %s", describeDraws(best.draws))
	}
}
