package replayer_test

import (
	"strings"
	"sync/atomic"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/pipeline/replayer"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestFixReplacesTheSearch(t *testing.T) {
	repro := savedTicket(t)
	var runs atomic.Int64
	replayWith := func(fix *store.Fix, judge func(p *sim.Process, ticket uint64)) *replayer.Replay {
		runs.Store(0)
		s := ticketing("ticket", func(p *sim.Process, ticket uint64) {
			runs.Add(1) //seedbed:allow the run does not read it
			judge(p, ticket)
		})
		replay, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: s, Fix: fix})
		if err != nil {
			t.Fatal(err)
		}
		return replay
	}
	correct := func(p *sim.Process, _ uint64) { p.Always("good luck", true) }
	fix := replayWith(nil, correct).NewFix(repro)
	if fix == nil || runs.Load() < 200 {
		t.Fatalf("%d runs have given the fix %+v", runs.Load(), fix)
	}

	same := replayWith(fix, correct)
	if !same.Fixed() || runs.Load() != 1 || same.NewFix(repro) != nil {
		t.Errorf("the same code: %d runs: %s", runs.Load(), same.Conclusion())
	}

	changed := replayWith(fix, func(p *sim.Process, _ uint64) {
		for range 5000 {
			p.Sleep(1)
		}
	})
	if !changed.Fixed() || changed.Nearby > 20 || !strings.HasPrefix(changed.Conclusion(), "probably fixed: ") {
		t.Errorf("changed code: %d runs: %s", runs.Load(), changed.Conclusion())
	}

	back := replayWith(fix, func(p *sim.Process, ticket uint64) { p.Always("good luck", ticket != 1) })
	if back.Result.Verdict != checkers.Violated {
		t.Errorf("the bug has returned: %s", back.Conclusion())
	}

	moved := replayWith(fix, func(p *sim.Process, ticket uint64) {
		p.Sleep(1)
		p.Always("good luck", ticket < 900)
	})
	if moved.Renewal == "" {
		t.Errorf("the bug has returned in other runs: %s", moved.Conclusion())
	}

	repro.Seed++
	replayWith(fix, correct)
	if runs.Load() < 200 {
		t.Errorf("the fix of a file that was edited has left %d runs", runs.Load())
	}
}

// BenchmarkFixedFailures replays the stored failures of all published flaws with their fixes, as each go test does once the
// search for them has been made. The baseline is one bare run for each. Use -cpu 1 for CPU time.
func BenchmarkFixedFailures(b *testing.B) {
	type fixed struct {
		repro    *store.Repro
		scenario *scenarios.Scenario
		hash     sim.Hash
	}
	runBare := func(b *testing.B, f fixed) *scenarios.Result {
		r, err := f.scenario.Run(b.Context(), f.repro.Config())
		if err != nil {
			b.Fatal(err)
		}
		return r
	}
	var all []fixed
	for _, flaw := range flaws.All {
		repro, err := store.OpenRepro("../../../examples/flaws/testdata/" + flaw.Name + store.ReproSuffix)
		if err != nil {
			b.Fatal(err)
		}
		f := fixed{repro: repro, scenario: scenarios.New(repro.Scenario, flaw.Fixed)}
		f.hash = runBare(b, f).Hash
		all = append(all, f)
	}

	b.Run("floor", func(b *testing.B) {
		for b.Loop() {
			for _, f := range all {
				runBare(b, f)
			}
		}
	})
	for change, name := range []string{"same code", "changed code"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				for _, f := range all {
					fix := &store.Fix{Of: f.repro.Checksum(), Runs: []sim.Hash{f.hash + sim.Hash(change)}, Stale: true, Conclusion: "fixed"}
					replay, err := replayer.Renew(b.Context(), f.repro, replayer.Options{Scenario: f.scenario, Fix: fix})
					if err != nil || !replay.Fixed() {
						b.Fatalf("%s: %v, %+v", f.repro.Scenario, err, replay)
					}
				}
			}
		})
	}
}
