package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/gocmd"
)

// A sample is a fixed set of runs.
type sample interface {
	// run returns a line for each run, which names it and ends with its hash. It may write to the directory scratch.
	run(ctx context.Context, scratch string) (lines []string, err error)
}

// samples has one for each sort of server.
var samples = map[string]sample{
	"nodes":    command{"./cmd/seedbed"},
	"machines": tests{dir: "internal/dev/catches/miniatures", pattern: "^TestSearch$/./^fixed$", seeds: 3, tags: "catches"},
	"programs": tests{dir: "examples/logstore", pattern: "^TestStore$", seeds: 20},
	"postgres": tests{dir: "examples/postgres", pattern: "^TestOrders$", seeds: 5},
}

// A command is a sample of each scenario of a main package that calls cli.Main.
type command struct{ mainPackage string }

func (c command) run(ctx context.Context, scratch string) (lines []string, err error) {
	program := filepath.Join(scratch, "seedbed")
	if _, err := (gocmd.Go{}).Output(ctx, "build", "-o", program, c.mainPackage); err != nil {
		return nil, err
	}

	var scenarios []struct{ ID string }
	if err := decodeOutput(ctx, program, "list scenarios", &scenarios); err != nil {
		return nil, err
	}
	for _, scenario := range scenarios {
		for _, arguments := range commandLines(scenario.ID) {
			var result struct{ Verdict, TraceHash, Error string }
			if err := decodeOutput(ctx, program, arguments, &result); err != nil {
				return nil, err
			}
			if result.TraceHash == "" {
				return nil, fmt.Errorf("%s prints no hash: %s", arguments, result.Error)
			}
			lines = append(lines, fmt.Sprintf("%s: %s %s", arguments, result.Verdict, result.TraceHash))
		}
	}
	return lines, nil
}

// commandLines returns the sample of a scenario. The hash of a hunt covers all its runs, and so the strategy's choice
// of them. The single runs are for finding out what has changed.
func commandLines(scenario string) (lines []string) {
	for seed := range 8 {
		lines = append(lines, fmt.Sprintf("run %s --seed %d", scenario, seed))
	}
	for _, flags := range []string{
		"--seeds 50", "--seeds 10 --faults swarm", "--seeds 10 --faults chaos",
		"--seeds 10 --strategy pct", "--seeds 10 --strategy any",
		"--seeds 80 --strategy guided --set span=1s --set operations=20", // it mutates plans after 64 runs
	} {
		lines = append(lines, fmt.Sprintf("hunt %s %s --keep-going --shrink=false", scenario, flags))
	}
	return lines
}

// decodeOutput runs a command in the directory of its binary, and decodes what it prints as JSON.
func decodeOutput(ctx context.Context, program, arguments string, value any) error {
	words := slices.Concat(strings.Fields(*emulator), []string{program}, strings.Fields(arguments+" --format json"))
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Dir = filepath.Dir(program)
	output, exit := cmd.Output() // the exit code is the verdict, so it only matters if there is no result
	if err := json.Unmarshal(output, value); err != nil {
		return fmt.Errorf("%s: %w", arguments, errors.Join(exit, err))
	}
	return ctx.Err() // an interrupted hunt prints the hash of fewer runs
}

// tests are a sample of the first seeds of Go tests that call simtest.Run with real code.
type tests struct {
	dir, tags string
	pattern   string // for the flag -run
	seeds     int
}

// run makes the runs under the doctor, which writes the hash of each seed to a file, whether it holds or not.
func (t tests) run(ctx context.Context, scratch string) (lines []string, err error) {
	file := filepath.Join(scratch, "hashes")
	goCommand := gocmd.Go{Dir: t.dir}.With(fmt.Sprint("SEEDBED_DOCTOR=", t.seeds), "SEEDBED_DOCTOR_OUT="+file)
	cmd := goCommand.Command(ctx, "tool", "simtest", "-count=1", "-tags="+t.tags, "-run="+t.pattern)
	if output, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%v in %s: %w\n%s", cmd.Args, t.dir, err, output)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("no test %s of %s has made a run: %w", t.pattern, t.dir, err)
	}

	for line := range strings.Lines(string(text)) {
		var seed, hash, test string
		if _, err := fmt.Sscanf(line, "seedbed-doctor %s %s %s", &seed, &hash, &test); err != nil {
			return nil, fmt.Errorf("%q: %w", line, err)
		}
		lines = append(lines, fmt.Sprintf("%s, seed %s: %s", test, seed, hash))
	}
	return lines, nil
}
