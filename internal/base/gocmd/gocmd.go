// Package gocmd runs the go command, and reads what it says about packages and modules.
package gocmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Go says how the go command runs. The zero value is the one in PATH, in this directory and environment.
type Go struct {
	Program string
	Dir     string
	Env     []string  // all variables, as in [exec.Cmd]
	Log     io.Writer // also gets the standard error of [Go.Output], unless it is nil
}

// In returns g for another directory.
func (g Go) In(dir string) Go {
	g.Dir = dir
	return g
}

// With returns g with further variables.
func (g Go) With(variables ...string) Go {
	if g.Env == nil {
		g.Env = os.Environ()
	}
	g.Env = slices.Concat(g.Env, variables)
	return g
}

// Command returns a command that has not been started. Its Env is set, so the caller can append to it.
func (g Go) Command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, cmp.Or(g.Program, "go"), args...)
	cmd.Dir, cmd.Env = g.Dir, g.Env
	cmd.Env = cmd.Environ()
	if filepath.IsAbs(g.Dir) { // otherwise the go command would resolve the links in it
		cmd.Env = append(cmd.Env, "PWD="+g.Dir)
	}
	return cmd
}

// Output runs a command, and returns its standard output without surrounding space. If it fails, the error has what it
// has said. That error is no [exec.ExitError], whose code could pass for the verdict of a test.
func (g Go) Output(ctx context.Context, args ...string) (string, error) {
	var output, problems strings.Builder
	cmd := g.Command(ctx, args...)
	cmd.Stdout, cmd.Stderr = &output, io.MultiWriter(&problems, cmp.Or(g.Log, io.Discard))
	cmd.WaitDelay = 2 * time.Second // its children may keep the output open after it was killed
	err := cmd.Run()
	switch {
	case err == nil:
		return strings.TrimSpace(output.String()), nil
	case ctx.Err() != nil:
		return "", ctx.Err()
	}
	what := "go " + args[0]
	if g.Dir != "" {
		what += " in " + g.Dir
	}
	return "", errors.New(strings.TrimSpace(fmt.Sprintf("%s: %v\n%s", what, err, &problems)))
}

// JSON runs a command that prints JSON, and decodes that.
func (g Go) JSON(ctx context.Context, value any, args ...string) error {
	output, err := g.Output(ctx, args...)
	if err != nil {
		return err
	}
	return json.Unmarshal([]byte(output), value)
}

// Need returns an error if there is no go command for a purpose.
func Need(purpose string) error {
	if _, err := exec.LookPath("go"); err != nil {
		return fmt.Errorf("%s needs Go, and there is no go command in PATH: install it from https://go.dev/dl", purpose)
	}
	return nil
}
