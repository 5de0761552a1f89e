package sim

import (
	"fmt"
	"slices"

	"seedbed.example/sim/choice"
)

// Choose returns one of the values of a setting of the system under test, so that different seeds test
// different configurations:
//
//	config.PreVote = sim.Choose(w, "pre-vote", false, true)
//
// The first value is the default. Shrinking restores it if the run still fails. Reports print
// the values, so use strings, numbers or booleans.
// A value that is given twice is twice as likely. Within a run, equal calls return the same value.
func Choose[T any](w *World, setting string, first T, others ...T) T {
	value := first
	if i := choice.NewStream(w.Choices(), "settings", setting).N(uint64(1 + len(others))); i > 0 {
		value = others[i-1]
	}
	if t := w.trace; t != nil {
		if s := (Setting{setting, fmt.Sprint(value), fmt.Sprint(first)}); !slices.Contains(t.Settings, s) {
			t.Settings = append(t.Settings, s)
		}
	}
	return value
}

// A Setting is the result of a call of [Choose].
type Setting struct{ Name, Value, Default string }
