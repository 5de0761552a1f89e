package enginetest

import (
	"iter"
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Some benchmarks have a floor beside them: the cost of the same job in a bare loop.
// Budgets limit the ratio of the two, which does not depend on the machine.

// ping is a message.
type ping struct{}

// echo sends back whatever it receives.
type echo struct{ env sim.Env }

func (e *echo) Start(env sim.Env)                      { e.env = env }
func (e *echo) Receive(from sim.NodeID, m sim.Message) { e.env.Send(from, m) }

// BenchmarkDeliver measures sending and delivering one message on a network with
// latency.
func BenchmarkDeliver(b *testing.B) {
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), EventLimit: 1 << 62})
	w.Network().SetLatency(network.Uniform(time.Millisecond, 5*time.Millisecond))
	a := w.AddNode("a", func() sim.Node { return &echo{} })
	c := w.AddNode("b", func() sim.Node { return &echo{} })
	w.RunFor(0)
	for range 50 {
		w.Node(a).(*echo).env.Send(c, &ping{})
	}
	events := 0
	w.RunWhile(func() bool { events++; return events < 10_000 }, sim.MaxTime)
	b.ReportAllocs()
	b.ResetTimer()
	events = 0
	w.RunWhile(func() bool { events++; return events <= b.N }, sim.MaxTime)
}

// BenchmarkProcessSwitch measures one Sleep of a process, which switches between
// coroutines twice.
func BenchmarkProcessSwitch(b *testing.B) {
	w := sim.NewWorld(sim.Options{EventLimit: 1 << 62})
	w.Go("sleeper", func(p *sim.Process) {
		for {
			p.Sleep(time.Millisecond)
		}
	})
	w.RunFor(time.Second)
	b.ReportAllocs()
	b.ResetTimer()
	w.RunFor(time.Duration(b.N) * time.Millisecond)
}

// BenchmarkProcessSwitchFloor measures one value of iter.Pull.
func BenchmarkProcessSwitchFloor(b *testing.B) {
	next, stop := iter.Pull(func(yield func(struct{}) bool) {
		for yield(struct{}{}) {
		}
	})
	defer stop()
	b.ReportAllocs()
	for b.Loop() {
		next()
	}
}

// BenchmarkTimerReset measures resetting a running timer to a later time, as each
// heartbeat does with the election timeout.
func BenchmarkTimerReset(b *testing.B) {
	w := sim.NewWorld(sim.Options{})
	id := w.AddNode("a", func() sim.Node { return &echo{} })
	w.RunFor(0)
	timer := w.Node(id).(*echo).env.NewTimer(func() {})
	b.ReportAllocs()
	for b.Loop() {
		timer.Reset(150 * time.Millisecond)
	}
}

// BenchmarkAssertions measures assertions that hold.
func BenchmarkAssertions(b *testing.B) {
	w := sim.NewWorld(sim.Options{})
	id := w.AddNode("a", func() sim.Node { return &echo{} })
	w.RunFor(0)
	env := w.Node(id).(*echo).env
	w.Eventually("a leader", true)
	b.Run("always", func(b *testing.B) {
		for b.Loop() {
			env.Always("holds", true)
		}
	})
	b.Run("eventually", func(b *testing.B) {
		for b.Loop() {
			w.Eventually("a leader", true)
		}
	})
	b.Run("sometimes", func(b *testing.B) {
		for b.Loop() {
			w.Sometimes("a snapshot", true)
		}
	})
}
