package judge_test

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
)

// BenchmarkLongPlan runs and judges a plan of crashes. The short plan is the baseline: an entry should cost about as much
// in the long one.
func BenchmarkLongPlan(b *testing.B) {
	const span = 5 * time.Second
	s := runner.New("crashing", func(w *sim.World) runner.Setup {
		w.Serve("server", func(*sim.Process) {})
		return runner.Setup{Span: span}
	})
	for _, entries := range []int{1000, 100_000} {
		every := span / time.Duration(entries)
		plan := make(faults.Plan, entries)
		for i := range plan {
			plan[i] = faults.Entry{At: time.Duration(i) * every, For: every / 2, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
		}
		b.Run(fmt.Sprint(entries), func(b *testing.B) {
			for b.Loop() {
				r, err := s.Run(b.Context(), runner.Config{Plan: plan})
				if err != nil {
					b.Fatal(err)
				}
				matched := len(judge.FactsOf(r).Basis.Entries)
				if r.Verdict == checkers.Violated || matched != entries {
					b.Fatalf("%d entries have matched, with the violations %v", matched, r.Violations)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*entries), "ns/entry")
		})
	}
}
