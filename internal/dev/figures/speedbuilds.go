package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// This file measures the goals for builds.

// The two ways to run tests with machines. Neither they nor their baselines run vet checks.
var (
	goTest  = []string{"go", "test", "-vet=off"}
	simtest = []string{"go", "tool", "simtest"}
)

// firstSeed makes a test of examples/logstore hold, and take little more than its build.
const firstSeed = "SEEDBED_SEED=0"

// cold runs a command with empty caches of the go command and of Seedbed. The modules are downloaded already.
func (w *workspace) cold(dir string, code int, env []string, args ...string) (finished, error) {
	caches, err := os.MkdirTemp(w.root, "caches")
	if err != nil {
		return finished{}, err
	}
	defer os.RemoveAll(caches)
	env = append(env, "GOCACHE="+filepath.Join(caches, "go"), "XDG_CACHE_HOME="+caches)
	return w.run(dir, code, env, args...)
}

func firstTest(w *workspace) (pair, error) {
	trees, err := w.trees(today, released)
	return inTurn(func() (float64, error) {
		f, err := w.cold(filepath.Join(trees[0], "examples", "logstore"), 0, []string{firstSeed}, simtest...)
		if err == nil && (strings.Contains(f.output, "binary again") || !strings.Contains(f.output, " compiled")) {
			err = fmt.Errorf("want one build that shows its progress, got:\n%s", f.output)
		}
		return f.cpu, err
	}, func() (float64, error) {
		f, err := w.cold(filepath.Join(trees[1], "examples", "logstore"), 0, []string{firstSeed}, goTest...)
		return f.cpu, err
	}), err
}

// firstCommand runs the first command that the README of each tree has. It finds a bug.
func firstCommand(w *workspace) (pair, error) {
	trees, err := w.trees(today, released)
	measure := func(side int) func() (float64, error) {
		return func() (float64, error) {
			readme, err := os.ReadFile(filepath.Join(trees[side], "README.md"))
			if err != nil {
				return 0, err
			}
			defer os.RemoveAll(filepath.Join(trees[side], "examples", "logstore", "testdata"))
			command := regexp.MustCompile(`(?m)^    go [^#\n]*`).Find(readme)
			f, err := w.cold(trees[side], 1, nil, append([]string{"env"}, strings.Fields(string(command))...)...)
			if err == nil && !strings.Contains(f.output, "Shrunk") {
				err = fmt.Errorf("want a shrunk failure, got:\n%s", f.output)
			}
			return f.cpu, err
		}
	}
	return inTurn(measure(0), measure(1)), err
}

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
	trees, err := w.trees(today)
	if err != nil {
		return "", "", err
	}
	if dir, err = os.MkdirTemp(filepath.Join(trees[0], "examples"), "store"); err != nil {
		return "", "", err
	}
	server = filepath.Join(dir, "store.go")
	if err = os.CopyFS(dir, os.DirFS(filepath.Join(trees[0], "examples", "logstore"))); err != nil || !asProgram {
		return dir, server, err
	}
	moved := filepath.Join(dir, "server", "main.go")
	return dir, moved, errors.Join(os.Mkdir(filepath.Dir(moved), 0o777), os.Rename(server, moved),
		replaceIn(moved, "package logstore", "package main"), replaceIn(moved, "func Main()", "func main()"),
		replaceIn(filepath.Join(dir, "store_test.go"), `w.Machine("store", Main)`,
			`w.Program("store", sim.Command{Package: "./server"})`))
}
