package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
)

// otherGo is the supported version of Go that this module does not use.
const otherGo = "go1.27.3"

// oneSeed is a seed with which goroutines are often delayed.
const oneSeed = "SEEDBED_SEED=7"

// repeatability runs the same components in many processes, and makes the table of how many
// different results they have.
func repeatability(ctx context.Context, processes int) (string, error) {
	dir, err := os.MkdirTemp("", "repeatability")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	stock := &testBinary{path: filepath.Join(dir, "stock"), tests: testdata + "components"}
	ours := &testBinary{path: filepath.Join(dir, "ours"), tests: testdata + "components", overlay: true}
	race := &testBinary{path: filepath.Join(dir, "race"), tests: testdata + "components", overlay: true, flags: []string{"-race"}}
	other := &testBinary{path: filepath.Join(dir, "other"), tests: testdata + "components", overlay: true, version: otherGo}
	for _, b := range []*testBinary{stock, ours, race, other} {
		if err := b.build(ctx); err != nil {
			return "", err
		}
	}
	same := func(int) []string { return []string{oneSeed} }
	columns := []struct {
		header    string
		binary    *testBinary
		processes int
		env       func(process int) []string
	}{
		{"`go test`", stock, processes, same},
		{"`seedbed test`", ours, processes, same},
		{"1, 2 or 8 threads, more collections", ours, processes, differentRuntime},
		{"`-race`", race, max(1, processes/5), same},
		{"Go 1.27", other, processes, same},
		{"other seeds", ours, processes, func(i int) []string { return []string{fmt.Sprint("SEEDBED_SEED=", i)} }},
	}
	rows := table{{"component"}}
	for _, c := range columns {
		fmt.Fprintln(os.Stderr, c.header)
		outputs, err := runProcesses(ctx, c.binary, c.processes, c.env)
		if err != nil {
			return "", err
		}
		rows[0] = append(rows[0], fmt.Sprintf("%s, %d", c.header, c.processes))
		for i, line := range outputs[0] {
			if len(rows) == i+1 {
				rows = append(rows, []string{line.name})
			}
			rows[i+1] = append(rows[i+1], fmt.Sprint(distinct(outputs, i)))
		}
	}
	return rows.String(), nil
}

// differentRuntime is for processes with the same seed whose threads and garbage collections differ.
func differentRuntime(process int) []string {
	env := []string{oneSeed, fmt.Sprint("GOMAXPROCS=", []int{1, 2, 8}[process%3])}
	if process%2 == 1 {
		env = append(env, "GOGC=5")
	}
	return env
}

// runProcesses runs a binary in several processes, two at a time, and returns what each printed.
func runProcesses(ctx context.Context, b *testBinary, processes int, env func(process int) []string) ([][]printed, error) {
	const together = 2
	outputs := make([][]printed, processes)
	var errs [together]error
	var running sync.WaitGroup
	for worker := range together {
		running.Go(func() {
			for i := worker; i < processes && errs[worker] == nil; i += together {
				// Otherwise a process with the race detector sleeps for a second before it ends.
				output, _, err := b.run(ctx, append(env(i), "GORACE=atexit_sleep_ms=0"))
				outputs[i], errs[worker] = parsePrinted(output), err
			}
		})
	}
	running.Wait()
	return outputs, errors.Join(errs[:]...)
}

// distinct counts the different values that the processes printed in a line.
func distinct(outputs [][]printed, line int) int {
	values := make(map[printed]bool)
	for _, lines := range outputs {
		values[lines[line]] = true
	}
	return len(values)
}
