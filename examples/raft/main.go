// Command raft shows what Seedbed does. A correct Raft cluster holds under faults. With one rule broken, the search
// finds a history that is not linearizable, shrinks it, explains it, and repeats it from its seed.
//
//	go run ./examples/raft
//
// It exits with 0 if all of that has happened, and writes only to a temporary directory. With arguments it is the
// command seedbed for Raft, and each of its steps is one call of that command.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"

	"seedbed.example/cli"
	"seedbed.example/scenarios/builtin"
)

// mistake breaks a rule of Raft. "go run ./examples/raft list raft" prints the others.
const mistake, rule = "raft.staleLeaderRead", "a leader must ask a quorum before it answers a read"

// These are the exit codes of the command.
const holds, violated = 0, 1

func main() {
	if len(os.Args) > 1 {
		cli.Main(builtin.Raft()) // it does not return
	}
	if err := tour(); err != nil {
		log.Fatal(err)
	}
}

func tour() error {
	fmt.Print("== 1. Three correct Raft servers, under crashes, partitions, and faults of disks and clocks\n\n")
	if err := seedbed(os.Stdout, holds, onCluster("hunt", "--seeds", "200")); err != nil {
		return err
	}

	fmt.Printf("\n== 2. The same search with one rule broken: %s\n\n", rule)
	dir, err := os.MkdirTemp("", "seedbed-raft-")
	if err != nil {
		return err
	}
	hunt, err := failure(onCluster("hunt", "--mistake", mistake, "--repros", dir))
	if err != nil {
		return err
	}
	found, before, after := hunt.FirstFailure, hunt.Shrunk.Before, hunt.Shrunk.After
	fmt.Printf("Seed %s fails. Shrunk from %d faults and %d operations to %d and %d.\n",
		found.SeedText, before.Faults, before.Operations, after.Faults, after.Operations)

	fmt.Print("\n== 3. The shrunk failure, step by step (3@1 is entry 3 of the log, from term 1)\n\n")
	page := filepath.Join(dir, "failure.html")
	if err := seedbed(os.Stdout, violated, []string{"replay", found.Repro, "--explain", "--html", page}); err != nil {
		return err
	}

	fmt.Print("\n== 4. The original failure, twice more from its seed alone\n\n")
	if err := repeat(found.SeedText); err != nil {
		return err
	}
	fmt.Printf("\nThe bug was found, shrunk and repeated. To see it drawn, open %s\n", page)
	return nil
}

// repeat checks that a seed fails in two new processes, with the same events in both.
func repeat(seed string) error {
	var hashes [2]string
	for i := range hashes {
		run, err := failure(onCluster("run", "--mistake", mistake, "--seed", seed))
		if err != nil {
			return err
		}
		fmt.Printf("Seed %s is not linearizable: %d events, trace hash %s\n", seed, run.Events, run.TraceHash)
		hashes[i] = run.TraceHash
	}
	if hashes[0] != hashes[1] {
		return fmt.Errorf("seed %s gave two different runs", seed)
	}
	return nil
}

// onCluster returns the arguments of a command for three servers with fixed timeouts, whose reports are short.
func onCluster(command string, flags ...string) []string {
	return append([]string{command, "raft", "--nodes", "3", "--set", "tuning=fixed"}, flags...)
}

// A report is a part of what the commands hunt and run print as JSON.
type report struct {
	Violations   []struct{ Checker string }
	Events       int
	TraceHash    string
	FirstFailure struct{ SeedText, Repro string }
	Shrunk       struct{ Before, After size }
}

type size struct{ Faults, Operations int }

// failure runs a command that must find a history which is not linearizable.
func failure(args []string) (*report, error) {
	var output bytes.Buffer
	if err := seedbed(&output, violated, append(args, "--format", "json")); err != nil {
		return nil, fmt.Errorf("%w\n%s", err, &output)
	}
	r := new(report)
	if err := json.Unmarshal(output.Bytes(), r); err != nil {
		return nil, err
	}
	if len(r.Violations) == 0 || r.Violations[0].Checker != "linearizability" {
		return nil, fmt.Errorf("seedbed %v: got violations of %v, want one of linearizability", args, r.Violations)
	}
	return r, nil
}

// seedbed runs this program as the command, which must end with the exit code want.
func seedbed(output io.Writer, want int, args []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	cmd := exec.Command(self, args...)
	cmd.Stdout, cmd.Stderr = output, os.Stderr
	err = cmd.Run()
	if cmd.ProcessState == nil { // it has not started
		return err
	}
	if cmd.ProcessState.ExitCode() != want {
		return fmt.Errorf("seedbed %v: %v, want %d", args, cmd.ProcessState, want)
	}
	return nil
}
