package shrinker_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/sim"
)

type rumor struct{}

// A gossiper sends each message on to the two other servers.
type gossiper struct {
	env   sim.Env
	start func(*gossiper)
}

func (g *gossiper) Start(env sim.Env) {
	g.env = env
	g.start(g)
}

func (g *gossiper) Receive(sim.NodeID, sim.Message) { g.spread() }

func (g *gossiper) spread() {
	g.env.Send(g.env.ID()%3+1, rumor{})
	g.env.Send((g.env.ID()+1)%3+1, rumor{})
}

func (g *gossiper) retry() { g.env.After(0, g.retry) }

func (g *gossiper) fork() {
	g.env.After(time.Millisecond, g.fork)
	g.env.After(time.Millisecond, g.fork)
}

func (g *gossiper) flood() {
	for {
		g.spread()
	}
}

func (g *gossiper) fill() {
	f, err := g.env.Disk().Create("log")
	for block := make([]byte, 4096); err == nil; {
		_, err = f.Write(block)
	}
}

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
