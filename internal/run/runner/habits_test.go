package runner_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A requestAt is a request that a server has got.
type requestAt struct {
	server sim.NodeID
	client sim.NodeID
	in     history.Input
	at     time.Duration
}

// A listener notes its requests, and answers them unless it is told to ignore them.
type listener struct {
	env     sim.Env
	world   *sim.World
	got     *[]requestAt
	ignores func(history.Input) bool
}

func (l *listener) Start(env sim.Env) { l.env = env }

func (l *listener) Receive(from sim.NodeID, m sim.Message) {
	in := m.(history.Input)
	*l.got = append(*l.got, requestAt{l.env.ID(), from.Node(), in, l.world.Now()})
	if !l.ignores(in) {
		l.env.Send(from, history.Output{})
	}
}

// A roamer asks the servers in turn, from the first one on.
type roamer struct{ *sim.Process }

func (r roamer) Do(in history.Input) (out history.Output, err error) {
	for server := sim.NodeID(1); server <= 3; server++ {
		if _, err = r.Call(server, in, 20*time.Millisecond); err == nil {
			break
		}
	}
	return out, err
}

func listeners(got *[]requestAt, ignores func(history.Input) bool, clients int) *runner.Scenario {
	return runner.New("listeners", func(w *sim.World) runner.Setup {
		*got = nil
		for range 3 {
			w.AddNode("server", func() sim.Node { return &listener{world: w, got: got, ignores: ignores} })
		}
		connect := func(p *sim.Process) runner.Store { return roamer{p} }
		return runner.Setup{Core: 3, Workload: runner.Workload{Store: connect, Keys: 3, Clients: clients}}
	})
}

func answersAll(history.Input) bool { return false }

func TestRetryIsLostOnceAServerHasTakenTheRequest(t *testing.T) {
	var got []requestAt
	s := listeners(&got, func(in history.Input) bool { return in.F == history.Write }, 1)
	doubt := faults.React{
		Then: faults.ThenDoubt, On: faults.OnAll, Nodes: []sim.NodeID{1, 2, 3}, Clients: []string{"client 1"},
		Share: choice.Always, Rate: choice.Always, Lately: faults.Duration(time.Second), Lasts: faults.Duration(time.Hour),
	}
	r := mustRun(t, s, runner.Config{Seed: 1, Plan: faults.Plan{{Fault: doubt}}})
	got = slices.DeleteFunc(got, func(q requestAt) bool { return q.at >= r.Span() })
	firstWrite := slices.IndexFunc(got, func(q requestAt) bool { return q.in.F == history.Write })
	if r.Verdict != checkers.Holds || firstWrite < 0 || firstWrite != len(got)-1 {
		t.Errorf("got %s after the requests %v, want none after the first one without an answer", r.Verdict, got)
	}
}

func TestHotKeyGetsMostOperations(t *testing.T) {
	var got []requestAt
	mustRun(t, listeners(&got, answersAll, 0), runner.Config{Seed: 1, Plan: faults.Plan{{Fault: faults.HotKey{}}}})
	all := len(got)
	hot := slices.DeleteFunc(got, func(q requestAt) bool { return q.in.Key != "x" })
	if len(hot) < all*3/4 || len(hot) == all {
		t.Errorf("%d of %d operations are for the first key, want most", len(hot), all)
	}
}

func TestAuditReadsThroughEachServer(t *testing.T) {
	var got []requestAt
	r := mustRun(t, listeners(&got, answersAll, 0), runner.Config{Seed: 1, Plan: faults.Plan{{Fault: faults.Audit{}}}})
	for server := sim.NodeID(1); server <= 3; server++ {
		if !slices.ContainsFunc(got, func(q requestAt) bool { return q.server == server && q.at > r.Span() && q.in.Key == "x" }) {
			t.Errorf("server %v gets no last read of the first key", server)
		}
	}
}

func TestHabitsAddClientsOnlyIfTheTestLeavesTheirNumberOpen(t *testing.T) {
	var got []requestAt
	for stated, want := range map[int]string{0: "5", 3: "3"} {
		s, found := listeners(&got, answersAll, stated), 0
		for seed := range uint64(24) {
			r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
			if !slices.ContainsFunc(r.Plan, func(e faults.Entry) bool { return e.Fault == faults.Fault(faults.HotKey{}) }) {
				continue
			}
			found++
			given := r.Config
			given.Plan = r.Plan
			replayed := mustRun(t, s, given)
			if r.Values["clients"] != want || replayed.Hash != r.Hash {
				t.Errorf("seed %d has %s clients, want %s; its plan has the hash %v, want %v", seed, r.Values["clients"], want, replayed.Hash, r.Hash)
			}
		}
		if found == 0 {
			t.Errorf("with Clients %d, no run has the habits", stated)
		}
	}
}
