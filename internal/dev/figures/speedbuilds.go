package main

import (
	"errors"
	"os"
	"path/filepath"
)

// This file measures builds.

// The two ways to run tests with machines. Neither they nor their baselines run vet checks.
var (
	goTest  = []string{"go", "test", "-vet=off"}
	simtest = []string{"go", "tool", "simtest"}
)

// firstSeed makes a test of examples/logstore hold, and take little more than its build.
const firstSeed = "SEEDBED_SEED=0"

// change measures the real time of a test of one seed after a line of the server has changed. The baseline builds the
// same packages with the go command alone, and runs no simulation.
func change(command []string, asProgram bool) func(*workspace) (pair, error) {
	return func(w *workspace) (pair, error) {
		dir, server, err := w.changingStore(asProgram)
		if err != nil {
			return nil, err
		}
		plain := []string{"go", "test", "-vet=off", "-run=^$"}
		if asProgram {
			plain = []string{"sh", "-c", "go build -o binary ./server && go test -vet=off -run='^$'"}
		}
		port := `ListenAndServe(":8080"`
		after := func(args []string) func() (float64, error) {
			return func() (float64, error) {
				if err := replaceIn(server, port, port+`+""`); err != nil {
					return 0, err
				}
				f, err := w.run(dir, 0, []string{firstSeed}, args...)
				return f.wall, err
			}
		}
		next := inTurn(after(command), after(plain))
		_, _, err = next() // fills the caches
		return next, err
	}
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
