package cli

import (
	"context"
	"fmt"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/maelstrom"
)

// interruptible calls read, which may wait for a terminal or a pipe, and returns early after Ctrl-C. The command is
// then about to exit.
func interruptible[T any](ctx context.Context, read func() (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	done := make(chan result, 1)
	go func() {
		value, err := read()
		done <- result{value, err}
	}()
	select {
	case r := <-done:
		return r.value, r.err
	case <-ctx.Done():
		return *new(T), fmt.Errorf("reading the input: %w", ctx.Err())
	}
}

func (a *app) openRepro(path string) (*store.Repro, error) {
	repro, err := interruptible(a.ctx, func() (*store.Repro, error) { return store.OpenRepro(path) })
	if err != nil {
		return nil, err
	}
	if _, unknown := runner.Find(a.scenarios, repro.Scenario); unknown != nil && repro.Scenario == maelstrom.ID {
		if err := a.addMaelstromOf(repro, path); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	return repro, nil
}
