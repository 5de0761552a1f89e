package executor

import (
	"iter"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
)

// numbered returns a scenario that calls f with the number of each run, and the configurations of n runs.
func numbered(n int, f func(number int, w *sim.World)) (*runner.Scenario, iter.Seq[runner.Config]) {
	s := &runner.Scenario{
		ID:         "numbered",
		Parameters: []runner.Parameter{runner.Int("number", "", 0, 0, n)},
		Build: func(w *sim.World, values runner.Values, _ string) runner.Setup {
			f(values.Int("number"), w)
			return runner.Setup{Faults: "calm"}
		},
	}
	var configs []runner.Config
	for i := range n {
		configs = append(configs, runspec.WithParameter(runner.Config{Seed: uint64(i)}, "number", strconv.Itoa(i)))
	}
	return s, slices.Values(configs)
}

func seedsOf(outcomes iter.Seq[*Outcome]) (seeds []uint64) {
	for o := range outcomes {
		seeds = append(seeds, o.Config.Seed)
	}
	return seeds
}

func TestOutcomesComeInOrderAlthoughTheFirstRunIsTheSlowest(t *testing.T) {
	lastBegan := make(chan struct{})
	s, configs := numbered(4, func(number int, _ *sim.World) {
		switch number {
		case 0:
			<-lastBegan //seedbed:allow it only orders the runs
		case 3:
			close(lastBegan) //seedbed:allow it only orders the runs
		}
	})
	pool := Executor{Scenario: s, Workers: 2}.Start(t.Context())
	defer pool.Close()
	if got := seedsOf(pool.Run(configs, nil)); !slices.Equal(got, []uint64{0, 1, 2, 3}) {
		t.Errorf("the order is %v", got)
	}
}

func TestNoRunBeginsBehindTheLastOutcome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var made atomic.Int32
		s, configs := numbered(10, func(number int, _ *sim.World) {
			made.Add(1) //seedbed:allow it only counts the runs
			if number == 0 {
				synctest.Wait() // until the other worker has nothing left to do
			}
		})
		pool := Executor{Scenario: s, Workers: 2}.Start(t.Context())
		last := func(o *Outcome) bool { return o.Config.Seed == 2 }
		for o := range pool.Run(configs, last) {
			if last(o) {
				break
			}
		}
		pool.Close()
		if made.Load() != 3 {
			t.Errorf("%d runs were made, want 3", made.Load())
		}
	})
}

func TestSequenceGetsNoOutcomeOfAnEarlierOne(t *testing.T) {
	s, configs := numbered(5, func(int, *sim.World) {})
	pool := Executor{Scenario: s, Workers: 4}.Start(t.Context())
	defer pool.Close()
	for range 20 {
		for range pool.Run(configs, nil) {
			break
		}
		if got := seedsOf(pool.Run(configs, nil)); !slices.Equal(got, []uint64{0, 1, 2, 3, 4}) {
			t.Fatalf("got the seeds %v", got)
		}
	}
}
