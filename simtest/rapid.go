package simtest

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Rapid checks a property of worlds whose choices are drawn and shrunk by rapid. The
// property adds nodes to an empty world, runs it and checks the result. Every violation of the
// world fails the property too. Rapid saves failures under testdata/rapid and runs them
// first the next time. As with [Run], the test also fails if all its worlds together have tested nothing.
//
// Draw from rt between runs of the world, never inside a node or process: these have a
// Rand of their own, which rapid draws as well.
func Rapid(t *testing.T, property func(rt *rapid.T, w *sim.World)) {
	t.Helper()
	checkVariables(t)
	noteNoSabotage(t)
	defer executor.KeepProcesses()()
	var tally judge.Tally
	hasNodes, origin := false, surroundings.NewOrigin()
	rapid.Check(t, func(rt *rapid.T) {
		source := newRapidSource(rt)
		w := scenarios.NewWorld(sim.Options{Choices: source})
		// A property can't be repeated, so its machines must be kept apart at the first attempt.
		friend.Of(w).SetSurroundings(surroundings.Run{Thorough: true, Origin: origin})
		defer w.Close()
		defer source.rethrow()
		property(rt, w)
		source.rethrow()
		if !w.End() {
			rt.Fatalf("%s", source.describe(w))
		}
		tally.Add(new(judge.TallyOfWorld(w)))
		hasNodes = hasNodes || len(w.Servers())+len(w.Clients()) > 0
	})
	if t.Failed() {
		return
	}
	if hasNodes && tally.Counts.Events == 0 {
		tally.Evidence.Flaws = []string{"the property never ran its world: call World.RunFor or World.RunWhile in it"}
	}
	conclude(t, &judge.Facts{Runs: tally.Runs, Basis: tally.Basis, Covered: tally})
}

// A rapidSource answers the choices of a world with what rapid draws.
type rapidSource struct {
	*drawnSource
	thrown any // the value of rapid's panic, when it has nothing left to draw
}

func newRapidSource(rt *rapid.T) *rapidSource {
	quiet := withoutLog(rt)
	s := &rapidSource{}
	s.drawnSource = newDrawnSource(rapid.Uint64().Draw(quiet, ""), func(_ *choice.Topic, n uint64) uint64 { return s.drawOne(quiet, n) })
	return s
}

// drawOne draws one answer. The engine would take a panic of rapid for one of the node
// that made the choice. So the panic is kept for later, and the run goes on with benign
// answers.
func (s *rapidSource) drawOne(rt *rapid.T, n uint64) (answer uint64) {
	if s.thrown != nil {
		return 0
	}
	defer func() {
		if s.thrown = recover(); s.thrown != nil {
			answer = 0
		}
	}()
	return uniform(rt, n)
}

// rethrow panics with the value that was kept.
func (s *rapidSource) rethrow() {
	if s.thrown != nil {
		panic(s.thrown)
	}
}

// withoutLog returns a T that draws from the same bits and logs nothing. A run has
// hundreds of choices; those that matter are printed at the end.
func withoutLog(rt *rapid.T) *rapid.T {
	return rapid.Custom(func(inner *rapid.T) hidden {
		bit.Draw(inner, "") // a generator must draw something
		return hidden{inner}
	}).Draw(rt, "choices of the world").T
}

// hidden is a T that rapid logs as a short note.
type hidden struct{ *rapid.T }

// GoString implements [fmt.GoStringer].
func (hidden) GoString() string { return "printed below, unless all are benign" }

// maxChoices is the number of choices printed for a failing run.
const maxChoices = 12

// describe describes a failing run: its violations, and the choices that were not benign.
func (s *rapidSource) describe(w *sim.World) string {
	var b strings.Builder
	for i, v := range w.Violations() {
		if i > 0 {
			b.WriteByte('\n')
		}
		if reason.Kind(v.Checker) == reason.Unsupported {
			b.WriteString("unknown: ")
		}
		fmt.Fprintf(&b, "%s: at %v: %s", v.Checker, v.At, prose.Abridge(v.Message, maxViolationLines))
	}
	count := 0
	for _, o := range s.overrides() {
		if o.Value == 0 {
			continue
		}
		if count++; count <= maxChoices {
			fmt.Fprintf(&b, "\n    choice %v: %d", o.Key, o.Value)
		}
	}
	if count > maxChoices {
		fmt.Fprintf(&b, "\n    (and %d more choices that were not benign)", count-maxChoices)
	}
	return b.String()
}
