package simtest

import (
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// TestMain makes this test binary also the program toy, a test binary whose tests fail as
// those of users do. The scripts under testdata/script run it.
func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"toy": func() {
		testing.Main(regexp.MatchString, toys, toyBenchmarks, nil)
	}})
}

var toys = []testing.InternalTest{
	{Name: "TestTwoBugs", F: func(t *testing.T) { Run(t, 60, twoBugsWorld) }},
	{Name: "TestLateBug", F: func(t *testing.T) { Run(t, 1000, lateBugWorld) }},
	{Name: "TestUnanimous", F: func(t *testing.T) { Run(t, 200, unanimousWorld) }},
	{Name: "TestInterrupted", F: interruptedTest},
	{Name: "TestTerminated", F: terminatedTest},
	{Name: "TestEndlessReport", F: endlessReportTest},
	{Name: "TestManyFiles", F: func(t *testing.T) { Run(t, 200, unsyncedWorld) }},
	{Name: "TestBudget", F: func(t *testing.T) { Run(t, 50, echoWith("msgs/op", 8)) }},
	{Name: "TestGenerousBudget", F: func(t *testing.T) { Run(t, 20, echoWith("fsyncs/op", 100)) }},
	{Name: "TestMisspeltBudget", F: func(t *testing.T) { Run(t, 2, echoWith("messages/op", 8)) }},
	{Name: "TestCoin", F: func(t *testing.T) { Run(t, 1000, coinWorld) }},
	{Name: "TestFair", F: func(t *testing.T) { Run(t, 200, fairWorld) }},
	{Name: "TestRare", F: func(t *testing.T) { Run(t, 200, rareWorld) }},
	{Name: "TestNeverTrue", F: func(t *testing.T) { Run(t, 150, neverTrueWorld) }},
	{Name: "TestNeverAnswered", F: func(t *testing.T) { Run(t, 10, neverAnsweredWorld) }},
	{Name: "TestEarlyClients", F: func(t *testing.T) { Run(t, 150, earlyClientsWorld) }},
	{Name: "TestNoServer", F: func(t *testing.T) { Run(t, 1, func(*sim.World) scenarios.Setup { return scenarios.Setup{} }) }},
	{Name: "TestIdleWorkload", F: func(t *testing.T) {
		Run(t, 1, func(*sim.World) scenarios.Setup {
			return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Operations: 5}}
		})
	}},
	{Name: "TestNoSeeds", F: func(t *testing.T) { Run(t, 0, fairWorld) }},
	{Name: "TestMisspelt", F: func(t *testing.T) { Run(t, 1, misspeltWorld) }},
	{Name: "TestPanics", F: func(t *testing.T) { Run(t, 1, func(*sim.World) scenarios.Setup { panic("no such thing") }) }},
	{Name: "TestUnsynced", F: func(t *testing.T) { Run(t, 200, unsyncedWorld) }},
	{Name: "TestSynced", F: func(t *testing.T) {
		Run(t, 20, func(w *sim.World) scenarios.Setup { return registerWorld(w, true) })
	}},
	{Name: "TestTwoWorlds", F: func(t *testing.T) {
		Run(t, 20, fairWorld)
		Run(t, 200, unsyncedWorld)
	}},
	{Name: "FuzzUndecided", F: func(t *testing.T) {
		newProperty(t, func(*sim.World) scenarios.Setup {
			undecided := func() (checkers.Verdict, []checkers.Violation) { return checkers.Unknown, nil }
			return scenarios.Setup{Faults: "calm", Check: undecided}
		}).fuzz(t, fuzzInput{})
	}},
	{Name: "TestGlobalVariable", F: func(t *testing.T) { Run(t, 1000, globalWorld()) }},
	{Name: "TestGroup", F: func(t *testing.T) {
		t.Run("a coin", func(t *testing.T) { Run(t, 1000, coinWorld) })
	}},
	{Name: "TestTable", F: table},
	{Name: "TestAliasing", F: func(t *testing.T) { Run(t, 200, aliasingWorld) }},
	{Name: "TestRapidAliasing", F: func(t *testing.T) {
		Rapid(t, func(_ *rapid.T, w *sim.World) {
			aliasingWorld(w)
			w.RunFor(time.Second)
		})
	}},
	{Name: "TestRapidRunAliasing", F: func(t *testing.T) {
		RapidRun(t, 2, func(*rapid.T) World { return aliasingWorld })
	}},
	{Name: "TestFatal", F: func(t *testing.T) {
		Run(t, 20, func(w *sim.World) scenarios.Setup {
			w.Go("client", func(*sim.Process) { t.FailNow() })
			return scenarios.Setup{Faults: "calm"}
		})
	}},
	{Name: "TestServerAfterClient", F: func(t *testing.T) {
		Run(t, 20, func(w *sim.World) scenarios.Setup {
			w.Go("client", func(*sim.Process) {})
			w.Serve("server", func(*sim.Process) {})
			return scenarios.Setup{}
		})
	}},
	{Name: "TestControlCharacters", F: func(t *testing.T) { Run(t, 1, controllingWorld) }},
	{Name: "TestOwnFaults", F: func(t *testing.T) { Run(t, 1, ownFaultsWorld) }},
	{Name: "TestLock", F: func(t *testing.T) { Run(t, 500, forgetfulWorld) }},
	{Name: "TestSlow", F: func(t *testing.T) { Run(t, 1<<40, fairWorld) }},
	{Name: "TestSame", F: func(t *testing.T) { SameRun(t, fairWorld, 42) }},
	{Name: "TestNotSame", F: func(t *testing.T) { SameRun(t, globalWorld(), 42) }},
	{Name: "TestPrinting", F: func(t *testing.T) { Run(t, 200, printingWorld) }},
	{Name: "TestPrintingInParallel", F: printInParallel},
	{Name: "TestOrdinaryInParallel", F: logBesideASimulation},
	{Name: "TestLastWords", F: func(t *testing.T) { Run(t, 200, dyingWorld) }},
	{Name: "TestRapid", F: func(t *testing.T) { Rapid(t, registerProperty(false)) }},
	{Name: "TestRapidNeverRuns", F: func(t *testing.T) {
		Rapid(t, func(_ *rapid.T, w *sim.World) { w.Go("client", func(p *sim.Process) { p.Always("it ran", false) }) })
	}},
	{Name: "TestRapidRun", F: func(t *testing.T) { RapidRun(t, 20, drawnRegister(rapid.Bool())) }},
	{Name: "TestRapidRunHolds", F: func(t *testing.T) { RapidRun(t, 3, drawnRegister(rapid.Just(true))) }},
	{Name: "TestRunAndRapidRun", F: func(t *testing.T) {
		Run(t, 20, func(w *sim.World) scenarios.Setup { return registerWorld(w, true) })
		RapidRun(t, 3, drawnRegister(rapid.Just(true)))
	}},
	{Name: "TestRapidRunEdited", F: func(t *testing.T) { RapidRun(t, 20, editedRegister) }},
	{Name: "TestRapidRunImpossible", F: impossibleWorlds},
	{Name: "TestRapidRunDrawsInside", F: func(t *testing.T) { RapidRun(t, 1, drawsInside) }},
	{Name: "TestRapidLongStory", F: func(t *testing.T) { Rapid(t, longStory) }},
	{Name: "TestRapidOwnFailure", F: ownFailures},
	{Name: "TestRapidReactions", F: func(t *testing.T) { Rapid(t, reactingProperty) }},
	{Name: "TestRapidLateBeat", F: func(t *testing.T) { Rapid(t, beatProperty(drawDelays, beatShape.MaxDelay-time.Millisecond)) }},
	{Name: "TestRapidActions", F: func(t *testing.T) { Rapid(t, actionProperty) }},
	{Name: "TestRapidSkips", F: func(t *testing.T) { Rapid(t, skippingProperty) }},
	{Name: "TestRapidLostWrite", F: func(t *testing.T) { Rapid(t, lostWriteProperty) }},
	{Name: "TestRapidAfterAnError", F: func(t *testing.T) {
		t.Fail()
		Rapid(t, coinProperty)
	}},
	{Name: "TestRapidChoices", F: func(t *testing.T) { Rapid(t, coinProperty) }},
	{Name: "FuzzUnsynced", F: func(t *testing.T) {
		input := randomInput(0)
		p := newProperty(t, unsyncedWorld)
		t.Run("0123", func(t *testing.T) { p.fuzz(t, input) })
	}},
	{Name: "FuzzLateRetry", F: fuzzWith(lateRetryWorld, inputOfSeed(1))},
	{Name: "FuzzLateRepair", F: fuzzWith(lateRepairWorld, inputOfSeed(0))},
	{Name: "TestLateRepair", F: func(t *testing.T) { Run(t, 1, lateRepairWorld) }},
	{Name: "FuzzAliasing", F: fuzzWith(aliasingWorld, fuzzInput{})},
	{Name: "FuzzProbeOfEviction", F: func(t *testing.T) { newProperty(t, evictingWorld).probe(t) }},
	{Name: "FuzzProbeOfAliasing", F: func(t *testing.T) { newProperty(t, aliasingWorld).probe(t) }},
}

// coinWorld has a node that fails if it throws seven heads in a row.
func coinWorld(w *sim.World) scenarios.Setup {
	w.AddNode("thrower", func() sim.Node { return &thrower{w} })
	return scenarios.Setup{Faults: "calm", Span: time.Second}
}

type thrower struct{ w *sim.World }

func (n *thrower) Start(env sim.Env) {
	heads := 0
	for env.Rand("coin").N(2) == 1 {
		heads++
	}
	env.Always("fewer than seven heads in a row", heads < 7)
}

func (n *thrower) Receive(sim.NodeID, sim.Message) {}

// aliasingWorld has a node that changes a list after it has sent it.
func aliasingWorld(w *sim.World) scenarios.Setup {
	w.AddNode("list", func() sim.Node { return &lister{} })
	w.AddNode("reader", func() sim.Node { return &lister{} })
	return scenarios.Setup{Faults: "calm", Span: time.Second}
}

type lister struct {
	env  sim.Env
	sent []int
}

func (l *lister) Start(env sim.Env) {
	if l.env = env; env.ID() != 1 {
		return
	}
	l.sent = make([]int, 1)
	env.After(time.Millisecond, func() { env.Send(2, l.sent); env.After(time.Millisecond, func() { l.sent[0]++ }) })
}

func (l *lister) Receive(sim.NodeID, sim.Message) {}

// controllingWorld fails with names and logs that would control a terminal, and with a huge value.
func controllingWorld(w *sim.World) scenarios.Setup {
	w.Go("client\x1b[2J", func(p *sim.Process) {
		p.Invoke(history.Input{F: history.Write, Key: "\x1b[1A", Value: strings.Repeat("v", 100_000)}).Unknown()
		p.Log("\x1b]0;title\a")
		p.Always("violated\rholds", false)
	})
	return scenarios.Setup{Faults: "calm"}
}

func fairWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(p *sim.Process) { p.Sometimes("heads", p.Rand("coin").N(2) == 1) })
	return scenarios.Setup{Faults: "calm"}
}

func rareWorld(w *sim.World) scenarios.Setup {
	server := w.Serve("server", func(p *sim.Process) {
		for {
			from, m, _ := p.Receive(sim.MaxTime)
			p.Send(from, m)
		}
	})
	w.Go("client", func(p *sim.Process) {
		isRare := p.Rand("die").N(60) == 0
		p.Sometimes("the die shows 0", isRare)
		p.Sleep(6 * time.Second)
		for i := 0; i == 0 || isRare && i < 3000; i++ {
			_, err := p.Call(server, "hello", time.Second)
			p.Always("the server answers", err == nil)
		}
	})
	return scenarios.Setup{Without: []string{"pause"}, Actions: map[string]func(*sim.Process){"backup": func(*sim.Process) {}}}
}

func neverTrueWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(p *sim.Process) { p.Sometimes("the coin lands on its edge", false) })
	return scenarios.Setup{Faults: "calm"}
}

// neverAnsweredWorld has a server that ignores its clients.
func neverAnsweredWorld(w *sim.World) scenarios.Setup {
	server := w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
	return scenarios.Setup{Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
		c.Each(func(int) {
			op := c.Invoke("ping")
			if _, err := c.Call(server, "ping", time.Millisecond); err != nil {
				op.Unknown()
			}
		})
	}}}
}

// earlyClientsWorld has a client that finishes long before the faults end.
func earlyClientsWorld(w *sim.World) scenarios.Setup {
	w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
	w.Go("client", func(p *sim.Process) { p.Sleep(time.Second) })
	return scenarios.Setup{Faults: "network"}
}

func misspeltWorld(w *sim.World) scenarios.Setup {
	w.AddNode("n", func() sim.Node { return &thrower{w} })
	return scenarios.Setup{Faults: "crsh"}
}

// globalWorld depends on a variable that runs share.
func globalWorld() World {
	var runs atomic.Int64
	return func(w *sim.World) scenarios.Setup {
		run := runs.Add(1) //seedbed:allow the tests need such a mistake
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Duration(run) * time.Millisecond)
			p.Never("the first run", run == 1)
		})
		return scenarios.Setup{Faults: "calm"}
	}
}

// A register keeps one value on its disk.
type register struct {
	env    sim.Env
	synced bool // sync each write before acknowledging it
}

func (r *register) Start(env sim.Env) {
	r.env = env
	if !r.synced {
		return
	}
	// The last process may have been killed after its rename. A read must not return what a crash can still undo.
	if err := env.Disk().SyncDir(); err != nil {
		env.Halt(err)
	}
}

func (r *register) Receive(from sim.NodeID, m sim.Message) {
	in, out := m.(history.Input), history.Output{}
	if in.F == history.Write {
		if err := r.write(in.Value); err != nil {
			r.env.Halt(err)
		}
	} else if file, err := r.env.Disk().Open("value"); err == nil {
		value, _ := storage.ReadAll(file)
		out = history.Output{Value: string(value), Found: true}
	}
	r.env.Send(from, out)
}

func (r *register) write(value string) error {
	if r.synced {
		_, err := storage.ReplaceFile(r.env.Disk(), "value", []byte(value))
		return err
	}
	file, err := r.env.Disk().Create("value")
	if err == nil {
		_, err = file.WriteAt([]byte(value), 0)
	}
	return err
}

// unsyncedWorld is a register that acknowledges writes without a sync, unless TOY_FIXED is
// set.
func unsyncedWorld(w *sim.World) scenarios.Setup {
	return registerWorld(w, os.Getenv("TOY_FIXED") != "") //seedbed:allow it is the same in all runs of a test
}

// ownFaultsWorld crashes the server itself, and not with a plan.
func ownFaultsWorld(w *sim.World) scenarios.Setup {
	s := registerWorld(w, false)
	s.Faults = "calm"
	faults.Inject(w, w.Servers(), faults.Plan{{At: time.Second, Fault: faults.Crash{Nodes: w.Servers()}}})
	return s
}

func registerWorld(w *sim.World, synced bool) scenarios.Setup {
	server := w.AddNode("server", func() sim.Node { return &register{synced: synced} })
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: scenarios.Server(server, 50*time.Millisecond), Operations: 30},
		Faults:   "crash",
		Span:     2 * time.Second,
		Check:    scenarios.Linearizable(w, "register"),
	}
}

// coinProperty fails because of two choices of the world, not of values that it draws.
func coinProperty(rt *rapid.T, w *sim.World) {
	w.Go("client", func(p *sim.Process) {
		heads := 0
		for range 50 {
			heads += int(p.Rand("coin").Shrinkable().N(2))
		}
		p.Always("fewer than two heads", heads < 2)
	})
	w.RunFor(time.Second)
}

// twoBugsWorld fails often with one message, and rarely with another one of the same checker.
func twoBugsWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(p *sim.Process) {
		switch order := p.Rand("order").N(30); {
		case order == 29:
			w.Violate("ledger", "", "order %d is *missing*", order)
		case order >= 10:
			w.Violate("ledger", "", "order %d is charged twice", order)
		}
		p.Always("the client runs", true)
	})
	return scenarios.Setup{Faults: "calm"}
}
