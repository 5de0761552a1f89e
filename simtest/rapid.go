package simtest

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/internal/pipeline/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Rapid checks a property of worlds whose choices are drawn and shrunk by rapid. The
// property adds nodes to an empty world, runs it and checks the result. Every violation of the
// world fails the property too. Rapid saves failures under testdata/rapid and runs them
// first the next time.
//
// As with [Run], the smallest failure is explained, and has a page with -artifacts and a trace with SEEDBED_TRACE. The
// test also fails if a run does not end, or if all its worlds together have tested nothing.
//
// Draw from rt between runs of the world, never inside a node or process: these have a
// Rand of their own, which rapid draws as well.
func Rapid(t *testing.T, property func(rt *rapid.T, w *sim.World)) {
	t.Helper()
	checkVariables(t)
	noteNoSabotage(t)
	search := &rapidSearch{t: t, check: property, property: newProperty(t.Name(), nil)}
	err := executor.Executor{}.Supervise(search.run)
	if err != nil {
		t.Fatalf("%s\n\nTo see its seed and what it has drawn: %s -rapid.v", notEnded(err), testCommand(t.Name()))
	}

	// If rapid or the property has stopped the test, that has ended only the goroutine of the search.
	switch {
	case t.Failed():
		search.reportFailure()
		t.FailNow()
	case t.Skipped():
		t.SkipNow()
	}
	conclude(t, search.facts())
}

// notEnded describes a run that the executor has given up.
func notEnded(err error) string {
	text := prose.Abridge(err.Error(), maxViolationLines)
	stuck, ok := errors.AsType[*executor.StuckError](err)
	if ok && !stuck.Outside {
		return text
	}
	return "unknown: " + text
}

// A rapidSearch is one call of [Rapid].
type rapidSearch struct {
	t        *testing.T
	check    func(*rapid.T, *sim.World)
	property *property // names the runs; its scenario can't make them

	tally    judge.Tally
	hasNodes bool
	smallest *scenarios.Result // the recorded run of the failure, or nil
}

func (s *rapidSearch) run(supervisor *executor.Supervisor) {
	rapid.Check(s.t, func(rt *rapid.T) {
		// Rapid fails the test when it has shrunk a failure, and then runs that once more to print it.
		reported := s.t.Failed()
		source := newRapidSource(rt)
		supervisor.Run(source, reported, func(w *sim.World) {
			if reported {
				defer s.keepFailure(rt, w)
			}
			s.drive(rt, w, source)
		})
	})
}

// drive runs the property in a world, and tells rapid the verdict.
func (s *rapidSearch) drive(rt *rapid.T, w *sim.World, source *rapidSource) {
	defer source.rethrow()
	s.check(rt, w)
	source.rethrow()
	w.End()

	// Rapid shrinks a failure only to others at the same line, so a violation never becomes a run that is unknown.
	r := s.resultOf(w)
	switch r.Verdict {
	case checkers.Unknown:
		rt.Fatalf("unknown: %s%s", prose.Abridge(r.Reason, maxViolationLines), source.describe())
	case checkers.Violated:
		first := r.Violations[0]
		headline, _, _ := strings.Cut(first.Message, "\n") // the report has the rest
		rt.Fatalf("%s: %s%s", first.Checker, headline, source.describe())
	}
	s.tally.Add(new(judge.TallyOf(r)))
	s.hasNodes = s.hasNodes || len(w.Servers())+len(w.Clients()) > 0
}

func (s *rapidSearch) resultOf(w *sim.World) *scenarios.Result {
	r := &scenarios.Result{Scenario: s.property.scenario.ID, Config: scenarios.Config{Source: w.Choices()}}
	friend.Of(r).Adopt(w)
	return r
}

// keepFailure keeps a recorded run for the report. It must be deferred, since a property fails by a panic.
func (s *rapidSearch) keepFailure(rt *rapid.T, w *sim.World) {
	thrown := recover()
	// Rapid also panics to skip a run, with a type of its own.
	crashed := thrown != nil && reflect.TypeOf(thrown).PkgPath() != reflect.TypeFor[rapid.T]().PkgPath()
	if len(w.Violations()) == 0 && (rt.Failed() || crashed) {
		message := "it has reported the errors above"
		if thrown != nil {
			message = fmt.Sprint(thrown)
		}
		w.Violate("property", "", "%s", message)
	}
	s.smallest = s.resultOf(w)
	if thrown != nil {
		panic(thrown)
	}
}

// reportFailure adds the report of Seedbed to that of rapid.
func (s *rapidSearch) reportFailure() {
	t, r := s.t, s.smallest
	t.Helper()
	switch {
	case r == nil: // no run has failed, but rapid has found too few valid ones
	case r.Verdict == checkers.Unknown:
		t.Errorf("unknown: %s", prose.Abridge(r.Reason, maxViolationLines))
	case r.Verdict == checkers.Holds:
		t.Error("the last run holds, so there is nothing to explain: either the property has failed t where it " +
			"should fail rt, or it depends on something outside of its world, such as the order of a map")
	default:
		if err := s.property.writeTrace(r); err != nil {
			t.Error(err)
		}
		page := s.property.page(t, r, r.Hash.String())
		t.Error(report(&triage.Case{Result: r}, "the smallest run that rapid has found", testCommand(t.Name()), page))
	}
}

// facts returns what the runs have shown, if all of them hold.
func (s *rapidSearch) facts() *judge.Facts {
	if s.hasNodes && s.tally.Counts.Events == 0 {
		s.tally.Evidence.Flaws = []string{"the property never ran its world: call World.RunFor or World.RunWhile in it"}
	}
	return &judge.Facts{Runs: s.tally.Runs, Basis: s.tally.Basis, Covered: s.tally}
}
