package simtest

import (
	"fmt"
	"os"
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
)

// RapidRun is [Run] for a world whose sizes and settings rapid draws. Each check of rapid calls draw once, and runs the world
// that it returns with this number of seeds. The world must not draw from rt.
//
//	simtest.RapidRun(t, 10, func(rt *rapid.T) simtest.World {
//		servers := rapid.IntRange(1, 5).Draw(rt, "servers")
//		return func(w *sim.World) scenarios.Setup { return cluster(w, servers) }
//	})
//
// Rapid shrinks the draws of a failure. The run is then shrunk, explained and saved as those of Run are, with its list of
// steps. More seeds make it likelier that a smaller world is found to fail too.
//
// The repro files under testdata/seedbed run first. They have the label and the value of each draw, so they outlive new
// draws and other ranges. A replay makes rapid draw each saved value again, with up to 1,000 random tries for each. If a
// value can't be drawn again, or the file comes from Run and so has no draws, the replay tries up to 40 other sets of values
// and says so. So draw is called many times for a file, and should do little besides drawing.
func RapidRun(t *testing.T, seeds Seeds, draw func(rt *rapid.T) World) {
	t.Helper()
	p := newProperty(t, nil)
	defer p.watchEnding(t)()
	defer p.beginSummary()()
	defer divertOutput(t)()
	p.checkVariables(t)
	p.checkRapid(t)
	p.draw, p.settings.config.Mixed = draw, true
	p.noteVariablesOfRun(t)
	switch {
	case seeds == 0:
		p.fatal(t, "simtest.Seeds(0) tests nothing: want at least 1")
	case t.Failed():
		t.Fatal("the worlds are not run, since rapid needs a test that has not failed yet")
	}
	if file := os.Getenv(replayVariable); file != "" {
		p.replayOne(t, file)
		return
	}

	search := &drawnSearch{t: t, property: p, seeds: seeds, saved: rapidFiles(t.Name()), lastStart: lastStart(t)}
	if !search.runSaved() {
		if t.Failed() {
			t.FailNow() // as rapid does
		}
		return
	}
	defer search.reportFailure() // rapid ends the test if it finds one
	rapid.Check(t, search.check)

	t.Logf("%s of %s hold", prose.Count(search.tally.Runs, "run"), prose.Count(search.held, "world"))
	p.noteMismatch(t, search.mismatch)
	p.noteRapidSeed()
	facts := &judge.Facts{Runs: search.tally.Runs, Basis: search.tally.Basis, Covered: search.tally}
	facts.Doubt = p.shortfall(t, search.held)
	p.conclude(t, facts)
}

// A drawnSearch is one call of [RapidRun].
type drawnSearch struct {
	t         *testing.T
	property  *property // has the world of the latest check
	seeds     Seeds
	saved     []string  // the files of earlier failures
	lastStart time.Time // of a check, or zero

	held     uint64 // checks, before the first that has failed
	tally    judge.Tally
	mismatch *explore.Mismatch // the first run that was another when it was repeated

	failed *explore.Report // the latest hunt with a failure
	world  World           // of that hunt
	tape   *tape           // from which that was drawn; nil unless rapid has repeated it
}

// check hunts in one world.
func (s *drawnSearch) check(rt *rapid.T) {
	p := s.property
	tape := newTape(rt)
	world := p.draw(rt)
	if world == nil {
		rt.Fatal("the function returns no world")
	}
	first := firstSeed(withoutLog(rt, "first seed"))
	if s.failed == nil && s.held > 0 && !s.lastStart.IsZero() && time.Now().After(s.lastStart) {
		return // it does not count, so the verdict says that the time has run out
	}

	p.setWorld(world)
	h := p.newHunt()
	h.From, h.Seeds = first, uint64(s.seeds)
	h.Process = nil   // another process would draw another world
	if s.t.Failed() { // rapid is making its last check, and the test can tell nothing more about the runs
		h.Test = nil
	}
	draws, failedBefore := drawsOf(rt), s.t.Failed()
	report, err := h.Run(s.t.Context())
	switch { // Rapid could shrink neither.
	case drawsOf(rt) != draws:
		s.failed = nil
		p.fatal(s.t, "the world has drawn from rt: want all draws in the function that returns the world")
	case s.t.Failed() && !failedBefore:
		s.failed = nil
		p.fatal(s.t, "a run has failed t, so it can't be shrunk: use World.Always or Env.Always in its place")
	}

	// Rapid shrinks a failure only to others with the same stack, so each kind has its own line here.
	switch {
	case report != nil && len(report.Failures) > 0:
		s.failed, s.world, s.tape = report, world, tape
		failure := &report.Failures[0]
		rt.Fatalf("seed %d: %s", failure.Seed, headline(failure.Violations[0]))
	case err != nil:
		rt.Fatal(readable(withKnownNames(err).Error()))
	case report.Diagnosis.Mistake.Exists():
		p.failSetup(s.t, report.Diagnosis.Mistake, "")
		s.t.FailNow() // and not rt, or rapid would shrink the world and save it
	case len(report.Unknown) > 0:
		rt.Fatalf("seed %d: unknown: %s", report.Unknown[0], readable(report.Reason()))
	case s.failed == nil:
		s.held++
		s.tally.Add(&report.Tally)
		if s.mismatch == nil {
			s.mismatch = h.Repeat(s.t.Context(), report)
		}
	}
}

// firstSeed draws the first seed of a check. Those of about 2^30 are equally likely, so more checks bring new runs.
func firstSeed(rt *rapid.T) uint64 {
	const seedBits = 30
	first := uniform(rt, 1<<seedBits) // which has only maxBits bits, the highest
	if !canDraw(rt) {                 // some stored files end here
		return first
	}
	for position := seedBits - maxBits - 1; position >= 0; position-- {
		if bit.Draw(rt, "") {
			first += 1 << position
		}
	}
	return first
}

// canDraw draws a bit, and reports false if rapid is repeating numbers and has none left. It says that with a panic.
func canDraw(rt *rapid.T) (can bool) {
	defer func() { _ = recover() }()
	bit.Draw(rt, "")
	return true
}

// reportFailure adds the report of Seedbed to that of rapid, if a run has failed.
func (s *drawnSearch) reportFailure() {
	s.t.Helper()
	if s.failed == nil {
		return
	}
	s.property.setWorld(s.world)
	s.property.draws = nil // they may be those of a saved failure
	if s.tape != nil {
		s.property.draws = drawer{s.t, s.property.draw}.call(s.tape.numbers, nil)
	}
	what := fmt.Sprintf("seed %d fails in the smallest world that rapid has found", s.failed.Failures[0].Seed)
	s.property.fail(s.t, s.failed.FirstFailure(), what, rapidCommand(s.t.Name(), s.saved))
}

// drawsOf returns how many values rt has drawn, or 0 if this version of rapid does not count them in that unexported field.
func drawsOf(rt *rapid.T) int64 {
	draws := reflect.ValueOf(rt).Elem().FieldByName("draws")
	if !draws.CanInt() {
		return 0
	}
	return draws.Int()
}
