package invocation

import (
	"context"
	"fmt"
	"os"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/command/terminal"
	"seedbed.example/internal/teach/source"
)

// commandVariable carries the result of [Command] to the program that takes over.
const commandVariable = "SEEDBED_INTERNAL_COMMAND"

// inherited is the command of the program that has handed over to this one, or "".
var inherited string

// Inherit makes [Command] return that of the program that has handed over to this one, if one has.
func Inherit() {
	inherited = os.Getenv(commandVariable)
	_ = os.Unsetenv(commandVariable) // the programs that this one starts have commands of their own
}

// HandOver builds another main package of this program's module with the go command, and runs it in place of this
// program: with its name, arguments, standard files and exit code. It returns only if that is impossible. It must be
// called by the main goroutine.
func HandOver(ctx context.Context, pkg string) error {
	err := handOver(ctx, pkg, append(os.Environ(), commandVariable+"="+Command()))
	return fmt.Errorf("with arguments, this program builds and runs %s: %w", pkg, err)
}

// build brings the binary of a package up to date.
func build(ctx context.Context, pkg, file string) error {
	log := progress.Log(func(line string) { fmt.Fprintln(os.Stderr, "seedbed:", line) })
	ctx, stop := source.ShowProgress(ctx, progress.New(log, progress.LogInterval), "building "+pkg)
	defer stop()
	program, err := source.Open(ctx, "that")
	if err != nil {
		return err
	}
	defer program.Close()
	_, missing := os.Stat(file)
	if missing != nil && terminal.Is(os.Stderr) { // the first build takes a minute
		fmt.Fprintf(os.Stderr, "building %s\n", pkg)
	}
	return program.BuildOther(ctx, pkg, file)
}
