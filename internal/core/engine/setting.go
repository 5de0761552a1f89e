package engine

import (
	"fmt"
	"slices"

	"seedbed.example/sim/choice"
)

// Choose returns one of the values of a setting of the system under test, so that different seeds test different
// configurations.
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
