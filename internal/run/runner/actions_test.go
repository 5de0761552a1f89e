package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func actAt(at time.Duration, name string) faults.Entry {
	return faults.Entry{At: at, Fault: faults.Action{Name: name}}
}

func TestActionsOverlapUpToOperators(t *testing.T) {
	plan := faults.Plan{actAt(1, "add"), actAt(2, "add"), actAt(3, "remove"), actAt(4, "add")}
	for operators, want := range map[int]int{0: 1, 2: 2, 3: 3, 9: 4} {
		var acting, most, ended int
		act := func(p *sim.Process) {
			acting++
			most = max(most, acting)
			p.Sleep(time.Second)
			acting--
			ended++
		}
		s := runner.New("operators", func(w *sim.World) runner.Setup {
			w.AddNode("a", func() sim.Node { return new(pinger) })
			return runner.Setup{Operators: operators, Actions: map[string]func(*sim.Process){"add": act, "remove": act}}
		})
		mustRun(t, s, runner.Config{Plan: plan})
		if most != want || ended != len(plan) {
			t.Errorf("%d operators: %d actions at once, and %d have ended, want %d and %d", operators, most, ended, want, len(plan))
		}
	}

	s := runner.New("operators", func(*sim.World) runner.Setup { return runner.Setup{Operators: -1} })
	_, err := s.Run(t.Context(), runner.Config{})
	if err == nil || !strings.Contains(err.Error(), "Setup.Operators is -1") {
		t.Errorf("got %v", err)
	}
}

// A pinger answers clients with the servers that it has lately heard, and each of them tells whom it hears.
type pinger struct {
	env   sim.Env
	peers []sim.NodeID
	heard [4]time.Duration
	deaf  [4]bool // the peer does not hear this server
}

type (
	hello  struct{ HearsYou bool }
	status struct{ HearsDeafPeer bool }
)

func (n *pinger) hears(peer sim.NodeID) bool {
	return n.heard[peer] > 0 && n.env.Elapsed()-n.heard[peer] < 500*time.Millisecond
}

func (n *pinger) Start(env sim.Env) {
	n.env = env
	n.tick()
}

func (n *pinger) tick() {
	n.env.After(100*time.Millisecond, n.tick)
	for _, peer := range n.peers {
		n.env.Send(peer, hello{n.hears(peer)})
	}
}

func (n *pinger) Receive(from sim.NodeID, m sim.Message) {
	if b, ok := m.(hello); ok {
		n.heard[from], n.deaf[from] = n.env.Elapsed(), !b.HearsYou
		return
	}
	n.env.Send(from, status{slices.ContainsFunc(n.peers, func(peer sim.NodeID) bool { return n.hears(peer) && n.deaf[peer] })})
}

// awaitStatus asks a server until it answers, and hears no server that is deaf.
func awaitStatus(p *sim.Process, server sim.NodeID) {
	for {
		answer, _ := p.Call(server, "status", 100*time.Millisecond)
		if answer == (status{}) {
			return
		}
		p.Sleep(100 * time.Millisecond)
	}
}

// pingers has three servers, and a client that does something after the faults.
func pingers(client func(*sim.Process), action func(*sim.Process), change func(*sim.World, *runner.Setup)) *runner.Scenario {
	return runner.New("pingers", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return &pinger{peers: w.Servers()} })
		}
		setup := runner.Setup{
			Span: time.Second, Bound: 5 * time.Second, Actions: map[string]func(*sim.Process){"act": action},
			Workload: runner.Workload{Clients: 1, Client: func(c *runner.Client) {
				c.AwaitHeal()
				client(c.Process)
			}},
		}
		change(w, &setup)
		return setup
	})
}

func TestCoreIsJudgedAfterAnAction(t *testing.T) {
	var (
		nothing = func(*sim.Process) {}
		needsA  = func(p *sim.Process) { awaitStatus(p, 1) }
		needsC  = func(p *sim.Process) { awaitStatus(p, 3) }
		plain   = func(*sim.World, *runner.Setup) {}
		grouped = func(w *sim.World, s *runner.Setup) {
			s.Groups = func() [][]sim.NodeID { return [][]sim.NodeID{w.Servers()} }
		}
		restDown = func(_ *sim.World, s *runner.Setup) { s.RestDown = true }
		deafC    = faults.OneWay{From: []sim.NodeID{1, 2}, To: []sim.NodeID{3}}
		downC    = faults.Crash{Nodes: []sim.NodeID{3}}
	)
	healsOnce := func(w *sim.World, s *runner.Setup) {
		calls := 0
		s.Heal = func([]sim.NodeID) {
			calls++
			w.Always("Heal is called once", calls == 1)
		}
	}
	noDeafPeer := func(w *sim.World, s *runner.Setup) {
		s.Done = func() bool {
			a, _ := w.Node(1).(*pinger)
			return a != nil && (!a.hears(3) || !a.deaf[3])
		}
	}
	impatient := func(p *sim.Process) {
		var err error
		for range 20 {
			_, err = p.Call(3, "status", 100*time.Millisecond)
			p.Sleep(100 * time.Millisecond)
		}
		p.Always("c answers in the end", err == nil)
	}
	for name, c := range map[string]struct {
		client, action func(*sim.Process)
		change         func(*sim.World, *runner.Setup)
		fault          faults.Fault
		fails          string // the checker that fails some runs, or ""
	}{
		"a deaf server holds up the core":    {needsA, nothing, plain, deafC, "liveness"},
		"or keeps it from being done":        {nothing, nothing, noDeafPeer, deafC, "liveness"},
		"the groups lack a needed server":    {needsC, nothing, grouped, downC, "liveness"},
		"a majority is not enough":           {needsC, nothing, plain, downC, "liveness"},
		"and a client does not wait long":    {impatient, nothing, plain, downC, "always"},
		"a backup of the server":             {nothing, needsC, plain, downC, ""},
		"a backup with RestDown":             {nothing, needsC, restDown, downC, ""},
		"a backup with Heal":                 {nothing, needsC, healsOnce, downC, ""},
		"an impatient backup with Heal":      {nothing, impatient, healsOnce, downC, ""},
		"a client hangs beside the backup":   {needsC, needsC, grouped, downC, "liveness"},
		"and does so if there is a Heal too": {needsC, needsC, healsOnce, downC, "liveness"},
	} {
		t.Run(name, func(t *testing.T) {
			s := pingers(c.client, c.action, c.change)
			fails := ""
			for seed := range uint64(20) {
				r := mustRun(t, s, runner.Config{Seed: seed, Plan: faults.Plan{{Fault: c.fault}, actAt(time.Millisecond, "act")}})
				if r.Verdict != checkers.Holds {
					fails = r.Violations[0].Checker
				}
			}
			if fails != c.fails {
				t.Errorf("runs fail with %q, want %q", fails, c.fails)
			}
		})
	}
}

func TestReportOfAHangAfterAnActionAsksForGroups(t *testing.T) {
	s := pingers(func(p *sim.Process) { awaitStatus(p, 3) }, func(*sim.Process) {}, func(*sim.World, *runner.Setup) {})
	down := faults.Entry{Fault: faults.Crash{Nodes: []sim.NodeID{3}}}
	for _, plan := range []faults.Plan{{down}, {down, actAt(time.Millisecond, "act")}} {
		var finding string
		for seed := range uint64(20) {
			r := mustRun(t, s, runner.Config{Seed: seed, Plan: plan, Record: true})
			if r.Verdict == checkers.Violated {
				finding = record.Of(r.World).Sketches.Finding.Text
			}
		}
		hasAction := len(plan) > 1
		if finding == "" || strings.Contains(finding, "set Setup.Groups") != hasAction {
			t.Errorf("with %d entries in the plan, the report says:\n%s", len(plan), finding)
		}
	}
}

func TestListOfStepsHasTheMessagesOfAnAction(t *testing.T) {
	action := func(p *sim.Process) {
		_, err := p.Call(1, "status", time.Second)
		p.Always("no answer", err != nil)
	}
	s := pingers(func(*sim.Process) {}, action, func(*sim.World, *runner.Setup) {})
	config := runner.Config{Plan: faults.Plan{actAt(150*time.Millisecond, "act")}, Steps: &steplist.List{Observe: true}}
	observed := mustRun(t, s, config)
	config.Steps = &steplist.List{Steps: steplist.Timed(conduct.Of(observed.World).Taken())}
	listed := mustRun(t, s, config)
	want, got := observed.World.Violations(), listed.World.Violations()
	if len(want) != 1 || !slices.Equal(got, want) {
		t.Errorf("the list has %v, want %v", got, want)
	}
}

func TestActionsMeetCutsAndTheirPlainPlanGivesTheSameRun(t *testing.T) {
	s := pingers(func(*sim.Process) {}, func(p *sim.Process) { p.Send(1, "status") }, func(*sim.World, *runner.Setup) {})
	deliveries := func(r *runner.Result) (times []time.Duration) {
		for _, e := range r.World.Trace().Events {
			if e.Kind == sim.DeliverEvent {
				times = append(times, e.At)
			}
		}
		return times
	}
	stranded := 0
	for seed := range uint64(60) {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true, Record: true})
		plain := r.PlainPlan()
		meetsCut := func(action faults.Entry) bool {
			isCut := func(e faults.Entry) bool { return faults.KindOf(e.Fault) == "partition" && e.At == action.At }
			return faults.KindOf(action.Fault) == "action" && slices.ContainsFunc(plain, isCut)
		}
		if !slices.ContainsFunc(plain, meetsCut) {
			continue
		}
		stranded++
		again := mustRun(t, s, runner.Config{Seed: seed, Plan: plain, Record: true})
		if !slices.Equal(deliveries(again), deliveries(r)) {
			t.Errorf("seed %d has another run with its plain plan", seed)
		}
	}
	if stranded < 5 {
		t.Errorf("only %d of 60 runs have an action at the beginning of a partition", stranded)
	}
}
