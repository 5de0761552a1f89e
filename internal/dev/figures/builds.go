package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/exp/stats"
)

// The two ways to run tests with machines. Neither they nor their baselines run vet checks.
var (
	goTest  = []string{"go", "test", "-vet=off"}
	simtest = []string{"go", "tool", "simtest"}
)

// firstSeed makes a test of examples/logstore hold, and take little more than its build.
const firstSeed = "SEEDBED_SEED=0"

// A change is a row of the table of builds.
type change struct {
	what      string
	command   []string
	asProgram bool
}

var changes = []change{
	{"on a machine, `go tool simtest`", simtest, false},
	{"on a machine, `go test`", goTest, false},
	{"as a program, `go tool simtest`", simtest, true},
	{"as a program, `go test`", goTest, true},
}

// builds measures each change count times, and makes the table of the medians.
func builds(ctx context.Context, count int) (string, error) {
	w, err := newWorkspace(ctx)
	if err != nil {
		return "", err
	}
	defer w.remove()
	rows := table{{"server and command", "build and one seed", "a plain build", "ratio"}}
	for _, c := range changes {
		row, err := c.measure(w, count)
		if err != nil {
			return "", fmt.Errorf("%s: %w", c.what, err)
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
	}
	return rows.String(), nil
}

// measure times a test of one seed after a line of the server has changed. The baseline builds the same packages with
// the go command alone, and runs no simulation.
func (c change) measure(w *workspace, count int) ([]string, error) {
	dir, server, err := w.changingStore(c.asProgram)
	if err != nil {
		return nil, err
	}
	plain := []string{"go", "test", "-vet=off", "-run=^$"}
	if c.asProgram {
		plain = []string{"sh", "-c", "go build -o binary ./server && go test -vet=off -run='^$'"}
	}
	const port = `ListenAndServe(":8080"`
	var seconds [2][]float64
	for range 1 + max(count, 1) {
		// The two take turns, so that a drift of the computer's speed affects both alike.
		for side, args := range [][]string{c.command, plain} {
			if err := replaceIn(server, port, port+`+""`); err != nil {
				return nil, err
			}
			f, err := w.run(dir, 0, []string{firstSeed}, args...)
			if err != nil {
				return nil, err
			}
			seconds[side] = append(seconds[side], f.wall)
		}
	}
	// The first round has only filled the caches.
	return comparedRow(c.what, stats.Median(seconds[0][1:]), stats.Median(seconds[1][1:])), nil
}

// changingStore makes a copy of examples/logstore. It returns its directory, and the file of its server.
func (w *workspace) changingStore(asProgram bool) (dir, server string, err error) {
	tree, err := w.tree()
	if err != nil {
		return "", "", err
	}
	if dir, err = os.MkdirTemp(filepath.Join(tree, "examples"), "store"); err != nil {
		return "", "", err
	}
	server = filepath.Join(dir, "store.go")
	if err = os.CopyFS(dir, os.DirFS(filepath.Join(tree, "examples", "logstore"))); err != nil || !asProgram {
		return dir, server, err
	}
	moved := filepath.Join(dir, "server", "main.go")
	return dir, moved, errors.Join(os.Mkdir(filepath.Dir(moved), 0o777), os.Rename(server, moved),
		replaceIn(moved, "package logstore", "package main"), replaceIn(moved, "func Main()", "func main()"),
		replaceIn(filepath.Join(dir, "store_test.go"), `w.Machine("store", Main)`,
			`w.Program("store", sim.Command{Package: "./server"})`))
}
