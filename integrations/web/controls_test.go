package web

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/dev/plainpostgres"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// BenchmarkControls measures the CPU time of a hunt of 100 seeds that holds, with that of its child processes. The
// baseline makes the same runs as a part of a fleet's hunt, which has no negative control.
func BenchmarkControls(b *testing.B) {
	garbage.CollectRarely() // as a test does
	s := pushgateway()
	s.calls.Survives = "kill" // a crash can empty its file
	worlds := 0
	scenario := runner.Unwrap(scenarios.New(s.host, func(w *sim.World) scenarios.Setup {
		worlds++
		return s.world(w)
	}))
	simulate(b, s, 0, func() {}) // which builds the program

	type cost struct {
		cpu  time.Duration
		runs int
	}
	measure := func(hunt explore.Hunt, total *cost) {
		worlds = 0
		before := plainpostgres.CPUTime()
		report, err := hunt.Run(b.Context())
		if err != nil || report.Verdict() != checkers.Holds {
			b.Fatalf("got %+v, %v; want a hunt that holds", report, err)
		}
		total.cpu += plainpostgres.CPUTime() - before
		total.runs += worlds
	}
	hunt := explore.Hunt{Scenario: scenario, Seeds: 100, Workers: 1}
	var with, without cost
	for b.Loop() {
		measure(hunt, &with)
		measure(hunt.AsPart(), &without)
	}
	if with.runs <= without.runs {
		b.Fatalf("%d runs with the control and %d without: want more with it", with.runs, without.runs)
	}
	b.ReportMetric(with.cpu.Seconds()*1000/float64(b.N), "cpu-ms/op")
	b.ReportMetric(without.cpu.Seconds()*1000/float64(b.N), "baseline-cpu-ms/op")
	b.ReportMetric(float64(with.runs-without.runs)/float64(b.N), "added-runs/op")
	b.ReportMetric(float64(with.cpu)/float64(without.cpu), "ratio")
}
