package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// A workspace is a temporary directory with a copy of the repository, in which tests can save their failures.
type workspace struct {
	ctx  context.Context
	root string
}

func newWorkspace(ctx context.Context) (*workspace, error) {
	root, err := os.MkdirTemp("", "figures")
	return &workspace{ctx, root}, err
}

func (w *workspace) remove() { os.RemoveAll(w.root) }

// tree copies the working tree unless it is there, and returns the directory of the copy.
func (w *workspace) tree() (string, error) {
	dir := filepath.Join(w.root, "tree")
	err := os.Mkdir(dir, 0o777)
	if errors.Is(err, fs.ErrExist) {
		return dir, nil
	}
	if err != nil {
		return "", err
	}
	const archive = "git ls-files -z --cached --others --exclude-standard | tar -c --null -T - --ignore-failed-read"
	_, err = w.run(".", 0, nil, "sh", "-c", archive+` | tar -x -C "$0"`, dir)
	return dir, err
}

// A finished command has what it printed, and its real time in seconds.
type finished struct {
	output string
	wall   float64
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
	return finished{string(output), time.Since(began).Seconds()}, nil
}

// command builds the command, and returns its path.
func (w *workspace) command() (string, error) {
	binary := filepath.Join(w.root, "seedbed")
	_, err := w.run(".", 0, nil, "go", "build", "-o", binary, "./cmd/seedbed")
	return binary, err
}

// tests builds the tests of a directory of this repository for machines, and returns the path of the binary.
func (w *workspace) tests(dir string) (string, error) {
	restore := useGo(neededGo[dir])
	defer restore()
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
