//go:build !linux && !darwin

package invocation

import (
	"context"
	"os"
	"os/exec"
	"os/signal"
	"path"
	"path/filepath"
)

// handOver runs the other program as a child, since Windows can't replace a process.
func handOver(ctx context.Context, pkg string, environment []string) error {
	code, err := runTemporary(ctx, pkg, environment)
	if err == nil {
		os.Exit(code)
	}
	return err
}

// runTemporary builds a package in a temporary directory, runs it, and returns its exit code.
func runTemporary(ctx context.Context, pkg string, environment []string) (code int, err error) {
	// Ctrl-C reaches the children too. This process outlives them, to remove the binary and to pass on the exit code.
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()

	dir, err := os.MkdirTemp("", "seedbed")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	binary := filepath.Join(dir, path.Base(pkg)+".exe")
	if err := build(ctx, pkg, binary); err != nil {
		return 0, err
	}

	child := &exec.Cmd{Path: binary, Args: os.Args, Env: environment, Stdin: os.Stdin, Stdout: os.Stdout, Stderr: os.Stderr}
	err = child.Run()
	if child.ProcessState == nil { // it has not started
		return 0, err
	}
	return child.ProcessState.ExitCode(), nil
}
