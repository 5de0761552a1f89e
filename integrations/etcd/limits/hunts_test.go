//go:build linux

package limits

import (
	"fmt"
	"slices"
	"syscall"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// BenchmarkHunts measures the CPU time that the world of TestLimits needs to find etcd#14685. An operation is one
// hunt. A failure counts only if the evidence shows that bug; the others are printed, and the hunt goes on.
//
//	go test -run '^$' -bench Hunts -benchtime 10x -timeout 0
func BenchmarkHunts(b *testing.B) {
	const limit = 90 * time.Second
	garbage.CollectRarely()
	var seen *Evidence
	s := runner.Unwrap(scenarios.New("limits", world(&seen)))
	hunt := func(from uint64) time.Duration {
		for seed, began := from, cpuTime(b); cpuTime(b)-began < limit; seed++ {
			r, err := executor.Run(b.Context(), s, runner.Config{Seed: seed})
			switch {
			case err != nil:
				b.Fatalf("seed %d: %v", seed, err)
			case r.Verdict == checkers.Holds:
			case r.Verdict == checkers.Unknown:
				fmt.Printf("seed %d is unknown: %s\n", seed, r.Reason)
			case !isDefragmentBug(r.Violations[0], seen):
				fmt.Printf("seed %d, not counted: %s\n", seed, prose.FirstLines(r.Violations[0].Message, 1))
			default:
				took := cpuTime(b) - began
				fmt.Printf("seed %d: #14685 after %d runs and %.1f CPU seconds\n", seed, seed-from+1, took.Seconds())
				return took
			}
		}
		fmt.Printf("from seed %d: #14685 was not found in %v\n", from, limit)
		return sim.MaxTime
	}
	var took []time.Duration
	for from := uint64(1_000_000); b.Loop(); from += 1_000_000 {
		took = append(took, hunt(from))
	}
	slices.Sort(took)
	if low, high := took[(b.N-1)/2], took[b.N/2]; high < sim.MaxTime {
		b.ReportMetric((low+high).Seconds()/2, "median-cpu-s/#14685")
	}
}

func cpuTime(b *testing.B) time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		b.Fatal(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
