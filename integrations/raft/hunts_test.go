//go:build linux

package raft

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// BenchmarkHunts measures how much CPU time the world of TestLimits needs to find three known bugs. An operation is one
// hunt, which goes on after failures until it has found all three or has used its time. A failure counts only if the
// evidence shows that bug.
//
//	go test -run '^$' -bench Hunts -benchtime 10x -timeout 0
func BenchmarkHunts(b *testing.B) {
	const limit = 90 * time.Second
	garbage.CollectRarely()
	var seen *evidence
	s := runner.Unwrap(scenarios.New("limits", func(w *sim.World) scenarios.Setup {
		seen = &evidence{world: w}
		return limitsWorld(w, seen)
	}))
	bugs, others := []string{heartbeatRace, staleLog, stuckPipeline}, regexp.MustCompile(known)
	took, failures := make(map[string][]time.Duration), make(map[string]int)
	runs := 0
	for hunt := uint64(1); b.Loop(); hunt++ {
		began, found := cpuTime(b), make(map[string]time.Duration)
		for seed := hunt * 1_000_000; len(found) < len(bugs) && cpuTime(b)-began < limit; seed++ {
			r, err := executor.Run(b.Context(), s, runner.Config{Seed: seed})
			if err != nil {
				b.Fatalf("seed %d: %v", seed, err)
			}
			if runs++; r.Verdict == checkers.Holds || judge.Known(others, r.Violations) {
				continue
			}
			bug, message := "", r.Reason
			if r.Verdict == checkers.Violated {
				bug, message = seen.cause(r.Violations[0]), r.Violations[0].Message
			}
			if failures[bug]++; bug == "" {
				fmt.Printf("hunt %d, seed %d, another cause: %s\n", hunt, seed, prose.FirstLines(message, 1))
			} else if found[bug] == 0 {
				found[bug] = cpuTime(b) - began
				fmt.Printf("hunt %d, seed %d: #%s after %.1f CPU seconds\n", hunt, seed, bug, found[bug].Seconds())
			}
		}
		for _, bug := range bugs {
			if found[bug] == 0 {
				fmt.Printf("hunt %d: #%s was not found in %v\n", hunt, bug, limit)
				found[bug] = sim.MaxTime
			}
			took[bug] = append(took[bug], found[bug])
		}
	}
	for _, bug := range bugs {
		slices.Sort(took[bug])
		low, high := took[bug][(b.N-1)/2], took[bug][b.N/2]
		fmt.Printf("#%s: %d failures in %d runs\n", bug, failures[bug], runs)
		if high < sim.MaxTime {
			b.ReportMetric((low+high).Seconds()/2, "median-cpu-s/#"+bug)
		}
	}
}

// BenchmarkCallSites measures what the fault preempt adds to the CPU time of a run by counting call sites. The fault
// begins at the end, so both runs of a seed are the same. An operation is 40 seeds.
func BenchmarkCallSites(b *testing.B) {
	const seeds = 40
	late := faults.Entry{At: 5*time.Second - 1, Fault: faults.Preempt{Nodes: []sim.NodeID{1, 2, 3}, By: 1e6}}
	for _, kind := range []string{"machines", "programs"} {
		b.Run(kind, func(b *testing.B) {
			s := runner.Unwrap(scenarios.New("raft", cluster{repair: true, programs: kind == "programs"}.world))
			measure := func(from, to uint64, plan faults.Plan) time.Duration {
				before, release := cpuTime(b), child.Keep()
				for seed := from; seed < to; seed++ {
					if _, err := s.Run(b.Context(), runner.Config{Seed: seed, Plan: plan}); err != nil {
						b.Fatal(err)
					}
				}
				release() // the time of a child counts when it has ended
				return cpuTime(b) - before
			}
			measure(0, 10, faults.Plan{late}) // builds the binary, and finds the package variables that machines change
			var without, with time.Duration
			for b.Loop() {
				for from := uint64(0); from < seeds; from += 5 { // in turns, since other work changes the CPU's speed
					without += measure(from, from+5, faults.Plan{})
					with += measure(from, from+5, faults.Plan{late})
				}
			}
			b.ReportMetric(without.Seconds()*1000/seeds/float64(b.N), "cpu-ms/run")
			b.ReportMetric(float64(with)/float64(without), "ratio")
		})
	}
}
