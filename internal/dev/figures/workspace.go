package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// The trees that are measured.
const (
	today         = "today"    // the files of the working tree
	released      = "ebdbc4f"  // the release
	beforeWorkers = "29b74be4" // the last commit that shrank in one process; the release has no PostgreSQL
)

// A workspace is a temporary directory with copies of the repository, in which tests can save their failures.
type workspace struct {
	ctx  context.Context
	root string
}

func newWorkspace(ctx context.Context) (*workspace, error) {
	root, err := os.MkdirTemp("", "figures")
	return &workspace{ctx, root}, err
}

func (w *workspace) remove() { os.RemoveAll(w.root) }

// trees copies trees unless they are there, and returns their directories.
func (w *workspace) trees(names ...string) (dirs []string, err error) {
	for _, name := range names {
		dir := filepath.Join(w.root, name)
		if dirs = append(dirs, dir); os.Mkdir(dir, 0o777) != nil {
			continue
		}
		archive := "git archive " + name
		if name == today {
			archive = "git ls-files -z --cached --others --exclude-standard | tar -c --null -T - --ignore-failed-read"
		}
		if _, err := w.run(".", 0, nil, "sh", "-c", archive+` | tar -x -C "$0"`, dir); err != nil {
			return nil, err
		}
	}
	return dirs, nil
}

// A finished command has what it printed, and its times in seconds. The CPU time includes that of its children.
type finished struct {
	output    string
	cpu, wall float64
}

// run runs a command with additional variables. It must end with the given exit code.
func (w *workspace) run(dir string, code int, env []string, args ...string) (finished, error) {
	command := exec.CommandContext(w.ctx, args[0], args[1:]...)
	command.Dir = dir
	command.Env = append(command.Environ(), env...)
	began := time.Now()
	output, err := command.CombinedOutput()
	state := command.ProcessState
	if state == nil || state.ExitCode() != code {
		return finished{}, errors.Join(w.ctx.Err(),
			fmt.Errorf("%s in %s: %v, want exit code %d\n%s", strings.Join(args, " "), dir, err, code, output))
	}
	return finished{string(output), (state.UserTime() + state.SystemTime()).Seconds(), time.Since(began).Seconds()}, nil
}

// numbers returns the groups of the first match of a pattern in the output.
func (f finished) numbers(pattern string) (all []float64, err error) {
	groups := regexp.MustCompile(pattern).FindStringSubmatch(f.output)
	if groups == nil {
		return nil, fmt.Errorf("the output does not match %s:\n%s", pattern, f.output)
	}
	for _, group := range groups[1:] {
		n, err := strconv.ParseFloat(group, 64)
		if err != nil {
			return nil, err
		}
		all = append(all, n)
	}
	return all, nil
}

// commands builds the command of each tree, and returns their paths.
func (w *workspace) commands(names ...string) (paths []string, err error) {
	dirs, err := w.trees(names...)
	if err != nil {
		return nil, err
	}
	for _, dir := range dirs {
		paths = append(paths, filepath.Join(dir, "seedbed"))
		if _, err := w.run(dir, 0, nil, "go", "build", "./cmd/seedbed"); err != nil {
			return nil, err
		}
	}
	return paths, nil
}

// tests builds the tests of a directory of this repository for machines, and returns the path of the binary.
func (w *workspace) tests(dir string) (string, error) {
	binary := filepath.Join(w.root, filepath.Base(dir)+".test")
	_, err := w.run(".", 0, nil, "go", "tool", "simtest", "-C", dir, "-c", "-o", binary, "-gcflags=all=-dwarf=false")
	return binary, err
}

// replaceIn replaces the first occurrence of a text in a file.
func replaceIn(path, old, new string) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if !strings.Contains(string(text), old) {
		return fmt.Errorf("%s does not have the text %q", path, old)
	}
	return os.WriteFile(path, []byte(strings.Replace(string(text), old, new, 1)), 0o666)
}
