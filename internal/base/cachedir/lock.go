package cachedir

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/gofrs/flock"
)

// inUse has the shared lock of each directory. The garbage collector would otherwise close its file.
var inUse sync.Map

// Use keeps [Trim] from a cache directory until this process ends or executes another program. A cache that can't be
// locked, such as a read-only one, can't be trimmed either, so that is no error.
func Use(dir string) {
	_ = os.MkdirAll(dir, 0o777)
	shared, _ := inUse.LoadOrStore(dir, flock.New(filepath.Join(dir, lockName), flock.SetPermissions(0o666)))
	_ = shared.(*flock.Flock).RLock()
}

// lock waits until no other process has locked a file. It tries once even if ctx has ended.
func lock(ctx context.Context, path string, waiting func()) (unlock func() error, err error) {
	l := flock.New(path, flock.SetFlag(os.O_RDWR|os.O_CREATE), flock.SetPermissions(0o666))
	locked, err := l.TryLock()
	if err == nil && !locked {
		waiting()
		_, err = l.TryLockContext(ctx, 50*time.Millisecond)
	}
	return l.Unlock, err
}
