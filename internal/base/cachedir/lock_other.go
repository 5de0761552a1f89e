//go:build !linux && !darwin

package cachedir

import (
	"context"
)

// Use does nothing: only on Linux and macOS does Seedbed write entries that can be trimmed.
func Use(string) {}

func lock(context.Context, string, func()) (unlock func() error, err error) {
	return func() error { return nil }, nil
}
