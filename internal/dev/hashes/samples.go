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

// samples has the bundled scenarios, and all examples but live, which simulates nothing.
var samples = map[string]sample{
	"scenarios":    command{"./cmd/seedbed"},
	"mystore":      command{"./examples/mystore"},
	"register":     tests{dir: "examples/register", pattern: "TestRegister", seeds: 20},
	"tickets":      tests{dir: "examples/tickets", pattern: "TestTickets", seeds: 20},
	"lease":        tests{dir: "examples/lease", pattern: "TestLease$", seeds: 20},
	"ledger":       tests{dir: "examples/ledger", pattern: "TestLedger$|TestClientCrash", seeds: 20},
	"onepage":      tests{dir: "examples/onepage", pattern: "TestRegister", seeds: 20},
	"shardkv":      tests{dir: "examples/shardkv", pattern: "TestGroup|TestShards|TestCAS", seeds: 10, packages: []string{"./kv", "./cas"}},
	"flaws":        tests{dir: "examples/flaws", pattern: "TestSearch", seeds: 5},
	"transactions": tests{dir: "examples/transactions", pattern: "TestSnapshotIsolation", seeds: 20},
	"logstore":     tests{dir: "examples/logstore", pattern: "TestStore", seeds: 20, machines: true},
	"service":      tests{dir: "examples/service", pattern: "TestUpgrade", seeds: 5, machines: true},
	"postgres":     tests{dir: "examples/postgres", pattern: "TestOrders", seeds: 5, machines: true},
	"etcd":         tests{dir: "examples/etcd", pattern: "TestCluster|TestServer", seeds: 3, machines: true},
	"standins": tests{
		dir: "examples/standins", pattern: "TestNothingIsLostOrReordered|TestLinearizable|TestCommitsSurvive",
		seeds: 5, machines: true, packages: []string{"./kafka", "./redis", "./s3", "./sqlite"},
	},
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
	cmd := exec.CommandContext(ctx, program, strings.Fields(arguments+" --format json")...)
	cmd.Dir = filepath.Dir(program)
	output, exit := cmd.Output() // the exit code is the verdict, so it only matters if there is no result
	if err := json.Unmarshal(output, value); err != nil {
		return fmt.Errorf("%s: %w", arguments, errors.Join(exit, err))
	}
	return ctx.Err() // an interrupted hunt prints the hash of fewer runs
}

// tests are a sample of the first seeds of Go tests that call simtest.Run.
type tests struct {
	dir      string
	packages []string // relative to dir; the default is the one in it
	pattern  string   // matches the whole names of the tests
	seeds    int
	machines bool // the tests have machines or programs
}

func (t tests) run(ctx context.Context, scratch string) (lines []string, err error) {
	packages := t.packages
	if packages == nil {
		packages = []string{"."}
	}
	for i, path := range packages {
		hashes, err := t.runPackage(ctx, path, filepath.Join(scratch, fmt.Sprint(i)))
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(hashes) {
			var seed, hash, test string
			if _, err := fmt.Sscanf(line, "seedbed-doctor %s %s %s", &seed, &hash, &test); err != nil {
				return nil, fmt.Errorf("%q: %w", line, err)
			}
			lines = append(lines, fmt.Sprintf("%s %s, seed %s: %s", path, test, seed, hash))
		}
	}
	return lines, nil
}

// runPackage runs the tests under the doctor, which writes the hash of each seed to a file, whether it holds or not.
func (t tests) runPackage(ctx context.Context, path, file string) (hashes string, err error) {
	subcommand := []string{"test", "-vet=off"}
	environment := append(os.Environ(), fmt.Sprint("SEEDBED_DOCTOR=", t.seeds), "SEEDBED_DOCTOR_OUT="+file)
	if t.machines {
		subcommand = []string{"tool", "simtest"}
		environment = append(environment, "CGO_ENABLED=0") // the same build with or without a C compiler
	}
	arguments := slices.Concat(subcommand, []string{"-count=1", "-run", "^(" + t.pattern + ")$", path})
	cmd := gocmd.Go{Dir: t.dir, Env: environment}.Command(ctx, arguments...)
	if output, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%v in %s: %w\n%s", cmd.Args, t.dir, err, output)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return "", fmt.Errorf("no test %s of %s has made a run: %w", t.pattern, filepath.Join(t.dir, path), err)
	}
	return string(text), nil
}
