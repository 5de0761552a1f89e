package raft37

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A thread does jobs of a server in their order. It can fall behind, while the server handles ticks and messages.
type thread struct {
	server  *server
	longest time.Duration // of its delays
	oneIn   uint64        // how rare they are, which differs between servers and between their starts
	draw    *choice.Stream
	timer   sim.Timer
	jobs    []func()
}

func (s *server) newThread(name string, longest time.Duration) *thread {
	t := &thread{server: s, longest: longest, draw: s.env.Rand("delay of " + name)}
	t.oneIn = []uint64{16, 4, 2, 1}[s.env.Rand("speed of "+name).N(4)]
	t.timer = s.env.NewTimer(t.run)
	return t
}

func (t *thread) add(job func()) {
	if t.jobs = append(t.jobs, job); len(t.jobs) == 1 {
		t.schedule()
	}
}

func (t *thread) slow() bool { return t.longest > 0 && !t.server.calm }

func (t *thread) schedule() {
	var delay time.Duration
	if t.slow() && t.draw.N(t.oneIn) == t.oneIn-1 {
		delay = t.draw.Between(0, t.longest)
	}
	t.timer.Reset(delay)
}

// run does the first jobs, or all.
func (t *thread) run() {
	count := len(t.jobs)
	if t.slow() && count > 1 {
		count -= int(t.draw.N(uint64(count)))
	}
	for _, job := range t.jobs[:count] {
		job()
	}
	if t.jobs = t.jobs[count:]; len(t.jobs) > 0 {
		t.schedule()
	}
	t.server.work()
}
