//go:build linux || darwin

package cachedir

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// Use keeps [Trim] from a cache directory until this process ends or executes another program. A cache that can't be
// locked, such as a read-only one, can't be trimmed either, so that is no error.
func Use(dir string) {
	_ = os.MkdirAll(dir, 0o777)
	// The garbage collector would close an os.File.
	fd, err := syscall.Open(filepath.Join(dir, lockName), syscall.O_RDONLY|syscall.O_CREAT|syscall.O_CLOEXEC, 0o666)
	for again := err == nil; again; {
		again = syscall.Flock(fd, syscall.LOCK_SH) == syscall.EINTR
	}
}

// lock waits until no other process has locked a file. It tries once even if ctx has ended.
func lock(ctx context.Context, path string, waiting func()) (unlock func() error, err error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o666)
	if err != nil {
		return nil, err
	}
	for first := true; ; first = false {
		err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) // Ctrl-C would not end a call that blocks
		if err == nil {
			return file.Close, nil
		}
		if err != syscall.EWOULDBLOCK {
			return nil, errors.Join(&fs.PathError{Op: "lock", Path: file.Name(), Err: err}, file.Close())
		}
		if first {
			waiting()
		}
		select {
		case <-ctx.Done():
			return nil, errors.Join(ctx.Err(), file.Close())
		case <-time.After(50 * time.Millisecond):
		}
	}
}
