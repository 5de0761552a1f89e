package simtest

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/internal/pipeline/triage"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A World builds the cluster of one run: it adds servers to an empty world, and
// returns the workload, the faults and the check. It is called once for each run, on
// any goroutine, and must not share variables between runs.
type World func(w *sim.World) scenarios.Setup

// Seeds is the number of seeds that a test runs. With -short it is a tenth of them,
// at least ten.
type Seeds uint64

// short returns the number of seeds with -short.
func (s Seeds) short() Seeds { return min(s, max(10, s/10)) }

// Run runs world with one seed after another, from 0, on all cores, and fails the test
// at the first run with a violation. That run is shrunk, explained and saved. Runs that
// earlier failures have saved under testdata/seedbed go first. [Options.Run] does the same with options.
func Run(t *testing.T, seeds Seeds, world World) {
	t.Helper()
	Options{}.Run(t, seeds, world)
}

// Run is like the function [Run], with these options.
func (o Options) Run(t *testing.T, seeds Seeds, world World) {
	t.Helper()
	checkVariables(t)
	settings, err := readSettings(os.Getenv)
	if err != nil {
		t.Fatal(err)
	}
	if seeds == 0 {
		t.Fatal("simtest.Seeds(0) tests nothing: want at least 1")
	}
	defer executor.KeepProcesses()()
	p := newProperty(t.Name(), world)
	if err := p.scenario.Check(settings.config); err != nil {
		t.Fatalf("%s: %v", setVariable, withKnownNames(err))
	}
	if err := settings.addOptions(o, p.scenario); err != nil {
		t.Fatal(err)
	}
	for _, note := range settings.notes {
		t.Log(note)
	}
	settings.config.Mixed = true
	p.settings, p.served, p.wantsFaults = settings, nextRun(t), o.wantFaults()
	served := executor.Served()
	if served == "" {
		defer p.writeSummary(t)
	}
	switch {
	case served == p.served: // for the hunt of another process
		if err := executor.Serve(t.Context(), p.scenario); err != nil {
			t.Fatal(err)
		}
	case served != "":
	case settings.doctor > 0:
		p.doctor(t)
	case settings.one:
		p.runOne(t)
	case settings.hunts > 0:
		p.measure(t)
	case p.runSaved(t):
		p.hunt(t, seeds)
	}
	if t.Failed() && len(settings.sabotage) > 0 {
		announce(t, "no sabotage was tried, since the test fails without it")
	}
}

// A property is a test's world as a scenario.
type property struct {
	test        string // full name of the test
	scenario    *scenarios.Scenario
	settings    settings
	served      string          // see nextRun
	wantsFaults bool            // its options do
	debugged    bool            // a debugger has been opened
	brokenSetup bool            // that has been reported
	summary     explain.Summary // of its results so far
	noClients   atomic.Bool     // the setup had no workload
}

func newProperty(test string, world World) *property {
	p := &property{test: test}
	p.scenario = scenarios.New(packagePath()+"."+test, func(w *sim.World) scenarios.Setup {
		setup := world(w)
		if len(w.Servers()) == 0 && p.wantsFaults {
			setup.Faults = "" // the options belong to the test as much as its Setup does, and there is nothing to hit
		}
		p.noClients.Store(setup.Workload.Store == nil && setup.Workload.Client == nil) //seedbed:allow only for a note
		return setup
	})
	return p
}

// firstRun returns the configuration of the run with which a hunt from this seed begins.
func (p *property) firstRun(t testing.TB, seed uint64) scenarios.Config {
	t.Helper()
	h := p.newHunt()
	h.From = seed
	config, err := h.First()
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	return config
}

// runOne runs one seed and records it. With -v it prints the trace.
func (p *property) runOne(t *testing.T) {
	t.Helper()
	seed := p.settings.seed
	config := p.firstRun(t, seed)
	config.Record, config.Guard = true, true
	result, err := executor.Run(t.Context(), p.scenario, config)
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	judge.Alone(result)
	if testing.Verbose() {
		t.Logf("trace of seed %d:\n%s", seed, wholeTrace(result))
	}
	if p.setupFails(t, result) {
		return
	}
	known := result.Verdict == checkers.Violated && judge.Known(p.settings.known, result.Violations)
	if result.Verdict != checkers.Violated || known { // otherwise that of the shrunk run is written
		if err := p.writeTrace(result); err != nil {
			t.Error(err)
		}
		p.noteUnusedParameters(t)
	}
	config.Record = false
	switch {
	case known:
		t.Logf("seed %d fails, as %s says\n    %s", seed, ignoreOption, explained(recorded{Result: result}))
	case result.Verdict == checkers.Violated:
		config.Guard = result.Violations[0].Guarded()
		t.Run(seedTest(seed), func(t *testing.T) {
			t.Helper()
			p.fail(t, triage.Failure{Config: config}, fmt.Sprintf("seed %d failed", seed), p.commandFor(seed, 1))
		})
	case result.Verdict == checkers.Unknown:
		t.Errorf("seed %d: unknown: %s", seed, readable(result.Reason))
	default:
		t.Logf("seed %d holds: %d events, %d operations, %v simulated, trace hash %v",
			seed, result.Counts.Events, result.Operations, result.Simulated, result.Hash)
		logShown(t, judge.FactsOf(result))
		p.debug(t, config)
		p.sabotageSeed(t, seed)
	}
}

// seedTest returns the name of the subtest for a seed.
func seedTest(seed uint64) string { return fmt.Sprintf("seed=%d", seed) }

// withKnownNames adds to an error about an unknown name the names that exist.
func withKnownNames(err error) error {
	var unknown *scenarios.UnknownError
	if errors.As(err, &unknown) {
		return fmt.Errorf("%w: want one of %s", err, strings.Join(unknown.Known, ", "))
	}
	return err
}

// runs counts the calls of Run by each test.
var runs sync.Map

// nextRun returns a text that identifies the current call of Run among those of the test binary.
func nextRun(t *testing.T) string {
	count, _ := runs.LoadOrStore(t.Name(), new(atomic.Int32))
	return fmt.Sprint(t.Name(), " ", count.(*atomic.Int32).Add(1))
}
