package replayer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// combination is the only order of digits that opens the lock, so no search finds it by chance.
var combination = []int{6, 2, 8, 0, 5, 3, 9, 1, 7, 4}

// An edition is the code of a dialer and its lock after some commits.
type edition struct {
	renamed, enveloped, handshake, deferred bool
	monitor                                 bool // a node before the others
	lock, property                          string
	timeout                                 time.Duration
	fixed, silent                           bool
}

type (
	digit    struct{ Value int }
	numeral  struct{ Value int }
	envelope struct{ Body sim.Message }
	knock    struct{}
	answer   struct{}
)

type dialer struct {
	edition
	env  sim.Env
	lock sim.NodeID
}

func (d *dialer) Start(env sim.Env) {
	d.env = env
	env.NewTimer(d.begin).Reset(d.timeout)
}

func (d *dialer) begin() {
	switch {
	case d.silent:
	case d.handshake:
		d.env.Send(d.lock, knock{})
	case d.deferred:
		d.env.NewTimer(d.dial).Reset(3 * time.Millisecond)
	default:
		d.dial()
	}
}

func (d *dialer) Receive(sim.NodeID, sim.Message) { d.dial() }

func (d *dialer) dial() {
	for i := range combination {
		var m sim.Message = digit{i}
		if d.renamed {
			m = numeral{i}
		}
		if d.enveloped {
			m = envelope{m}
		}
		d.env.Send(d.lock, m)
	}
}

type lock struct {
	edition
	world  *sim.World
	env    sim.Env
	dialed []int
}

func (l *lock) Start(env sim.Env) { l.env = env }

func (l *lock) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case envelope:
		l.Receive(from, m.Body)
	case knock:
		l.env.Send(from, answer{})
	case digit:
		l.dialed = append(l.dialed, m.Value)
	case numeral:
		l.dialed = append(l.dialed, m.Value)
	}
	l.world.Never(l.property, !l.fixed && slices.Equal(l.dialed, combination))
}

func (e edition) scenario() *runner.Scenario {
	return runner.New("lock", func(w *sim.World) runner.Setup {
		if e.monitor {
			w.AddNode("monitor", func() sim.Node { return new(inbox) })
		}
		var lockID sim.NodeID
		w.AddNode("dialer", func() sim.Node { return &dialer{edition: e, lock: lockID} })
		lockID = w.AddNode(e.lock, func() sim.Node { return &lock{edition: e, world: w} })
		return runner.Setup{Faults: "mix", Core: len(w.Servers()), Span: time.Second}
	})
}

var firstEdition = edition{lock: "lock", property: "the lock opens", timeout: 100 * time.Millisecond}

// savedCombination returns a file whose list opens the lock.
func savedCombination(t *testing.T) *store.Repro {
	t.Helper()
	run := func(list *steplist.List) *runner.Result {
		r, err := firstEdition.scenario().Run(t.Context(), runner.Config{Plan: faults.Plan{}, Steps: list})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	taken := steplist.Timed(conduct.Of(run(&steplist.List{Observe: true}).World).Taken())
	steps := []steplist.Step{taken[0]}
	for _, n := range combination {
		i := slices.IndexFunc(taken, func(s steplist.Step) bool { return s.Do == steplist.Deliver && s.N == n })
		steps = append(steps, taken[i])
	}
	for i := range steps {
		steps[i].At = 0
	}
	opened := run(&steplist.List{Steps: steps})
	if opened.Verdict != checkers.Violated {
		t.Fatal("the list does not open the lock")
	}
	return store.NewRepro(opened)
}

func TestListOutlivesChangesOfTheCode(t *testing.T) {
	for name, change := range map[string]func(*edition){
		"a renamed message":    func(e *edition) { e.renamed = true },
		"an envelope":          func(e *edition) { e.enveloped = true },
		"a new phase":          func(e *edition) { e.handshake = true },
		"a new timer":          func(e *edition) { e.deferred = true },
		"a new node":           func(e *edition) { e.monitor = true },
		"a renamed node":       func(e *edition) { e.lock = "safe" },
		"a reworded assertion": func(e *edition) { e.property = "a burglar gets in" },
		"another timeout":      func(e *edition) { e.timeout *= 3 },
		"all of them": func(e *edition) {
			*e = edition{renamed: true, enveloped: true, handshake: true, monitor: true, lock: "safe", property: "open", timeout: time.Millisecond}
		},
	} {
		repro := savedCombination(t)
		today := firstEdition
		change(&today)
		replay := renew(t, repro, today.scenario())
		if replay.Result.Verdict != checkers.Violated {
			t.Errorf("%s: the file %s", name, replay.Conclusion())
		}
		if replay.Result.Config.Steps.Guess != nil {
			t.Errorf("%s: the run that fails can't be saved", name)
		}

		today.fixed = true
		replay = renew(t, repro, today.scenario())
		if !replay.Fixed() {
			t.Errorf("%s and a fix: the file %s", name, replay.Conclusion())
		}
	}
}

// A schedule says when a ticker begins its work, and in which part of that a crash does harm.
type schedule struct{ tick, at, from, to time.Duration }

// A ticker is busy for a moment at some time, and fails if it crashes then.
type ticker struct {
	schedule
	env   sim.Env
	world *sim.World
	busy  *[2]time.Duration // from when to when; it outlives a crash
}

func (n *ticker) Start(env sim.Env) {
	n.env = env
	crashed := n.world.Now() - steplist.ShortestDowntime
	env.Always("it has not crashed while it was busy", crashed < n.busy[0] || crashed >= n.busy[1])
	env.After(n.at, n.work)
	n.beat()
}

func (n *ticker) beat() { n.env.After(n.tick, n.beat) }

func (n *ticker) work() { *n.busy = [2]time.Duration{n.world.Now() + n.from, n.world.Now() + n.to} }

func (*ticker) Receive(sim.NodeID, sim.Message) {}

func (s schedule) scenario() *runner.Scenario {
	return runner.New("ticker", func(w *sim.World) runner.Setup {
		busy := new([2]time.Duration)
		w.AddNode("ticker", func() sim.Node { return &ticker{schedule: s, world: w, busy: busy} })
		return runner.Setup{Faults: "crash", Without: []string{"pause"}, Span: time.Second}
	})
}

// savedCrash returns a file whose list has a crash in the middle of the work, with or without the times of its steps.
func (s schedule) savedCrash(t *testing.T, timed bool) *store.Repro {
	t.Helper()
	crash := faults.Entry{At: s.at + (s.from+s.to)/2, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	observed, err := s.scenario().Run(t.Context(), runner.Config{Plan: faults.Plan{crash}, Steps: &steplist.List{Observe: true}})
	if err != nil {
		t.Fatal(err)
	}
	list := &steplist.List{Steps: steplist.StepsOf(conduct.Of(observed.World).Taken())}
	if timed {
		list.Steps = steplist.Timed(conduct.Of(observed.World).Taken())
	}
	listed, err := s.scenario().Run(t.Context(), runner.Config{Plan: faults.Plan{}, Steps: list})
	if err != nil || listed.Verdict != checkers.Violated {
		t.Fatalf("the list does not fail, with the error %v", err)
	}
	return store.NewRepro(listed)
}

func TestListFollowsAChangeOfTiming(t *testing.T) {
	const ms = time.Millisecond
	atOnce := schedule{tick: ms, at: 300 * ms, to: 3 * ms}
	later := schedule{tick: ms, at: 300 * ms, from: 20 * ms, to: 23 * ms}
	for _, test := range []struct {
		name         string
		saved, today schedule
		timed        bool
	}{
		{"earlier work", atOnce, schedule{ms, 100 * ms, 0, 3 * ms}, false},
		{"later work", atOnce, schedule{ms, 700 * ms, 0, 3 * ms}, false},
		{"earlier work, with times", atOnce, schedule{ms, 200 * ms, 0, 3 * ms}, true},
		{"later work, with times", atOnce, schedule{ms, 700 * ms, 0, 3 * ms}, true},
		{"shorter work", atOnce, schedule{ms, 300 * ms, 0, ms / 10}, true},
		{"slower ticks", atOnce, schedule{7 * ms, 300 * ms, 0, 3 * ms}, true},
		{"faster ticks", atOnce, schedule{ms / 3, 290 * ms, 0, 3 * ms}, true},
		{"a distance from earlier work", later, schedule{ms, 130 * ms, 20 * ms, 23 * ms}, true},
		{"a distance from later work", later, schedule{2 * ms, 770 * ms, 20 * ms, 23 * ms}, true},
		{"everything twice as slow", later, schedule{2 * ms, 600 * ms, 40 * ms, 46 * ms}, true},
	} {
		replay := renew(t, test.saved.savedCrash(t, test.timed), test.today.scenario())
		if replay.Result.Verdict != checkers.Violated {
			t.Errorf("%s: the file %s", test.name, replay.Conclusion())
		}
	}
}

func TestFileSaysIfMostOfItsStepsNoLongerApply(t *testing.T) {
	today := firstEdition
	today.silent = true
	replay := renew(t, savedCombination(t), today.scenario())
	if !replay.SaysLittle() || !strings.Contains(replay.Conclusion(), "no run has taken more than 1 of the 11") {
		t.Errorf("the file %s", replay.Conclusion())
	}
}

func TestExactReplayMakesNoGuess(t *testing.T) {
	today := firstEdition
	today.renamed = true
	replay, err := replayer.Renew(t.Context(), savedCombination(t), replayer.Options{Scenario: today.scenario(), Exact: true})
	if err != nil || replay.Result.Verdict == checkers.Violated || replay.Nearby > 0 {
		t.Errorf("got %+v, %v", replay, err)
	}
}

func TestRenamedNodeDrawsTheNumbersOfItsOldName(t *testing.T) {
	lottery := func(name string, bad uint64) *runner.Scenario {
		return runner.New("lottery", func(w *sim.World) runner.Setup {
			w.Go(name, func(p *sim.Process) { p.Always("good luck", p.Rand("lucky ticket").N(1<<60) != bad) })
			return runner.Setup{Faults: "calm"}
		})
	}
	config := runner.Config{Plan: faults.Plan{}, Choices: choice.Calm(7).Mode()}
	bad := choice.NewStream(choice.Calm(7), "rand", "player 1 lucky ticket").N(1 << 60)
	saved, err := lottery("player 1", bad).Run(t.Context(), config)
	if err != nil || saved.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	replay := renew(t, store.NewRepro(saved), lottery("gambler 1", bad))
	if replay.Result.Verdict != checkers.Violated {
		t.Errorf("the file %s", replay.Conclusion())
	}
}
