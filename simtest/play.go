package simtest

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Play makes one run of a world, in which a script decides what happens. The run has no other faults, and the clients of its
// workload begin only the operations that the script gives them. After the script, the servers are healed and the run is checked
// like any other. A failure gets the usual report. It is neither shrunk nor saved, since the script repeats it.
//
// Each [sim.Choose] of the world returns its first value. The guide is docs/guides/scripts.md.
func Play(t *testing.T, world World, script func(s *sim.Script)) {
	t.Helper()
	Fixture{World: world}.Play(t, script)
}

// A Fixture has the world of a script, and the settings of its run. The tests that Seedbed writes for failures have one.
type Fixture struct {
	// World builds the world in which the script is played. Set exactly one of World, Scenario and Test.
	World World
	// Scenario is the scenario in whose world the script is played, in place of World.
	Scenario *scenarios.Scenario

	// Test is a test that passes its world to [Run]. Set it in place of World if that world has no name of its own. The test is
	// called, and its calls of Run do nothing, except for the one that Subtest and Call select, which plays the script.
	Test    func(t *testing.T)
	Subtest string // the subtest of Test that calls Run, such as "raft/three"; by default Test itself
	Call    int    // how many calls of Run in Subtest come before the one that plays the script

	Mistake    string            // the bug that is injected into a Scenario, or ""
	Parameters map[string]string // values as in [Options.Parameters], or the parameters of a Scenario
	Plan       string            // faults besides those of the script, such as of clocks and disks, in the JSON of a plan file

	// Choices says how the random choices outside the calls of the script are made, such as those of [sim.Choose] and of
	// Client.Rand. It is the text of a [choice.Mode]. The default is "calm 0".
	Choices   string
	Seed      uint64            // makes the choices if Choices is "seed"
	Overrides []choice.Override // answers to single choices, which replace those of Choices

	// KeepLimits confines the script to the runs that a search could make. A timer or a message that must not wait any longer
	// is then handled, although the script has no call for it. A fault that the Setup rules out can't be injected.
	//
	// If the run holds, and the script has called MayRefuse or is nil, Play then searches near it, as it does near a saved failure.
	// It calls the script again for each of those runs, which may skip its calls. So check with Script.Expect, and not with t.Error.
	KeepLimits bool
}

// Play is like the function [Play], with this fixture. If script is nil, the run follows the plan as a run of a search does.
func (f Fixture) Play(t *testing.T, script func(s *sim.Script)) {
	t.Helper()
	switch {
	case executor.Served() != "": // this process serves a call of Run
	case f.Test != nil && f.World == nil && f.Scenario == nil:
		f.playInTest(t, script)
	case f.Test == nil && (f.World == nil) != (f.Scenario == nil):
		f.play(t, script, Options{})
	default:
		t.Fatal("simtest.Fixture: want exactly one of World, Scenario and Test")
	}
}

// play plays the script in the world of the fixture. The options are those with which its Test has called Run.
func (f Fixture) play(t *testing.T, script func(*sim.Script), o Options) {
	t.Helper()
	p := newProperty(t, f.World)
	if f.Scenario != nil {
		p.scenario = runner.Unwrap(f.Scenario)
	}
	defer p.watchEnding(t)()
	defer p.beginSummary()()
	defer divertOutput(t)()
	p.checkVariables(t)
	p.settings.debug, p.scripted = os.Getenv(debugVariable), true
	config, err := f.config(script)
	if err != nil {
		p.fatal(t, err.Error())
	}
	handler, _ := strconv.Atoi(os.Getenv(breakVariable))
	if handler > 0 && !f.KeepLimits { // the test that has started this one has given the report
		p.breakAt(t, config, handler)
		return
	}

	command := testCommand(p.test)
	result, err := p.runAlone(t, config)
	if err != nil {
		p.endWithError(t, err, command)
	}
	refusal, what := result.Refusal(), "the script fails"
	nearby, err := f.searchNear(t, p, o, result)
	if err != nil {
		p.endWithError(t, err, command)
	}
	if nearby != nil && nearby.Result != result {
		result, what = nearby.Result, "the test still fails: its own run holds, but "+readable(nearby.Renewal)
	}
	if handler > 0 { // that report may be about a run of the search
		p.breakAt(t, result.Config, handler)
		return
	}

	if err := p.writeTrace(result); err != nil {
		t.Error(err)
	}
	if refusal != "" {
		p.note(t, "the script has ended early, as MayRefuse allows: the system has refused the call at "+readable(refusal))
	}
	judge.Played(result)
	switch result.Verdict {
	case checkers.Violated:
		run := recorded{Result: result}
		account, files := explained(run), p.page(t, run, "script")+p.writeDisks(t, result)
		t.Error(report(new(triage.Case), account, what, command+p.debugLine(result, ""), files))
		p.noteFailure(account, "The script fails", command)
	case checkers.Unknown:
		p.failWith(t, "unknown: "+readable(result.Reason))
	default:
		t.Logf("the run holds; checked: %s", judge.FactsOf(result).Basis.Evidence.Summary())
		p.noteSearch(t, nearby)
	}
	p.debug(t, result, "")
}

func (f Fixture) config(script func(*sim.Script)) (config runner.Config, err error) {
	config = runner.Config{
		Mistake: f.Mistake, Parameters: f.Parameters, Seed: f.Seed, Overrides: f.Overrides,
		Script: script, KeepLimits: f.KeepLimits, Mixed: true, Record: true,
	}
	if script != nil {
		config.Steps = new(steplist.List)
	}
	if err := config.Choices.UnmarshalText([]byte(cmp.Or(f.Choices, "calm 0"))); err != nil {
		return config, fmt.Errorf("simtest.Fixture.Choices: %w", err)
	}
	plan, err := faults.ReadPlan(strings.NewReader(cmp.Or(f.Plan, "[]")))
	if err != nil {
		return config, fmt.Errorf("simtest.Fixture.Plan: %w", err)
	}
	config.Plan = append(faults.Plan{}, plan...) // a nil plan would be drawn
	return config, nil
}

// A borrower is a script that waits for the world of another test.
type borrower struct {
	fixture Fixture
	script  func(*sim.Script)
	calls   atomic.Int32 // of Run in the subtest so far
}

// borrowers has those that are running, by the names of their tests.
var borrowers sync.Map

func (f Fixture) playInTest(t *testing.T, script func(*sim.Script)) {
	t.Helper()
	b := &borrower{fixture: f, script: script}
	borrowers.Store(t.Name(), b)
	t.Cleanup(func() { // parallel subtests have ended only by then
		borrowers.Delete(t.Name())
		if int(b.calls.Load()) <= f.Call && !t.Skipped() {
			t.Errorf("the script was not played: Fixture.Test has called simtest.Run %d times in the subtest %q, and Fixture.Call is %d",
				b.calls.Load(), f.Subtest, f.Call)
		}
	})
	f.Test(t)
}

// lend reports whether a call of [Run] belongs to a [Fixture.Test], and so is to make no search. It plays the script if this is the
// call that the fixture names.
func lend(t *testing.T, o Options, world World) (isLent bool) {
	t.Helper()
	elements := strings.Split(t.Name(), "/")
	for i := range elements {
		found, ok := borrowers.Load(strings.Join(elements[:i+1], "/"))
		if !ok {
			continue
		}
		b := found.(*borrower)
		f := b.fixture
		if strings.Join(elements[i+1:], "/") == f.Subtest && int(b.calls.Add(1)) == f.Call+1 {
			f.World = world
			f.play(t, b.script, o)
		}
		return true
	}
	return false
}
