package simtest

import (
	"fmt"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"seedbed.example/sim/choice"
)

// A rapidSource answers the choices of a world with what rapid draws.
type rapidSource struct {
	*drawnSource
	seed   uint64 // of the choices that are not drawn one by one
	tape   *tape  // nil unless the run is the one that is reported
	thrown any    // the value of rapid's panic, when it has nothing left to draw
}

func newRapidSource(rt *rapid.T) *rapidSource {
	quiet := withoutLog(rt, "choices of the world")
	s := &rapidSource{seed: rapid.Uint64().Draw(quiet, "")}
	s.drawnSource = newDrawnSource(s.seed, func(_ *choice.Topic, n uint64) uint64 { return s.drawOne(quiet, n) })
	return s
}

// drawOne draws one answer. The engine would take a panic of rapid for one of the node
// that made the choice. So the panic is kept for later, and the run goes on with benign
// answers.
func (s *rapidSource) drawOne(rt *rapid.T, n uint64) (answer uint64) {
	if s.thrown != nil {
		return 0
	}
	if s.tape != nil {
		defer s.tape.skipSince(s.tape.position())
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
// hundreds of choices; the report shows what they have done.
func withoutLog(rt *rapid.T, label string) *rapid.T {
	return rapid.Custom(func(inner *rapid.T) hidden {
		bit.Draw(inner, "") // a generator must draw something
		return hidden{inner}
	}).Draw(rt, label).T
}

// hidden is a T that rapid logs as a short note.
type hidden struct{ *rapid.T }

// GoString implements [fmt.GoStringer].
func (hidden) GoString() string { return "see the steps below" }

// describe returns a line for each choice that was not benign, if there are so few that they mean something.
func (s *rapidSource) describe() string {
	const few = 6
	chosen := slices.DeleteFunc(s.overrides(), func(o choice.Override) bool { return o.Value == 0 })
	if len(chosen) > few {
		return fmt.Sprintf("\n    (%d choices of the world were not benign)", len(chosen))
	}
	var b strings.Builder
	for _, o := range chosen {
		fmt.Fprintf(&b, "\n    choice %v: %d", o.Key, o.Value)
	}
	return readable(b.String())
}
