package sim_test

import (
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
)

// A starter is a node that consists of its start. It calls received for each message.
type starter struct {
	start    func(*starter, sim.Env)
	received func()
}

func (s *starter) Start(env sim.Env) { s.start(s, env) }

func (s *starter) Receive(sim.NodeID, sim.Message) {
	if s.received != nil {
		s.received()
	}
}

func every(env sim.Env, period time.Duration, f func()) {
	env.After(period, func() {
		every(env, period, f)
		f()
	})
}

func TestTimeoutsFollowFromTheTimers(t *testing.T) {
	const ms = time.Millisecond
	beat := func(env sim.Env) func() { return func() { env.Send(3-env.ID(), "beat") } }
	watchdog := func(s *starter, env sim.Env) {
		every(env, 20*ms, beat(env))
		timer := env.NewTimer(func() {})
		s.received = func() { timer.Reset(200 * ms) }
	}
	for name, c := range map[string]struct {
		start func(*starter, sim.Env)
		want  watch.Timeouts
	}{
		"no timer":                         {func(*starter, sim.Env) {}, watch.Timeouts{}},
		"a timer that heartbeats postpone": {watchdog, watch.Timeouts{Timer: 200 * ms, Least: 200 * ms, Most: 400 * ms}},
		"background jobs besides": {
			func(s *starter, env sim.Env) {
				watchdog(s, env)
				every(env, time.Second, func() {})
				every(env, time.Hour, func() {})
			},
			watch.Timeouts{Timer: 200 * ms, Least: 200 * ms, Most: 400 * ms},
		},
		"a job that waits until the server is idle": {
			func(s *starter, env sim.Env) {
				every(env, 50*ms, beat(env))
				job := env.NewTimer(func() {})
				s.received = func() { job.Reset(10 * time.Minute) }
			},
			watch.Timeouts{Timer: 50 * ms, Least: 150 * ms, Most: 1600 * ms},
		},
		"ticks": {
			func(_ *starter, env sim.Env) { every(env, 50*ms, beat(env)) },
			watch.Timeouts{Timer: 50 * ms, Least: 150 * ms, Most: 1600 * ms},
		},
		"ten ticks until the first election": {
			func(_ *starter, env sim.Env) {
				ticks := 0
				every(env, 100*ms, func() {
					ticks++
					if ticks >= 10 {
						beat(env)()
					}
				})
			},
			watch.Timeouts{Timer: time.Second, Least: 1500 * ms, Most: 2 * time.Second},
		},
	} {
		w := sim.NewWorld(sim.Options{})
		for _, name := range []string{"a", "b"} {
			w.AddNode(name, func() sim.Node { return &starter{start: c.start} })
		}
		w.Go("client", func(p *sim.Process) {
			for range 5000 { // its timers say nothing about the servers
				p.Sleep(ms)
			}
		})
		w.RunUntil(5 * time.Second)
		got := watch.TimeoutsOf((*engine.World)(w), 5*time.Second)
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
		w.Close()
	}
}
