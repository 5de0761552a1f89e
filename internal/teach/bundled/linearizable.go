package bundled

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

type finalCheck = func() (checkers.Verdict, []checkers.Violation)

// linearizableParameter is for a store that some of its settings make weaker.
func linearizableParameter() runner.Parameter {
	const summary = "when the history must be linearizable: if the other parameters promise it, or always"
	return runner.Demand(runner.OneOf("linearizable", summary, "promised", "always"))
}

// withLinearizability returns a check that begins with that of linearizability, if the parameter demands it.
func withLinearizability(w *sim.World, values runner.Values, model string, own finalCheck) finalCheck {
	if values["linearizable"] != "always" {
		return own
	}
	linearizable := runner.Linearizable(w, model)
	return func() (checkers.Verdict, []checkers.Violation) {
		verdict, found := linearizable()
		if verdict != checkers.Holds {
			return verdict, found
		}
		return own()
	}
}
