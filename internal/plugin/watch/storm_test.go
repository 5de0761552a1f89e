//go:build long || slow

// This file imports sim, which go test must compile a second time for it. That takes seconds.

package watch_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/network"
	"seedbed.example/sim"
)

type update struct{ generation int }

// A relay does something at its start, and with each update.
type relay struct {
	env     sim.Env
	start   func(sim.Env)
	receive func(sim.Env, update)
}

func (r *relay) Start(env sim.Env)                   { r.env = env; r.start(env) }
func (r *relay) Receive(_ sim.NodeID, m sim.Message) { r.receive(r.env, m.(update)) }

func TestStorms(t *testing.T) {
	peer := func(env sim.Env) sim.NodeID { return env.ID()%2 + 1 }
	send := func(n int) func(sim.Env) {
		return func(env sim.Env) {
			for range n {
				env.Send(peer(env), update{})
			}
		}
	}
	answer := func(copies, generations int) func(sim.Env, update) {
		return func(env sim.Env, m update) {
			for i := 0; i < copies && m.generation < generations; i++ {
				env.Send(peer(env), update{m.generation + 1})
			}
		}
	}
	var beat func(env sim.Env)
	beat = func(env sim.Env) {
		send(3)(env)
		env.After(time.Millisecond, func() { beat(env) })
	}
	const many = 80
	broadcast := func(env sim.Env, m update) {
		for id := sim.NodeID(1); id <= many && m.generation == 0; id++ {
			env.Send(id, update{1})
		}
	}
	for name, test := range map[string]struct {
		nodes   int
		start   func(sim.Env)
		receive func(sim.Env, update)
		paused  bool
		want    string
	}{
		"two answers to each":     {2, send(1), answer(2, 11), false, "the message update multiplies: with seed 7, node sent it to node (2) 4,095 times"},
		"a batch":                 {2, send(10_000), answer(1, 1), false, ""},
		"an exchange without end": {2, send(300), answer(1, 100), false, ""},
		"a paused receiver":       {2, beat, answer(1, 1), true, ""},
		"all tell all":            {many, func(env sim.Env) { env.Send(env.ID(), update{}) }, broadcast, false, ""},
	} {
		w := sim.NewWorld(sim.Options{})
		w.Network().SetLatency(network.Constant(time.Millisecond))
		for range test.nodes {
			w.AddNode("node", func() sim.Node { return &relay{start: test.start, receive: test.receive} })
		}
		if test.paused {
			w.At(time.Millisecond, func() { w.Pause(2) })
		}
		w.RunFor(3 * time.Second)
		got := ""
		for _, storm := range watch.Storms((*engine.World)(w), 7) {
			got += storm.String()
		}
		if !strings.HasPrefix(got, test.want) || test.want == "" && got != "" || w.Counts().Messages < 4000 {
			t.Errorf("%s: %d messages, and %q; want %q", name, w.Counts().Messages, got, test.want)
		}
	}
}
