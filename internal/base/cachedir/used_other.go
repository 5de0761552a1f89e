//go:build !linux

package cachedir

import (
	"io/fs"
	"time"
)

func isRunning(string) bool { return false }

func accessed(info fs.FileInfo) time.Time { return info.ModTime() }
