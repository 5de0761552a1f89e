package strategy

import (
	"slices"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/executor"
)

// smallCluster has the parameters of an exhaustive search that nobody has set. The number of runs grows with the number of
// messages, and with its square for two deviations.
var smallCluster = map[string]string{"nodes": "3", "clients": "2", "operations": "4", "span": smallSpan.String()}

const smallSpan = 400 * time.Millisecond

// reduceDefaults replaces the defaults that the scenario declares.
func (x *exhaustive) reduceDefaults() {
	for _, p := range x.scenario.Parameters {
		if p.Default != "" {
			x.reduce(p.ID)
		}
	}
}

// reduceSetup replaces the other defaults, and reports whether there were any. Only a run shows which sizes the Setup of a
// world leaves open.
func (x *exhaustive) reduceSetup(first *executor.Outcome) bool {
	own := map[string]bool{
		"clients": first.OwnSizes.Clients, "operations": first.OwnSizes.Operations, "span": first.OwnSizes.Span,
	}
	before := len(x.reduced)
	for _, p := range x.scenario.Parameters {
		used := first.Values[p.ID] != ""
		if p.Default == "" && used && !own[p.ID] {
			x.reduce(p.ID)
		}
	}
	return len(x.reduced) > before
}

// reduce gives a parameter its value in smallCluster, if it has one and is not set.
func (x *exhaustive) reduce(parameter string) {
	value := smallCluster[parameter]
	if value == "" || x.base.Parameters[parameter] != "" {
		return
	}
	isLate := func(e faults.Entry) bool { return e.At >= smallSpan }
	if parameter == "span" && slices.ContainsFunc(x.base.Plan, isLate) { // the given plan would not fit
		return
	}
	x.base = withDefault(x.scenario, x.base, parameter, value)
	if x.base.Parameters[parameter] != "" {
		x.reduced = append(x.reduced, parameter+"="+value)
	}
}
