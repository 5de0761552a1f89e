//go:build linux || darwin

package invocation

import (
	"context"
	"fmt"
	"hash/crc32"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"syscall"

	"seedbed.example/internal/toolchain/cachedir"
)

// handOver replaces this process, so that the other program gets each signal exactly once. No process is then left
// that could remove a temporary binary, so it is kept in the cache, which also saves linking it the next time.
func handOver(ctx context.Context, pkg string, environment []string) error {
	cache, err := cachedir.Dir()
	if err != nil {
		return err
	}
	cachedir.Use(cache)

	// Each clone and each downloaded version has a binary of its own.
	_, thisFile, _, _ := runtime.Caller(0)
	name := fmt.Sprintf("%08x-%s", crc32.ChecksumIEEE([]byte(thisFile+" "+pkg)), path.Base(pkg))
	binary := filepath.Join(cache, cachedir.Binaries, name)

	// Exec releases the lock, so no other process replaces the binary before it runs.
	unlock, err := cachedir.LockBinary(ctx, binary)
	if err != nil {
		return err
	}
	defer unlock()
	if err := build(ctx, pkg, binary); err != nil {
		return err
	}
	return &os.PathError{Op: "exec", Path: binary, Err: syscall.Exec(binary, os.Args, environment)}
}
