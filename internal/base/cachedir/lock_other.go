//go:build !linux

package cachedir

import (
	"context"
	"io/fs"
	"time"
)

// Use does nothing: only on Linux does Seedbed write entries that can be trimmed.
func Use(string) {}

func lock(context.Context, string, func()) (unlock func() error, err error) {
	return func() error { return nil }, nil
}

func isRunning(string) bool { return false }

func accessed(info fs.FileInfo) time.Time { return info.ModTime() }
