package explain_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// stalledWith returns a run of three servers that never finishes, and has a fault from 1s on that should last for an hour.
func stalledWith(t *testing.T, fault faults.Fault, seed uint64, setup runner.Setup) *runner.Result {
	t.Helper()
	setup.Span, setup.Bound, setup.Done = 2*time.Second, time.Second, func() bool { return false }
	s := runner.New("stalled", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			addMember(w, name, member{})
		}
		return setup
	})
	r, err := s.Run(t.Context(), runner.Config{Seed: seed, Record: true, Plan: faults.Plan{{At: time.Second, For: time.Hour, Fault: fault}}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestFaultIsToldAsEndingOnlyIfItEnds(t *testing.T) {
	for _, fault := range []faults.Fault{
		faults.Isolate{Node: 1}, faults.OneWay{From: []sim.NodeID{1}, To: []sim.NodeID{2}}, faults.Pause{Node: 1}, faults.Crash{Nodes: []sim.NodeID{1}},
	} {
		seen := make(map[bool]bool)
		for seed := range uint64(20) {
			r := stalledWith(t, fault, seed, runner.Setup{Groups: func() [][]sim.NodeID { return [][]sim.NodeID{{1, 2, 3}} }})
			report := explain.Run(r)
			story := report.Headline + report.Story() + explain.Named(r, r.Plan)
			core := r.Violations[0].Message
			lasts := !strings.Contains(core, "for a, ")
			switch fault.(type) {
			case faults.OneWay:
				lasts = !strings.Contains(core, "for a, b")
			case faults.Isolate:
				lasts = !strings.Contains(core, "for a, b, c")
				if strings.Contains(core, "for a, c") {
					expectParts(t, story, "(after 2s only on the links of b), from here on")
				}
			}
			seen[lasts] = true
			episodes := explain.Episodes(r)
			if len(episodes) != 1 || (episodes[0].Ended == 0) != lasts {
				t.Fatalf("%v: %s\nhas the episodes %+v", fault, core, episodes)
			}
			if lasts != strings.Contains(story, "never end") {
				t.Fatalf("%v: %s\n%s", fault, core, story)
			}
			if lasts && strings.Contains(story, "until fault injection stops") {
				t.Fatalf("%v: %s\n%s", fault, core, story)
			}
		}
		if len(seen) != 2 {
			t.Errorf("%v lasts in all runs or in none: %v", fault, seen)
		}
	}
}
