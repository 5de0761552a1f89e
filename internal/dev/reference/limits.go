package main

import (
	"fmt"
	"go/constant"
	"go/types"
	"strings"
	"time"

	"github.com/dustin/go-humanize"
)

// limits are the constants that a user can run into: the directory of the package, the name, and what it limits.
var limits = []struct{ dir, name, what, beyond string }{
	{"internal/core/engine", "DefaultEventLimit", "events in a run, unless `EventLimit` is set", "a violation of `event limit`"},
	{"internal/core/engine", "callLimit", "calls of its `Env` by one handler of a node", "a violation of `event limit`"},
	{"internal/core/engine", "bytesPerCall", "written bytes that count as one more call", "the same"},
	{"internal/core/engine", "pendingLimit", "messages in flight, and likewise pending timers, plus 2,000 × *n*", "a violation of `event limit`"},
	{"internal/core/engine", "stormLimit", "messages in flight while they multiply, plus 100 × *n*²", "a violation of `event limit`"},
	{"internal/core/engine", "burstLimit", "events within 10 ms of virtual time, plus 100 × *n*²", "a violation of `event limit`"},
	{"internal/run/runner", "mostServers", "servers of a `Setup`", "an error"},
	{"internal/run/runner", "mostClients", "`Workload.Clients`", "an error"},
	{"internal/run/runner", "mostOperations", "`Workload.Operations`", "an error"},
	{"internal/run/runner", "mostKeys", "`Workload.Keys`", "an error"},
	{"internal/plugin/conduct/steplist", "mostNode", "*n*, the servers and clients of a world; `node` and `from` of a saved step", "a panic; an error"},
	{"internal/plugin/conduct/steplist", "mostNumber", "`id`, `by` and `n` of a saved step", "an error"},
	{"sim", "MaxTime", "virtual time of a run", "the run ends"},
	{"clock", "MaxDrift", "drift of a clock, in parts per million", "an error"},
	{"internal/run/runner", "checkSteps", "units of work for a run's linearizability check", "unknown"},
	{"internal/run/runner", "stepsPerOperation", "further units for each operation of its history", "unknown"},
	{"internal/search/replayer", "guessRuns", "runs that vary the steps of a [saved failure](repro-files.md#searching-for-a-failure-again)", "the file passes"},
	{"internal/search/replayer", "guessEvents", "events in all those runs together", "the file passes"},
	{"internal/search/replayer", "nearbyRuns", "runs that vary the faults of a saved failure", "the file passes"},
	{"internal/search/replayer", "nearbyEvents", "events in all those runs together", "the file passes"},
	{"internal/search/replayer", "eventsBesideList", "the same, if the file has a list of steps", "the file passes"},
	{"internal/search/replayer", "nearbyMachineRuns", "runs that vary the faults, with machines or programs", "the file passes"},
	{"internal/search/runspec", "MaxBytes", "bytes in a repro file", "an error"},
	{"internal/run/faults", "maxPlanBytes", "bytes in a plan file", "an error"},
	{"internal/histories/historyfile", "MaxLine", "bytes in an event of a history, or in a line of a log", "an error"},
	{"internal/histories/historyfile", "maxDepth", "nesting of the values in an event", "an error"},
	{"cli", "maxWorkers", "`--workers`", "an error"},
}

func (s *source) limits() (string, error) {
	rows := table{{"what", "limit", "beyond it"}}
	for _, l := range limits {
		c, ok := s.packages[l.dir].Types.Scope().Lookup(l.name).(*types.Const)
		if !ok {
			return "", fmt.Errorf("package %s has no constant %s", l.dir, l.name)
		}
		n, _ := constant.Int64Val(constant.ToInt(c.Val()))
		value := humanize.Comma(n)
		switch {
		case c.Type().String() == "time.Duration":
			value = fmt.Sprintf("%g years", float64(n)/float64(365*24*time.Hour))
		case strings.HasPrefix(l.what, "bytes"):
			value = fmt.Sprintf("%g MiB", float64(n)/(1<<20))
		}
		rows = append(rows, []string{l.what, value, l.beyond})
	}
	return rows.String(), nil
}
