package maelstrom

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// ID is that of the scenario, as repro files have it.
const ID = "maelstrom"

// Limits of a test.
const (
	MaxNodes      = 200
	MaxClients    = 2000
	MaxOperations = 1_000_000
	MaxTimeLimit  = time.Hour
	MaxLatency    = time.Minute
	MaxKeys       = 1000
	MaxTxnLength  = 1000
)

// The words that parameters can have. The first is the default.
var (
	Distributions = []string{"constant", "uniform", "exponential"}
	Topologies    = []string{"grid", "line", "tree", "tree2", "tree3", "tree4", "total"}
)

// Scenario returns the scenario for runs with these parameters. Those that are free text, such as the program, can
// have no other value in it.
func Scenario(parameters runner.Values) (*runner.Scenario, error) {
	text := func(id string) runner.Parameter { return runner.OneOf(id, "", parameters[id]) }
	fixed, err := readFixed(parameters)
	if err != nil {
		return nil, err
	}
	// A share of fewer operations would say something else, so shrinking only leaves out those that succeed.
	operations := runner.Int("operations", "", 300, 0, MaxOperations)
	operations.Size = fixed.availability == 0 || fixed.availability == 1
	s := &runner.Scenario{
		ID:      ID,
		Summary: "a program that speaks Maelstrom's protocol",
		Parameters: []runner.Parameter{
			text("directory"), text("package"), text("arguments"), text("availability"), text("consistency-models"),
			runner.OneOf("race", "", "no", "yes"),
			runner.OneOf("workload", "", Workloads()...),
			operations,
			// A program may be written for one number of nodes, so shrinking leaves that alone.
			runner.Int("nodes", "", 5, 1, MaxNodes),
			runner.Int("clients", "", 5, 1, MaxClients),
			runner.Duration("span", "", time.Minute, 2*firstOperation, MaxTimeLimit),
			runner.Duration("latency", "", 0, 0, MaxLatency),
			runner.OneOf("latency-dist", "", Distributions...),
			runner.OneOf("nemesis", "", nemesisValues()...),
			runner.Duration("nemesis-interval", "", 10*time.Second, time.Millisecond, MaxTimeLimit),
			runner.OneOf("topology", "", Topologies...),
			runner.Int("key-count", "", 10, 1, MaxKeys),
			runner.Int("max-txn-length", "", 4, 1, MaxTxnLength),
			runner.Int("max-writes-per-key", "", 16, 1, MaxOperations),
		},
		Build: func(w *sim.World, values runner.Values, _ string) runner.Setup {
			return newCluster(w, values, fixed).setup()
		},
	}
	if parameters["executable"] != "" { // the files of Go programs stay as they are
		s.Parameters = append(s.Parameters, text("executable"))
	}
	if parameters["overlap"] != "" { // and so do those of tests without it
		s.Parameters = append(s.Parameters, runner.OneOf("overlap", "", "no", "yes"))
	}
	s.SetGeneral()
	return s, nil
}

// fixed has the parameters that are free text.
type fixed struct {
	arguments    []string
	availability float64 // the share of operations that must succeed
	levels       []isolation.Level
}

func readFixed(parameters runner.Values) (f fixed, err error) {
	if text := parameters["arguments"]; text != "" && json.Unmarshal([]byte(text), &f.arguments) != nil {
		return f, fmt.Errorf("parameter arguments: %q: want a JSON array of strings", text)
	}
	switch text := parameters["availability"]; text {
	case "":
	case "total":
		f.availability = 1
	default:
		if f.availability, err = strconv.ParseFloat(text, 64); err != nil || !(0 <= f.availability && f.availability <= 1) {
			return f, fmt.Errorf("--availability %s: want total, or a number from 0 to 1", text)
		}
	}
	for name := range strings.SplitSeq(parameters["consistency-models"], ",") {
		if err := isolation.Unsupported(strings.TrimSpace(name)); err != nil {
			return f, err
		}
		level, ok := isolation.Find(strings.TrimSpace(name))
		if !ok {
			unknown := &runner.UnknownError{What: "consistency model", Name: name}
			for _, l := range isolation.AllLevels() {
				unknown.Known = append(unknown.Known, strings.ReplaceAll(l.String(), " ", "-"))
			}
			return f, unknown
		}
		f.levels = append(f.levels, level)
	}
	return f, nil
}
