package crossingtest

import (
	"fmt"
	"os"
	"sync"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A witness collects what the runs of one world have observed, in this process or in another one.
type witness struct {
	path string // of the file that has the observations

	seen, breach sync.Once
}

// These begin the lines of that file.
const (
	seenMark   = "seen"
	breachMark = "breach: "
)

// saw says that a run has had what the field asks for.
func (w *witness) saw() { w.seen.Do(func() { w.write(seenMark) }) } //seedbed:allow no run reads what a witness notes

// sawBreach says that a run has had what the field rules out.
func (w *witness) sawBreach(what string) {
	w.breach.Do(func() { w.write(breachMark + what) }) //seedbed:allow no run reads what a witness notes
}

func (w *witness) write(line string) {
	file, err := os.OpenFile(w.path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666) //seedbed:allow runs in workers report here too
	if err != nil {
		panic(err)
	}
	defer file.Close() //seedbed:allow the same file
	if _, err := fmt.Fprintln(file, line); err != nil {
		panic(err)
	}
}

// The servers of a ring send so many rounds of pings after each start.
const (
	servers  = 3
	rounds   = 4
	interval = 60 * time.Millisecond
	span     = 300 * time.Millisecond
)

// A ring is a tiny world that no fault can harm. The row of a field adds to its setup, and observes it through the hooks.
type ring struct {
	*witness
	world *sim.World
	setup scenarios.Setup

	starts [servers + 1]int // by the ID of the server
	pings  int

	// Each of these may be nil.
	onStart   func(env sim.Env)
	onRound   func(env sim.Env)
	onReceive func(env sim.Env, p ping)
}

type ping struct {
	Number int // in the order in which all were sent
	Sent   time.Duration
}

func newRing(w *sim.World, witness *witness) *ring {
	r := &ring{witness: witness, world: w, setup: scenarios.Setup{Span: span}}
	for i := range servers {
		w.AddNode(fmt.Sprint("server ", i+1), func() sim.Node { return &member{ring: r} })
	}
	return r
}

// only leaves out all faults but these kinds, which sweeps may aim at places.
func (r *ring) only(kinds ...string) { r.setup.Without = faults.KindsExcept(append(kinds, "place")...) }

// ping sends one to the next server.
func (r *ring) ping(env sim.Env) {
	r.pings++
	env.Send(env.ID()%servers+1, ping{r.pings, r.world.Now()})
}

type member struct {
	*ring
	env sim.Env
}

func (m *member) Start(env sim.Env) {
	m.env = env
	m.starts[env.ID()]++
	if m.onStart != nil {
		m.onStart(env)
	}
	for round := range time.Duration(rounds) {
		env.After((round+1)*interval, func() {
			m.ping(env)
			if m.onRound != nil {
				m.onRound(env)
			}
		})
	}
}

func (m *member) Receive(_ sim.NodeID, message sim.Message) {
	p, ok := message.(ping)
	if ok && m.onReceive != nil {
		m.onReceive(m.env, p)
	}
}
