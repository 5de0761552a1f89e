package browser

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	fault "seedbed.example/sim/faults"
)

// This two-phase commit is written as a user would: it has no status, no sketch and no log. Its bug is that a participant
// which has voted yes aborts when the decision takes too long.

type txState int

const (
	preparing txState = iota
	prepared
	committed
	aborted
)

func (s txState) String() string {
	return [...]string{"preparing", "prepared", "committed", "aborted"}[s]
}

type (
	Begin   struct{ Tx int }
	Prepare struct{ Tx int }
	Vote    struct{ Tx int }
	Commit  struct{ Tx int }
	Done    struct{ Tx int }
)

type coordinator struct {
	env          sim.Env
	client       sim.NodeID
	participants []sim.NodeID
	State        map[int]txState
	votes        map[int]int
}

func (c *coordinator) Start(env sim.Env) {
	c.env, c.State, c.votes = env, make(map[int]txState), make(map[int]int)
}

func (c *coordinator) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case Begin:
		c.client, c.State[m.Tx] = from, preparing
		for _, p := range c.participants {
			c.env.Send(p, Prepare(m))
		}
	case Vote:
		c.votes[m.Tx]++
		if c.votes[m.Tx] < len(c.participants) {
			return
		}
		c.State[m.Tx] = committed
		for _, p := range c.participants {
			c.env.Send(p, Commit(m))
		}
		c.env.Send(c.client, Done(m))
	}
}

type participant struct {
	env   sim.Env
	State map[int]txState
	ended func(tx int, s txState)
}

func (p *participant) Start(env sim.Env) { p.env, p.State = env, make(map[int]txState) }

func (p *participant) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case Prepare:
		p.State[m.Tx] = prepared
		p.env.Send(from, Vote(m))
		p.env.NewTimer(func() { p.end(m.Tx, aborted) }).Reset(80 * time.Millisecond)
	case Commit:
		p.end(m.Tx, committed)
	}
}

func (p *participant) end(tx int, s txState) {
	if p.State[tx] == prepared {
		p.State[tx] = s
		p.ended(tx, s)
	}
}

func twoPhaseCommit(w *sim.World) runner.Setup {
	outcomes := make(map[int]txState)
	ended := func(tx int, s txState) {
		first, known := outcomes[tx]
		w.Always("all participants decide alike", !known || first == s)
		outcomes[tx] = s
	}
	leader := w.AddNode("coordinator", func() sim.Node { return &coordinator{participants: []sim.NodeID{2, 3}} })
	for i := range 2 {
		w.AddNode(fmt.Sprint("participant ", i+1), func() sim.Node { return &participant{ended: ended} })
	}
	w.Go("client", func(p *sim.Process) {
		for tx := 1; tx <= 21; tx++ {
			p.Sleep(time.Duration(tx)*100*time.Millisecond - p.Elapsed())
			_, _ = p.Call(leader, Begin{tx}, 50*time.Millisecond)
		}
		p.Sleep(time.Second)
	})
	return runner.Setup{}
}

func TestPageOfAUsersOwnProtocol(t *testing.T) {
	scenario := runner.New("two-phase commit", twoPhaseCommit)
	cut := fault.Entry{At: 2100*time.Millisecond + lastVote(t, scenario), For: time.Second, Fault: fault.Isolate{Node: 3}}
	tab := openRun(t, runPage(t, scenario, runner.Config{Plan: fault.Plan{cut}}))
	tab.shows("[data-node='3'] .changed", "State[21]", "aborted")
	tab.holds("all('.stage .changed').filter(e => e.innerText.includes('State[20]')).length === 0")
	tab.shows("[data-node='2']", "State[21]", "committed")
	tab.shows(".node.cut-off", "participant 2")
	tab.shows("#diagram", "Commit is lost", "timer set in Receive")
	tab.isLegible("own-broken")
	tab.seek(100*time.Millisecond + 300*time.Microsecond)
	tab.isLegible("own-first")
}

// lastVote returns how long after the beginning of the last transaction its second vote arrives.
func lastVote(t *testing.T, s *runner.Scenario) (after time.Duration) {
	t.Helper()
	r, err := s.Run(t.Context(), runner.Config{Plan: fault.Plan{}, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range r.World.Trace().Events {
		if e.Kind == sim.DeliverEvent && e.Name == "Vote" {
			after = e.At - 2100*time.Millisecond
		}
	}
	return after + time.Nanosecond
}
