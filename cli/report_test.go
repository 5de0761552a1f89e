package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// A report says that no fault is needed only if that is true: the code of a scenario
// may inject faults that are not in the plan.
func TestReportOfViolationWithoutPlan(t *testing.T) {
	const healthy = "No fault is needed: it fails on a healthy network."
	for name, c := range map[string]struct {
		disturb func(w *sim.World)
		want    string
	}{
		"healthy": {func(*sim.World) {}, healthy},
		"crash": {func(w *sim.World) {
			faults.Inject(w, []sim.NodeID{1}, faults.Plan{{At: 100 * time.Millisecond, For: 100 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}})
		}, "at 100ms, for 100ms: server is down"},
		"lossy network": {func(w *sim.World) {
			w.Network().Impose(network.Condition{From: []int{2}, To: []int{1}, Cut: true})
		}, "the network loses 1 message"},
		"later": {func(w *sim.World) {
			faults.Inject(w, []sim.NodeID{1}, faults.Plan{{At: 2 * time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}})
		}, healthy},
	} {
		t.Run(name, func(t *testing.T) {
			scenario := &runner.Scenario{ID: "broken", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
				server := w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
				w.Go("client", func(p *sim.Process) {
					p.Send(server, "hello")
					p.Sleep(time.Second)
					p.Always("holds", false)
				})
				c.disturb(w)
				return runner.Setup{Span: 5 * time.Second, Faults: "calm"}
			}}
			var out bytes.Buffer
			if code := execute(context.Background(), []*runner.Scenario{scenario}, []string{"run", "broken"}, &out, &out); code != exitViolated {
				t.Fatalf("exit code %d:\n%s", code, &out)
			}
			if !strings.Contains(out.String(), c.want) || strings.Contains(out.String(), healthy) != (c.want == healthy) {
				t.Errorf("want %q in:\n%s", c.want, &out)
			}
		})
	}
}
