package cli

import (
	"context"
	"fmt"

	"seedbed.example/internal/search/explore"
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

func (a *app) openRepro(path string) (*explore.Repro, error) {
	return interruptible(a.ctx, func() (*explore.Repro, error) { return explore.OpenRepro(path) })
}
