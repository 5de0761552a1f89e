//go:build long || slow

package shrinker_test

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Each system runs away only when its first server restarts.
func TestRunawayIsShrunkAndRecordedCheaply(t *testing.T) {
	for want, runAway := range map[string]func(*gossiper){
		"messages multiply":   (*gossiper).spread,
		"n0: timer retry":     (*gossiper).retry,
		"n0: timer fork":      (*gossiper).fork,
		"keeps sending rumor": (*gossiper).flood,
		"a write counts":      (*gossiper).fill,
	} {
		var mutex sync.Mutex
		var worlds []*sim.World
		s := runner.New("runaway", func(w *sim.World) runner.Setup {
			mutex.Lock()         //seedbed:allow it only collects the worlds
			defer mutex.Unlock() //seedbed:allow it only collects the worlds
			worlds = append(worlds, w)
			for i := range 3 {
				w.AddNode(fmt.Sprint("n", i), func() sim.Node {
					return &gossiper{start: func(g *gossiper) {
						if i == 0 && w.Now() > 0 {
							runAway(g)
						}
					}}
				})
			}
			return runner.Setup{}
		})
		plan := faults.Plan{
			{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2}}},
			{At: 2 * time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
		}
		given, err := s.Run(t.Context(), runner.Config{Plan: plan})
		if err != nil || given.Verdict != checkers.Violated || !strings.Contains(given.Violations[0].Message, want) {
			t.Fatalf("%s: got %v, %v", want, given.Violations, err)
		}

		worlds = nil
		shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1}.From(t.Context(), given)
		if err != nil || len(shrunk.Result.Plan) != 1 || !strings.Contains(shrunk.Result.Violations[0].Message, want) {
			t.Fatalf("%s: shrunk to %+v, %v: want one fault, and the same violation", want, shrunk, err)
		}
		long := 0
		for _, w := range worlds {
			if w.Counts().Events+w.Counts().Messages > 150_000 {
				long++
			}
		}
		if long > 1 {
			t.Errorf("%s: %d of %d runs of the shrink have reached the real limit, want only the last", want, long, len(worlds))
		}

		config := shrunk.Result.Config
		config.Record = true
		recorded, err := s.Run(t.Context(), config)
		if err != nil || recorded.Hash != shrunk.Result.Hash || recorded.Violations[0].Message != shrunk.Result.Violations[0].Message {
			t.Fatalf("%s: the recorded run is another one: %v, %v", want, recorded.Violations, err)
		}
		if events := recorded.World.Trace().Events; len(events) > 5000 || events[len(events)-1].At < shrunk.Result.Plan[0].At {
			t.Errorf("%s: the trace has %d events until %v, want a few thousand with the fault", want, len(events), events[len(events)-1].At)
		}
	}
}

func TestShrinkDoesNotDependOnWorkers(t *testing.T) {
	config := firstFailure(t, "raft.quorumOffByOne", 100)
	one, three := shrunkByOneWorker(t), shrunk(t, shrinker.Shrink{Scenario: bundled.Raft(), Workers: 3}, config)
	if diff := cmp.Diff(store.NewRepro(one.Result), store.NewRepro(three.Result)); diff != "" {
		t.Errorf("(-one worker +three):\n%s", diff)
	}
}

func TestShrinkAbandonsRunsThatDoNotEnd(t *testing.T) {
	var spinning atomic.Bool
	spinning.Store(true)
	defer spinning.Store(false)
	spinner := &runner.Scenario{
		ID: "spinner",
		Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
			w.Go("client", func(p *sim.Process) {
				rolled := p.Rand("dice").Shrinkable().N(6)
				for rolled == 0 && spinning.Load() { //seedbed:allow the test ends the loop
				}
				p.Never("a roll above 0", rolled > 0)
			})
			return runner.Setup{Span: time.Second}
		},
	}
	seed := uint64(0)
	for choice.NewStream(choice.Seed(seed), "rand", "client dice").N(6) < 2 {
		seed++
	}
	s := shrunk(t, shrinker.Shrink{Scenario: spinner, StuckAfter: 300 * time.Millisecond}, runner.Config{Seed: seed})
	if o := s.Result.Config.Overrides; !s.Minimal || len(o) != 1 || o[0].Value != 1 {
		t.Errorf("minimal: %v, %v", s.Minimal, o)
	}
}
