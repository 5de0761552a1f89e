package cachedir

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/sorted"
)

// Trim removes the entries that can be made again and were last used before a time, or all of those if the time is
// zero. It leaves binaries that are running, and returns them too.
//
// It first waits for all processes that have called [Use], and calls waiting if there are any. Those that call Use
// meanwhile wait for it.
func Trim(ctx context.Context, dir string, before time.Time, waiting func()) (removed, running []Entry, err error) {
	unlock, err := lock(ctx, filepath.Join(dir, lockName), waiting)
	if err != nil {
		return nil, nil, unlessMissing(err)
	}
	defer unlock()
	defer removeBinaryLocks(dir)
	entries, err := List(dir)
	failures := []error{err}
	for _, e := range entries {
		switch {
		case ctx.Err() != nil:
			return removed, running, ctx.Err()
		case !e.Kind.Trimmed || !before.IsZero() && !e.Used.Before(before):
		case e.running():
			running = append(running, e)
		default:
			if err := e.remove(); err != nil {
				failures = append(failures, err)
			} else {
				removed = append(removed, e)
			}
		}
	}
	return removed, running, errors.Join(failures...)
}

func (e Entry) remove() error {
	if e.Kind.types != fs.ModeDir {
		return unlessMissing(os.Remove(e.Path))
	}
	// A part of an overlay must never stay under its name, where it would be taken for the whole.
	trash, err := os.MkdirTemp(filepath.Dir(e.Path), "new-*")
	if err != nil {
		return err
	}
	return errors.Join(os.Rename(e.Path, filepath.Join(trash, "old")), os.RemoveAll(trash))
}

// running reports whether an entry is a binary that a process executes. It may start itself again for its workers.
func (e Entry) running() bool { return e.Kind.ID == Binaries && isRunning(e.Path) }

// removeBinaryLocks needs the lock of the whole directory. Otherwise a process could be waiting for a file that is removed,
// and would get its lock while another one has that of a new file with the same name.
func removeBinaryLocks(dir string) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case d.IsDir() && name != "." && name != Binaries:
			return fs.SkipDir
		case binaryLock.MatchString(name):
			path := filepath.Join(dir, name)
			// The lock of a binary that stays has its checksum.
			if _, err := os.Lstat(strings.TrimSuffix(path, ".lock")); err != nil {
				_ = os.Remove(path) // a small file that stays does no harm
			}
		}
		return nil
	})
}

// LimitBinaries removes the binaries that were used least recently, until the others have at most a number of bytes. It
// keeps all that were used after a time, that run, or that are being built. Unlike [Trim] it waits for nobody, so it can
// follow each build. A cache that can't be trimmed still works, so there is no error.
func LimitBinaries(dir string, most int64, used time.Time) {
	entries, _ := listBelow(dir, Binaries)
	entries = slices.DeleteFunc(entries, func(e Entry) bool { return !e.Kind.Trimmed })
	sorted.Func(entries, func(a, b Entry) int { return b.Used.Compare(a.Used) })
	impatient, giveUp := context.WithCancel(context.Background())
	giveUp()

	var newer int64 // bytes of this binary and of those that were used after it
	for _, e := range entries {
		newer += e.Bytes
		if newer <= most || !e.Used.Before(used) {
			continue
		}
		unlock, err := LockBinary(impatient, e.Path)
		if err != nil {
			continue
		}
		// It may have been built again since it was listed.
		err = e.measure()
		if err == nil && e.Used.Before(used) && !e.running() {
			_ = e.remove()
		}
		_ = unlock()
	}
}

// LockBinary waits until no other process builds or removes a binary. The caller must have called [Use].
func LockBinary(ctx context.Context, path string) (unlock func() error, err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return nil, err
	}
	return lock(ctx, path+".lock", func() {})
}
