package cli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/maelstrom"
)

// By default a test makes so many runs, or as many as fit in the time that Maelstrom needs for one.
const (
	maelstromSeeds = 100
	maelstromTime  = 30 * time.Second
)

// A maelstromTest is a test of a program that speaks Maelstrom's protocol.
type maelstromTest struct {
	parameters runner.Values // without the program
	bin        string
	args       []string
	race       bool
	isScript   bool // known once it is built

	hunt   explore.Hunt  // its seeds and workers
	length time.Duration // of real time, 0 for no limit
	shrink bool
	repros string

	challenge  *maelstrom.Challenge // whose target is a part of the verdict
	forLearner bool                 // it is a part of "learn check", which has none of the flags
	outputs    outputs
	log        maelstrom.Log
}

// newMaelstromTest returns a test with the defaults of the command.
func newMaelstromTest() *maelstromTest {
	return &maelstromTest{hunt: explore.Hunt{Seeds: maelstromSeeds}, length: maelstromTime, shrink: true, repros: "repros"}
}

func (a *app) maelstromCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "maelstrom",
		Short: "test programs that are written for Maelstrom, such as solutions of Gossip Glomers",
		RunE:  a.printHelp,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 {
				return &unknownName{What: "command of maelstrom", Name: args[0], Known: []string{"test"}}
			}
			return nil
		},
	}
	c.AddCommand(a.maelstromTestCommand())
	return c
}

func (a *app) maelstromTestCommand() *cobra.Command {
	var flags maelstromFlags
	t := newMaelstromTest()
	c := &cobra.Command{
		Use:   "test -w WORKLOAD --bin PROGRAM [-- ARGUMENT...]",
		Short: "run a workload of Maelstrom with many seeds",
		Long: fmt.Sprintf(`Test takes the command line of "maelstrom test". It runs the nodes unchanged on
simulated time: %d seeds, or as many as fit in %v. It shrinks the first failure,
explains it with the nodes' messages, and saves it in a repro file for the replay
and view commands. If all runs hold, it prints the messages per operation and the
latency. Nodes in Go are built from their source. Those in Python, JavaScript,
Rust, C or C++ are a script or an executable, and need linux/amd64 and a C compiler.`, maelstromSeeds, maelstromTime),
		Example: `  seedbed maelstrom test -w echo --bin . --node-count 1 --time-limit 10
  seedbed maelstrom test -w broadcast --bin ~/go/bin/maelstrom-broadcast --time-limit 20 --rate 10 --nemesis partition
  seedbed maelstrom test -w g-counter --bin ./counter.py --node-count 3 --time-limit 20 --nemesis partition
  seedbed maelstrom test -w broadcast --bin . --node-count 25 --time-limit 20 --rate 100 --latency 100 --html run.html`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				// Maelstrom passes such a word to the nodes, so that a mistyped flag has no effect there.
				return fmt.Errorf("%+q is neither a flag nor the value of one; arguments for the nodes follow --", args[0])
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) (err error) {
			if t.parameters, err = flags.parameters(); err != nil {
				return err
			}
			if t.bin == "" {
				return errors.New("--bin is missing: want the program of the nodes, as in --bin . or --bin ./cmd/node")
			}
			if err := errors.Join(checkHunt(c, t.hunt, t.length), t.outputs.check(t.bin)); err != nil {
				return err
			}
			switch changed := c.Flags().Changed; {
			case changed("for"):
				t.hunt.Seeds = 0
			case changed("seeds"), changed("test-count"):
				t.length = 0
			}
			t.args = args
			_, err = a.testMaelstrom(c.Context(), t)
			return err
		},
	}
	f := c.Flags()
	flags.define(f)
	f.StringVar(&t.bin, "bin", "", "run `PROGRAM` as each node: a Go package or its directory, a binary, or a script")
	f.BoolVar(&t.log.Sent, "log-net-send", false, "print each message of the failing or first run when it is sent")
	f.BoolVar(&t.log.Received, "log-net-recv", false, "print each message of that run when it is received")
	f.BoolVar(&t.log.Stderr, "log-stderr", false, "print what the nodes log in that run")
	f.StringVar(&t.outputs.html, "html", "", "write a page of that run to `FILE`")
	f.StringVar(&t.outputs.trace, "trace", "", "write the events of that run to `FILE`, as the run command does")
	f.BoolVar(&t.race, "race", false, "build the nodes with the race detector")
	f.Var((*wholeNumber)(&t.hunt.Seeds), "seeds", "run `N` seeds, however long that takes")
	f.Var((*wholeNumber)(&t.hunt.Seeds), "test-count", "Maelstrom's name for --seeds `N`")
	f.DurationVar(&t.length, "for", t.length, "run for a real `DURATION`, such as 10m, with any number of seeds")
	f.Var((*wholeNumber)(&t.hunt.From), "from", "start with seed `N`")
	f.IntVar(&t.hunt.Workers, "workers", 0, workersUsage)
	f.BoolVar(&t.shrink, "shrink", t.shrink, "shrink the failing run; --shrink=false saves it as found")
	f.StringVar(&t.repros, "repros", t.repros, "write repro files to `DIRECTORY`")
	c.MarkFlagsMutuallyExclusive("seeds", "test-count", "for")
	return c
}

// buildMaelstrom builds the nodes of a test, and returns its hunt.
func (a *app) buildMaelstrom(ctx context.Context, t *maelstromTest) (explore.Hunt, error) {
	hunt := t.hunt
	source, binary, err := maelstrom.FindSource(ctx, t.bin)
	if err != nil {
		return hunt, err
	}
	if source.Executable != "" && t.race {
		return hunt, fmt.Errorf("--race is for Go programs, and %s is none: leave it out", t.bin)
	}
	hunt.Config.Parameters = withProgram(t.parameters, source, t.args, t.race)
	hunt.Scenario, err = a.addMaelstrom(hunt.Config.Parameters)
	if err != nil {
		return hunt, err
	}
	if binary {
		fmt.Fprintf(a.err, "seedbed: %s was built from %v, so the nodes run what is there now\n", t.bin, source)
	}
	t.isScript = source.IsScript()
	_, err = hunt.Builds(ctx)
	return hunt, err
}

// triage returns what is done with the first failure.
func (t *maelstromTest) triage(hunt explore.Hunt) triage.Triage {
	how := triage.Triage{Shrink: hunt.Shrink(), Unshrunk: !t.shrink, Path: triage.In(t.repros)}
	if !t.isScript {
		return how
	}
	// An interpreter takes about a tenth of a second to start, in each node and however small the run is. The report
	// selects the messages that matter anyway, and the command shrink has the whole budget.
	const starts, fewestRuns = 50, 4
	how.Shrink.Runs = starts / t.parameters.Int("nodes")
	how.Shrink.Workers = 1 // others would try candidates that are not needed
	how.Unshrunk = how.Unshrunk || how.Shrink.Runs < fewestRuns
	return how
}

// testMaelstrom makes a test, prints its report, and sets the exit code.
func (a *app) testMaelstrom(ctx context.Context, t *maelstromTest) (*maelstromResult, error) {
	hunt, err := a.buildMaelstrom(ctx, t) // first, so that the time of the hunt is that of its runs
	if err != nil {
		return nil, err
	}
	result := &maelstromResult{test: t}
	if result.report, result.figures, err = a.huntWithFigures(ctx, hunt, t.length); err != nil {
		return nil, err
	}
	result.found, err = a.saveFirst(ctx, result.report, hunt, t.triage(hunt))
	if ctx.Err() == nil || result.found != nil && result.found.result != nil {
		err = errors.Join(err, a.showRun(hunt, result))
	} else {
		t.outputs = outputs{}
	}
	a.exitWith(result.verdict())
	a.printMaelstrom(result, err)
	return result, err
}

// addMaelstrom makes the scenario with these parameters known.
func (a *app) addMaelstrom(parameters runner.Values) (*runner.Scenario, error) {
	s, err := maelstrom.Scenario(parameters)
	if err == nil {
		a.scenarios = append([]*runner.Scenario{s}, a.scenarios...)
	}
	return s, err
}

// addMaelstromOf makes the scenario of a repro file known.
func (a *app) addMaelstromOf(repro *store.Repro, file string) error {
	source := maelstrom.Source{Directory: repro.Parameters["directory"], Package: repro.Parameters["package"],
		Executable: repro.Parameters["executable"]}
	importPath := ""
	if source.Package == "" && source.Executable == "" {
		return errors.New(`missing parameter "package"`)
	}
	if programs := repro.Versions.Programs; len(programs) > 0 {
		importPath = programs[0].Package
	}
	directory, err := maelstrom.Relocate(a.ctx, source, importPath, file)
	if err == nil {
		repro.Parameters["directory"] = directory
		_, err = a.addMaelstrom(repro.Parameters)
	}
	return err
}

// huntWithFigures hunts for a real time, but makes one run in any case. It also returns the figures of the runs.
func (a *app) huntWithFigures(ctx context.Context, hunt explore.Hunt, length time.Duration,
) (*explore.Report, []maelstrom.Figures, error) {
	var mu sync.Mutex
	bySeed := make(map[uint64]maelstrom.Figures)
	hunt.Observe = func(r *runner.Result) {
		if f, ok := maelstrom.FiguresOf(r); ok && r.Verdict == checkers.Holds {
			mu.Lock()
			defer mu.Unlock()
			bySeed[r.Config.Seed] = f
		}
	}
	hunt.Enough, hunt.StopIfUnsupported = length, true
	report, err := a.ownHunt(ctx, hunt, length, "")
	if err != nil {
		return nil, nil, err
	}
	var figures []maelstrom.Figures
	for _, seed := range slices.Sorted(maps.Keys(bySeed)) {
		if seed-hunt.From < report.Runs { // other workers may have been ahead
			figures = append(figures, bySeed[seed])
		}
	}
	return report, figures, nil
}

// showRun records the run that the report is about, and writes its files. That is the failure, or else the first run
// without a verdict, or the first of all.
func (a *app) showRun(hunt explore.Hunt, r *maelstromResult) (err error) {
	t, config := r.test, hunt.Config
	config.Seed = hunt.From
	switch {
	case r.found != nil && r.found.result != nil:
		config = r.found.result.Config
	case r.found != nil || !t.outputs.needTrace() && t.log == (maelstrom.Log{}):
		t.outputs = outputs{}
		return nil
	case len(r.report.Unknown) > 0:
		config.Seed = r.report.Unknown[0]
	}
	config.Record = true
	if r.shown, err = executor.Repeat(a.ctx, hunt.Scenario, config); err != nil {
		t.outputs = outputs{}
		return err
	}
	return a.writeOutputs(&t.outputs, r.shown)
}
