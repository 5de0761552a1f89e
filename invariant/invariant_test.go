package invariant_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func mustViolate(t *testing.T, r *runner.Result, words string) {
	t.Helper()
	if r.Verdict != checkers.Violated || r.Violations[0].Checker != "invariant" || !strings.Contains(r.Violations[0].Message, words) {
		t.Fatalf("got %s: %s%v, want a violated invariant with %q", r.Verdict, r.Reason, r.Violations, words)
	}
}

func TestEachRuleFindsItsBugWithoutAFault(t *testing.T) {
	for name, c := range map[string]struct {
		bug     bug
		declare declaration
		words   string
	}{
		"missing sync":  {bug{noSync: true}, durable, "sends stored, but it would restart without what that promises if it lost power now\nThat restart would change at b: n 1 → 0"},
		"missing write": {bug{noWrite: true}, durable, "if it lost power now"},
		"early commit":  {bug{noQuorum: true}, majority, "at most 1 of the 3 members keep what that promises: b lacks it; c lacks it"},
		"volatile copy": {bug{noSync: true}, majority, "a would restart without it if it lost power now"},
		"local answer":  {bug{noQuorum: true}, roundTrip, "after a round trip to only 1 server, and a quorum is 2"},
	} {
		t.Run(name, func(t *testing.T) { mustViolate(t, run(t, toy(c.bug, c.declare), noFaults), c.words) })
	}
}

func TestFlippedBitCountsOnlyIfTheSetupAllowsBitRot(t *testing.T) {
	flawed := bug{noChecksum: true}
	found := 0
	for seed := range uint64(10) {
		config := noFaults
		config.Seed = seed
		r := run(t, toy(flawed, durable), config)
		if r.Verdict == checkers.Violated {
			mustViolate(t, r, `and not halt, if a bit flipped at offset`)
			found++
		}
		mustHold(t, run(t, toy(flawed, durable, without("bitrot")), config))
	}
	if found == 0 {
		t.Error("no flip has shown that the file has no checksum")
	}
}

func TestCorrectCodeHoldsAndKeepsItsRuns(t *testing.T) {
	nothing := func(*sim.World, *invariant.Group[*server]) {}
	var crashed, flipped uint64
	for seed := range uint64(300) {
		config := runner.Config{Seed: seed, Mixed: true}
		checked, plain := run(t, toy(bug{}, allRules), config), run(t, toy(bug{}, nothing), config)
		mustHold(t, checked)
		if checked.Hash != plain.Hash {
			t.Fatalf("seed %d has another run with invariants", seed)
		}
		crashed += examined(checked, evidence.CrashedCopies)
		flipped += examined(checked, evidence.FlippedCopies)
	}
	if crashed == 0 || flipped == 0 {
		t.Errorf("%d second nodes, and %d with a flipped bit", crashed, flipped)
	}
}

// A seed samples the messages, but its failure must be that of its plan, or it could be neither shrunk nor replayed.
func TestFailureOfASeedIsThatOfItsPlan(t *testing.T) {
	s := toy(bug{noChecksum: true}, allRules)
	failures := 0
	for seed := range uint64(200) {
		searched := run(t, s, runner.Config{Seed: seed, Mixed: true})
		if searched.Verdict != checkers.Violated {
			continue
		}
		failures++
		config := searched.Config
		config.Plan = append(faults.Plan{}, searched.Plan...)
		replayed := run(t, s, config)
		if replayed.Hash != searched.Hash || fmt.Sprint(replayed.Violations) != fmt.Sprint(searched.Violations) {
			t.Errorf("seed %d: %v, but with its plan %v", seed, searched.Violations, replayed.Violations)
		}
	}
	if failures < 10 {
		t.Errorf("only %d seeds fail", failures)
	}
}

func TestSecondNodesLeaveHooksAndVariablesAlone(t *testing.T) {
	s := runner.Unwrap(scenarios.New("toy", func(w *sim.World) scenarios.Setup {
		starts, latest := 0, make(map[sim.NodeID]*server)
		log := scenarios.NewReplicas(w, "the starts")
		hook := func(s *server) {
			starts++
			latest[s.env.ID()] = s
			log.Applied(w.Name(s.env.ID()), 1, fmt.Sprint(s.n))
			w.Always("a server starts only at the beginning", w.Now() == 0)
			s.env.Send(1, raise{}) // a second node that got through would raise the number
		}
		setup := toyWorld(w, bug{onStart: hook}, allRules)
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			w.Always("each server has started once", starts == 3)
			w.Always("the test has the running node", latest[2] == w.Node(2))
			w.Always("the client and the three starts have raised the number", latest[1].n == 13)
			return checkers.Holds, nil
		}
		return setup
	}))
	r := run(t, s, noFaults)
	mustHold(t, r)
	if examined(r, evidence.CrashedCopies) < 10 {
		t.Errorf("only %d second nodes were started", examined(r, evidence.CrashedCopies))
	}
}

func TestHooksDontHideTheViolation(t *testing.T) {
	s := runner.Unwrap(scenarios.New("toy", func(w *sim.World) scenarios.Setup {
		log := scenarios.NewReplicas(w, "the starts")
		hook := func(s *server) {
			log.Applied(w.Name(s.env.ID()), 1, fmt.Sprint(w.Now()))
			w.Always("a server starts only at the beginning", w.Now() < time.Millisecond)
		}
		return toyWorld(w, bug{noSync: true, onStart: hook}, durable)
	}))
	mustViolate(t, run(t, s, noFaults), "if it lost power now")
}

func TestWhatCantBeStartedSafelyIsSaid(t *testing.T) {
	inVariable := runner.Unwrap(scenarios.New("toy", func(w *sim.World) scenarios.Setup {
		previous := make(map[sim.NodeID]*server)
		inherit := func(s *server) {
			if previous[s.env.ID()] != nil {
				s.n = previous[s.env.ID()].n
			}
			previous[s.env.ID()] = s
		}
		return toyWorld(w, bug{noWrite: true, onStart: inherit}, durable)
	}))
	running := runner.Unwrap(scenarios.New("toy", func(w *sim.World) scenarios.Setup {
		setup := toyWorld(w, bug{noSync: true}, durable)
		w.RunFor(time.Millisecond)
		return setup
	}))
	for words, s := range map[string]*runner.Scenario{
		"gets state from variables of the test": inVariable,
		"also runs it":                          running,
		"rules out crashes":                     toy(bug{noSync: true}, durable, without("crash")),
	} {
		gaps := strings.Join(mustHold(t, run(t, s, noFaults)).NotTested(), "\n")
		if !strings.Contains(gaps, "whether the invariants survive a power failure") || !strings.Contains(gaps, words) {
			t.Errorf("not tested: %q, want %q", gaps, words)
		}
	}
}

func TestNodeThatDoesNotStartOnItsCopyIsSaidWithoutSecrets(t *testing.T) {
	refuse := func(s *server) {
		if s.n > 0 {
			s.env.Halt(errors.New("can't log in with password=sesame"))
		}
	}
	result := run(t, toy(bug{onStart: refuse}, durable), noFaults)
	omissions := strings.Join(judge.FactsOf(result).Basis.Evidence.Omissions, "\n")
	if !strings.Contains(omissions, "does not start on a copy of its disk") || !strings.Contains(omissions, "password=***") {
		t.Errorf("omissions: %q", omissions)
	}
}

func TestRecoveryMayBeLeftToATimer(t *testing.T) {
	mustHold(t, run(t, toy(bug{lateRecovery: true}, allRules), noFaults))
}

func TestRuleWithoutAnOccasionIsUnknown(t *testing.T) {
	ofPointers := func(_ *sim.World, g *invariant.Group[*server]) {
		invariant.Durable(g, "it is kept", func(*stored, *server, *server) bool { return false })
	}
	verdict, why := mustHold(t, run(t, toy(bug{}, ofPointers), noFaults)).Verdict()
	if verdict != checkers.Unknown || !strings.Contains(why.Text, `the invariant "it is kept" has examined nothing`) {
		t.Errorf("got %s: %s", verdict, why.Text)
	}
}

func TestRuleThatAnEmptyDiskSatisfiesIsListed(t *testing.T) {
	declare := func(w *sim.World, g *invariant.Group[*server]) {
		durable(w, g)
		invariant.Durable(g, "of the sender", func(m stored, sender, _ *server) bool { return sender.n >= m.N })
	}
	facts := mustHold(t, run(t, toy(bug{}, declare), noFaults))
	facts.Runs = 2 // a single run gets no advice
	gaps := strings.Join(facts.NotTested(), "\n")
	if !strings.Contains(gaps, `invariant "of the sender", which was always true of a server with an empty disk`) ||
		strings.Contains(gaps, `"it is kept"`) {
		t.Errorf("not tested: %q", gaps)
	}
}

func TestValuesAreComparedAcrossCrashes(t *testing.T) {
	grows := func(_ *sim.World, g *invariant.Group[*server]) {
		invariant.Grows(g, "it grows", func(m store, _ *server, say func(string, int)) { say("n", m.N) })
	}
	unique := func(w *sim.World, g *invariant.Group[*server]) {
		invariant.Unique(g, "a number is used once", func(m store, _ *server, say func(int, time.Duration)) { say(m.N, w.Now()) })
	}
	whileUp := func(_ *sim.World, g *invariant.Group[*server]) {
		invariant.GrowsWhileUp(g, "it grows", func(s *server, say func(string, int)) { say("n", s.n) })
	}
	crash := runner.Config{Plan: faults.Plan{{At: 3 * time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}}
	crash.Plan = append(faults.Plan{{Fault: faults.Steady{}}}, crash.Plan...)

	mustViolate(t, run(t, toy(bug{noWrite: true}, grows), crash), "a sends store, which gives the key n the value 1, but a gave it the value")
	mustViolate(t, run(t, toy(bug{noWrite: true}, unique), crash), "a sends store, which gives the key 1 the value")
	mustHold(t, run(t, toy(bug{noWrite: true}, whileUp), crash))
	mustHold(t, run(t, toy(bug{}, grows), crash))
	mustHold(t, run(t, toy(bug{}, unique), crash))

	reset := func(s *server) { s.env.After(3*time.Second, func() { s.n = 0 }) }
	mustViolate(t, run(t, toy(bug{onStart: reset}, whileUp), noFaults), "the number for n goes back from")
}

func TestMembersReplaceTheGroup(t *testing.T) {
	declare := func(w *sim.World, g *invariant.Group[*server]) {
		g.Members = func(sender *server) []sim.NodeID { return sender.all[:1] }
		majority(w, g)
	}
	mustHold(t, run(t, toy(bug{noQuorum: true}, declare), noFaults))
}

func TestPanicOfARuleIsItsViolation(t *testing.T) {
	var none []int
	promise := func(_ *sim.World, g *invariant.Group[*server]) {
		invariant.Durable(g, "it is kept", func(m stored, _, _ *server) bool { return none[m.N] == 0 })
	}
	claim := func(_ *sim.World, g *invariant.Group[*server]) {
		invariant.Unique(g, "it is one", func(m stored, _ *server, say func(int, int)) { say(m.N, none[m.N]) })
	}
	mustViolate(t, run(t, toy(bug{}, promise), noFaults), "the function panics: runtime error: index out of range")
	mustViolate(t, run(t, toy(bug{}, claim), noFaults), "its function panics at")
}

func TestKeyThatIsSaidOnlyOnceHoldsWithANote(t *testing.T) {
	once := func(_ *sim.World, g *invariant.Group[*server]) {
		said := 0
		invariant.Unique(g, "a vote", func(_ store, _ *server, say func(int, int)) {
			said++
			say(said, 0)
		})
	}
	r := run(t, toy(bug{}, once), runner.Config{Plan: faults.Plan{}})
	mustHold(t, r)
	facts := judge.FactsOf(r)
	facts.Runs = 2 // a single run gets no advice
	verdict, _ := facts.Verdict()
	if notes := strings.Join(facts.Unused(), "\n"); verdict != checkers.Holds || !strings.Contains(notes, `"a vote", for which no key was said twice`) {
		t.Errorf("got %v, with the notes %q", verdict, notes)
	}
}

func TestVariablesOutsideTheWorldBelongToTheOneThatRuns(t *testing.T) {
	var latest *sim.World
	s := toy(bug{}, func(w *sim.World, g *invariant.Group[*server]) {
		durable(w, g)
		latest = w
		w.At(time.Second, func() { latest.Always("the test is heard", false) })
	})
	found := run(t, s, noFaults).Violations
	if len(found) == 0 || found[0].Kind != "the test is heard" {
		t.Errorf("got %v, want the assertion of the test", found)
	}
}

// sharingVariable returns a toy whose second nodes set a variable of the test. It asserts that the variable has a value.
func sharingVariable(want bool) *runner.Scenario {
	var world *sim.World
	isSet := false
	onStart := func(s *server) { isSet = isSet || world.Node(s.env.ID()) != sim.Node(s) }
	return toy(bug{onStart: onStart}, func(w *sim.World, g *invariant.Group[*server]) {
		durable(w, g)
		world, isSet = w, false
		w.At(4*time.Second, func() { w.Always("the variable is right", isSet == want) })
	})
}

func TestSecondNodesCauseNoViolation(t *testing.T) {
	mustHold(t, run(t, sharingVariable(false), noFaults))
}

func TestSecondNodesDontHideAViolationFromASearch(t *testing.T) {
	s := sharingVariable(true)
	for seed := range uint64(40) {
		r := run(t, s, runner.Config{Seed: seed, Parameters: map[string]string{"faults": "crash"}})
		if r.Verdict == checkers.Violated && examined(r, evidence.Assertions) > 10 {
			return
		}
	}
	t.Error("no seed in which the rule was checked has failed")
}
