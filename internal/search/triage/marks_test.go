package triage_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// punctual has a server that must not be disturbed at the point which it reaches after a second.
var punctual = runner.New("punctual", func(w *sim.World) runner.Setup {
	w.Serve("a", func(p *sim.Process) {
		p.Sleep(time.Second)
		p.Point("halfway")
		p.Sleep(time.Second)
		p.Always("it is on time", w.Now() == 2*time.Second)
	})
	return runner.Setup{Done: func() bool { return w.Now() >= 5*time.Second }}
})

func explanationWith(t *testing.T, plan faults.Plan) *explain.Explanation {
	t.Helper()
	r, err := punctual.Run(t.Context(), runner.Config{Plan: plan, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	return explain.Run(r, triage.Neighbors(t.Context(), punctual, r)...)
}

func TestFaultIsToldOnceWhereItHasItsEffect(t *testing.T) {
	const lasts = faults.Duration(2 * time.Second)
	a := []sim.NodeID{1}
	for _, then := range []string{"crash", "kill", "pause"} {
		timed := map[string]faults.Fault{"crash": faults.Crash{Nodes: a}, "kill": faults.Kill{Nodes: a}, "pause": faults.Pause{Node: 1}}
		for aim, entry := range map[string]faults.Entry{
			"": {At: time.Second, For: 2 * time.Second, Fault: timed[then]},
			`(when a reaches "halfway" for the 1st time)`: {
				Fault: faults.Point{Node: 1, Times: 1, Passes: "halfway", Then: then, Nodes: a, Lasts: lasts},
			},
			"(just before its 1st point)": {Fault: faults.Place{Node: 1, Times: 1, Operation: "point", Then: then, Lasts: lasts}},
		} {
			e := explanationWith(t, faults.Plan{{Fault: faults.DiskFull{Node: 1}}, entry})
			var marked []explain.Line
			for _, l := range e.Lines {
				if l.Mark != "" {
					marked = append(marked, l)
				}
			}
			text := e.Story()
			once := len(marked) == 1 && !strings.Contains(text, then+" a") && len(e.Conclusions()) == 0
			if !once || marked[0].At != time.Second || !strings.Contains(text, aim+" [needed fault F1]") {
				t.Errorf("%v:\n%s", entry, text)
			}
			if len(e.Contrasts) != 2 || strings.Count(text, "fill the disk of a") != 1 {
				t.Errorf("%v: the needless fault is missing in %v or\n%s", entry, e.Contrasts, text)
			}
		}
	}
}

func TestFaultsWithoutALineAreCounted(t *testing.T) {
	const needless = 30
	var plan faults.Plan
	for i := range time.Duration(needless) {
		plan = append(plan, faults.Entry{At: i * time.Millisecond, For: time.Millisecond, Fault: faults.DiskFull{Node: 1}})
	}
	e := explanationWith(t, append(plan, faults.Entry{At: time.Second, For: time.Second, Fault: faults.Pause{Node: 1}}))
	text := e.Story()
	if e.Omitted == 0 || strings.Count(text, "fill the disk")+e.Omitted != needless ||
		!strings.Contains(text, "a is paused") || !strings.HasPrefix(e.Needs.Heading, "The failure needs some of the faults") {
		t.Errorf("%d faults are counted as omitted in\n%s", e.Omitted, text)
	}
}
