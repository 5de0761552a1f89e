package raft

import (
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// BenchmarkRaft measures a cluster of three servers that applies 200 entries, while one of them
// crashes and starts again. The budget is 80 ms.
func BenchmarkRaft(b *testing.B) {
	runCluster(b) // the first run of a process also finds out which package variables programs change
	for b.Loop() {
		runCluster(b)
	}
}

func runCluster(b *testing.B) {
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1)})
	for _, name := range servers {
		w.Machine(name, func() { serve(name, settings{repair: true}) })
	}
	applied := 0
	w.Go("client", func(p *sim.Process) {
		for applied < 200 {
			if _, err := connect(p, "").Do(history.Input{F: history.Write, Key: "x", Value: "1"}); err != nil {
				p.Sleep(100 * time.Millisecond)
				continue
			}
			if applied++; applied == 100 {
				w.Crash(1)
				w.Restart(1)
			}
		}
	})
	if !w.RunWhile(func() bool { return applied < 200 }, time.Minute) {
		b.Fatalf("%d entries were applied: %v", applied, w.Violations())
	}
	b.ReportMetric(w.Now().Seconds(), "simulated-s/op")
	w.Close()
}
