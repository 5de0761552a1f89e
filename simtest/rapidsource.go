package simtest

import (
	"fmt"
	"strings"

	"pgregory.net/rapid"

	"seedbed.example/sim/choice"
)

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

// describe returns a line for each choice that was not benign.
func (s *rapidSource) describe() string {
	var b strings.Builder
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
	return readable(b.String())
}
