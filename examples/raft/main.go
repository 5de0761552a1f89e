// Command raft shows what Seedbed does. A correct Raft cluster holds under faults. With one rule broken, the search
// finds a history that is not linearizable, shrinks it, explains it, and repeats it from its seed.
//
//	go run ./examples/raft
//
// It exits with 0 if all of that has happened, and writes only to a temporary directory. These commands do the same:
//
//	go run ./cmd/seedbed hunt raft --nodes 3 --set tuning=fixed --set snapshot=50 --seeds 200
//	go run ./cmd/seedbed hunt raft --nodes 3 --set tuning=fixed --set snapshot=50 --mistake raft.staleLeaderRead
//	go run ./cmd/seedbed replay FILE --explain --html failure.html
//	go run ./cmd/seedbed run raft --nodes 3 --set tuning=fixed --set snapshot=50 --mistake raft.staleLeaderRead --seed SEED
//
// It is the first thing that a newcomer compiles, so it imports the stages of a hunt, and not the whole command. Those
// are internal packages. To start a program of your own, copy the directory command, or examples/mystore.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled/raftscenario"
)

// mistake breaks a rule of Raft. "seedbed list raft" prints the others.
const mistake, rule = "raft.staleLeaderRead", "a leader must ask a quorum before it answers a read"

// seeds is the number of runs in a search.
const seeds = 200

// seedVariable makes this program run only one seed. Step 4 sets it for its new processes.
const seedVariable = "SEEDBED_INTERNAL_RAFT_SEED"

var raft = raftscenario.New()

func main() {
	ctx := context.Background()
	var err error
	switch {
	case os.Getenv(seedVariable) != "":
		err = runSeed(ctx, os.Getenv(seedVariable))
	case len(os.Args) > 1:
		err = errors.New("this example takes no arguments: give them to go run ./cmd/seedbed")
	default:
		err = tour(ctx, os.Stdout)
	}
	if err != nil {
		log.Fatal(err)
	}
}

func tour(ctx context.Context, output io.Writer) error {
	paint := terminal.NewPalette(output)
	p := printer.Printer{Out: paint.Writer(output), Paint: paint}

	fmt.Fprint(output, "== 1. Three correct Raft servers, under crashes, partitions, and faults of disks and clocks\n")
	if err := showHolds(ctx, p, onCluster("")); err != nil {
		return err
	}

	fmt.Fprintf(output, "\n== 2. The same search with one rule broken: %s\n", rule)
	dir, err := os.MkdirTemp("", "seedbed-raft-")
	if err != nil {
		return err
	}
	found, err := findFailure(ctx, onCluster(mistake), dir)
	if err != nil {
		return err
	}
	before := found.Shrunk.Before
	fmt.Fprintf(output, "Seed %d fails. Its run has %d faults and %d operations before it is shrunk.\n",
		found.Seed, before.Faults, before.Operations)

	fmt.Fprint(output, "\n== 3. The shrunk failure, step by step (3@1 is entry 3 of the log, from term 1)")
	page := filepath.Join(dir, "failure.html")
	if err := tell(ctx, p, found.Path, page); err != nil {
		return err
	}

	fmt.Fprint(output, "\n== 4. The original failure, twice more from its seed alone\n")
	if err := repeat(ctx, output, found.Seed); err != nil {
		return err
	}
	fmt.Fprintf(output, "\nThe bug was found, shrunk and repeated. To see it drawn, open %s\n", page)
	return nil
}

// onCluster configures three servers with fixed timeouts and few snapshots, whose reports are short. The mistake may be "".
func onCluster(mistake string) runner.Config {
	return runner.Config{
		Parameters: map[string]string{"nodes": "3", "tuning": "fixed", "snapshot": "50"},
		Mistake:    mistake,
		Mixed:      true, // as in the command, so that a seed is the same run there
	}
}

// showHolds makes a search that must hold, and prints what it has shown.
func showHolds(ctx context.Context, p printer.Printer, config runner.Config) error {
	hunt := explore.Hunt{Scenario: raft, Config: config, Seeds: seeds}
	report, err := hunt.Run(ctx)
	if err != nil {
		return err
	}
	p.HuntTitle(report)
	p.HuntFigures(report, "")
	if report.Verdict() != checkers.Holds {
		return fmt.Errorf("got the verdict %v, want %v", report.Verdict(), checkers.Holds)
	}
	return nil
}

// findFailure makes a search that must find a history which is not linearizable. It shrinks that run, and saves it in dir.
func findFailure(ctx context.Context, config runner.Config, dir string) (*triage.Case, error) {
	hunt := explore.Hunt{Scenario: raft, Config: config, Seeds: seeds}
	report, err := hunt.Run(ctx)
	if err != nil {
		return nil, err
	}
	if len(report.Failures) == 0 {
		return nil, fmt.Errorf("none of %d runs has failed", report.Runs)
	}
	if err := wantNotLinearizable(report.Failures[0].Violations); err != nil {
		return nil, err
	}
	how := triage.Triage{Shrink: hunt.Shrink(), Path: triage.In(dir)}
	found, err := how.Run(ctx, report.FirstFailure())
	if err != nil {
		return nil, err
	}
	return found, found.SaveErr
}

// tell replays a repro file, prints the steps of its failure, and draws them on a page.
func tell(ctx context.Context, p printer.Printer, file, page string) error {
	repro, err := store.OpenRepro(file)
	if err != nil {
		return err
	}
	replay, err := replayer.Exact(ctx, repro, raft, true)
	if err != nil {
		return err
	}
	if err := wantNotLinearizable(replay.Result.Violations); err != nil {
		return err
	}

	// The story is that of the file's short list of steps. The neighbors, which each lack one fault, show what it needs.
	told := replay.Result.Listed()
	neighbors := triage.Neighbors(ctx, raft, told)
	draw := func(w io.Writer) error { return triage.Page(raft, told, neighbors...).Write(ctx, w) }
	if err := atomicfile.Write(page, draw); err != nil {
		return err
	}

	p.Explanation(nil, told, explain.Run(told, neighbors...)) // with its scenario, it would name the broken rule again
	if !replay.SameTrace {
		return fmt.Errorf("%s gave another run than the saved one", file)
	}
	return nil
}

// An outcome is what a new process reports about its run, as JSON.
type outcome struct {
	Events    uint64
	TraceHash string
}

// repeat checks that a seed fails in two new processes, with the same events in both.
func repeat(ctx context.Context, output io.Writer, seed uint64) error {
	var runs [2]outcome
	for i := range runs {
		run, err := runInNewProcess(ctx, seed)
		if err != nil {
			return err
		}
		fmt.Fprintf(output, "Seed %d is not linearizable: %d events, trace hash %s\n", seed, run.Events, run.TraceHash)
		runs[i] = run
	}
	if runs[0] != runs[1] {
		return fmt.Errorf("seed %d gave two different runs", seed)
	}
	return nil
}

// runInNewProcess starts this program again, for [runSeed].
func runInNewProcess(ctx context.Context, seed uint64) (outcome, error) {
	self, err := os.Executable()
	if err != nil {
		return outcome{}, err
	}
	process := exec.CommandContext(ctx, self)
	process.Env = append(os.Environ(), fmt.Sprintf("%s=%d", seedVariable, seed))
	var complaint bytes.Buffer
	process.Stderr = &complaint
	text, err := process.Output()
	if err != nil {
		return outcome{}, fmt.Errorf("seed %d in a new process: %w\n%s", seed, err, &complaint)
	}
	var run outcome
	err = json.Unmarshal(text, &run)
	return run, err
}

// runSeed makes one run with the mistake, which must not be linearizable, and prints its outcome.
func runSeed(ctx context.Context, seedText string) error {
	seed, err := strconv.ParseUint(seedText, 10, 64)
	if err != nil {
		return err
	}
	config := onCluster(mistake)
	config.Seed = seed
	result, err := executor.Run(ctx, raft, config)
	if err != nil {
		return err
	}
	if err := wantNotLinearizable(result.Violations); err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(outcome{result.Counts.Events, result.Hash.String()})
}

// wantNotLinearizable returns an error unless the first violation of a run is one of linearizability.
func wantNotLinearizable(violations []checkers.Violation) error {
	if len(violations) == 0 {
		return errors.New("got no violation, want one of linearizability")
	}
	if violations[0].Checker != "linearizability" {
		return fmt.Errorf("got a violation of %s, want one of linearizability", violations[0].Checker)
	}
	return nil
}
