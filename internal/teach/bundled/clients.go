package bundled

import (
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// The operations of clients, by the model of the store.
var (
	consensusFunctions = []history.Function{history.Propose, history.Propose, history.Read}
	// versionFunctions write distinct values, which show how stale a read is.
	versionFunctions = []history.Function{
		history.Read, history.Read, history.Read, history.Read, history.Read,
		history.Write, history.Write, history.Write, history.Write,
		history.CAS,
	}
)

// withDefaults returns parameters with other defaults, by name.
func withDefaults(parameters []runner.Parameter, values map[string]string) []runner.Parameter {
	for i := range parameters {
		if value, ok := values[parameters[i].ID]; ok {
			parameters[i].Default = value
		}
	}
	return parameters
}
