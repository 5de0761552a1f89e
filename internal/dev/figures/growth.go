package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
)

// modes are the parameters with which a scenario has another protocol or another check.
var modes = map[string][]string{
	"raft":          {"reads=lease", "membership=yes"},
	"primarybackup": {"mode=async", "reads=any"},
	"quorum":        {"r=1 w=1"},
	"dynamo":        {"quorums=strict", "conflicts=lww"},
	"partition":     {"assignment=ring"},
	"transaction":   {"commit=paxos", "isolation=snapshot-isolation", "isolation=read-committed"},
	"lsm":           {"compaction=tiered"},
	"delivery":      {"guarantee=at-least-once"},
	"service":       {"load=cached"},
}

// growth makes the table of the CPU time and memory of single runs, each in a process of its own.
func growth(ctx context.Context, match string) (string, error) {
	matching, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	program, err := buildCommand(ctx)
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(filepath.Dir(program))
	rows := table{{"scenario", "2,000 operations", "20,000", "its limit: 100,000"}}
	for _, s := range builtin.All() {
		if !matching.MatchString(s.ID) {
			continue
		}
		at := slices.IndexFunc(s.Parameters, func(p scenarios.Parameter) bool { return p.ID == "operations" })
		for _, mode := range append([]string{""}, modes[s.ID]...) {
			row := []string{"`" + strings.TrimSpace(s.ID+" "+mode) + "`"}
			for _, operations := range []int{2000, 20_000, s.Parameters[at].Int.Max} {
				cost, err := costOfRun(ctx, program, s.ID, fmt.Sprintf("%s operations=%d", mode, operations))
				if err != nil {
					return rows.String(), err
				}
				row = append(row, cost)
			}
			rows = append(rows, row)
			fmt.Fprintln(os.Stderr, row)
		}
	}
	return rows.String(), nil
}

// costOfRun returns the CPU time and the peak memory of a run, which must hold.
func costOfRun(ctx context.Context, program, scenario, parameters string) (string, error) {
	args := []string{"run", scenario, "--seed", "1", "--faults", "calm"}
	for _, parameter := range strings.Fields(parameters) {
		args = append(args, "--set", parameter)
	}
	command := exec.CommandContext(ctx, program, args...)
	if output, err := command.CombinedOutput(); err != nil {
		return "", fmt.Errorf("seedbed %s: %w\n%s", strings.Join(args, " "), err, output)
	}
	state := command.ProcessState
	return fmt.Sprintf("%.2f s, %s", (state.UserTime() + state.SystemTime()).Seconds(), peakMemory(state)), nil
}

// buildCommand builds the command in a temporary directory, which the caller removes.
func buildCommand(ctx context.Context) (program string, err error) {
	dir, err := os.MkdirTemp("", "figures")
	if err != nil {
		return "", err
	}
	program = filepath.Join(dir, "seedbed")
	build := exec.CommandContext(ctx, "go", "build", "-o", program, "./cmd/seedbed")
	if output, err := build.CombinedOutput(); err != nil {
		os.RemoveAll(dir)
		return "", fmt.Errorf("go build: %w\n%s", err, output)
	}
	return program, nil
}
