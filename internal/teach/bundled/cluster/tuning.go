package cluster

import (
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Tuning returns the choices that draw options. With tuning=fixed all of them are benign,
// which gives the defaults.
func Tuning(w *sim.World, values runner.Values, of string) *choice.Stream {
	if values["tuning"] == "fixed" {
		return choice.NewStream(choice.Zero{}, "tuning", of)
	}
	return choice.NewStream(w.Choices(), "tuning", of)
}
