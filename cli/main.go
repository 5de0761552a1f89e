package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
)

// Main runs the seedbed command for the given scenarios with the arguments of the
// program, and exits.
func Main(known ...*scenarios.Scenario) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	go func() {
		<-ctx.Done()
		stop() // the first Ctrl-C or SIGTERM ends a hunt, which still reports; a second one ends the program
	}()
	var inner []*runner.Scenario
	for _, s := range known {
		inner = append(inner, runner.Unwrap(s))
	}
	os.Exit(execute(ctx, inner, os.Args[1:], os.Stdout, os.Stderr))
}
