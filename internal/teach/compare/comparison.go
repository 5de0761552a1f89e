package compare

import (
	"io"
)

// A Comparison answers a question by running several designs in the same simulation.
type Comparison struct {
	ID, Question string
	Setup        string // of the simulation, in lines
	OfDesigns    bool   // it compares [Designs], of which Run can be given some

	// Run runs a seed. If only is not empty, it has the prefixes of the names of the designs to run.
	Run func(seed uint64, only []string) (Report, error)

	Sliders []Slider // the parameters that [Draw] can change
	draw    drawing
}

// A Report is the result of a comparison.
type Report struct {
	JSON  map[string]any
	Print func(Printer) // the same for people
}

// A Printer is where a report is printed. Rows does what depends on the terminal.
type Printer struct {
	Out  io.Writer
	Rows func([]Row) // prints them to Out
}

// A Row is a name and what it means.
type Row struct{ Name, Text string }

// All returns all comparisons.
func All() []Comparison {
	return []Comparison{
		capComparison(), pacelcComparison(),
		experimentComparison(retriesExperiment, retriesLoad, retriesTimeout, retriesPause, retriesBudget),
		experimentComparison(breakerExperiment, breakerLoad, breakerWorkers, breakerPause),
		experimentComparison(bulkheadExperiment, bulkheadLimit, bulkheadDelay),
		experimentComparison(deadlinesExperiment, deadlinesLoad, deadlinesShedding),
		experimentComparison(herdExperiment, herdLoad, herdCapacity),
		experimentComparison(balancingExperiment, balancingLoad, balancingCapacity),
		experimentComparison(rolloutExperiment, rolloutLoad, rolloutWork),
		experimentComparison(identityExperiment, identitySkew, identityOutage),
		experimentComparison(costExperiment, costStart, costBusy),
		alertsComparison(), migrationComparison(), compactionComparison(), shardingComparison(),
		isolationComparison(), commitComparison(), deliveryComparison(),
	}
}
