//go:build linux || darwin

package cachedir

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
)

// writableOrSubstitute returns a directory that can be written in place of dir, or "" if there is none.
func writableOrSubstitute(dir string, getenv func(string) string) string {
	if writable(dir) {
		return dir
	}
	// Without a home the go command needs GOCACHE. It leaves directories alone there that it has not made.
	inGoCache := filepath.Join(getenv("GOCACHE"), "seedbed")
	if writable(inGoCache) {
		return inGoCache
	}
	temporary := filepath.Join(cmp.Or(getenv("TMPDIR"), "/tmp"), fmt.Sprint("seedbed-cache-", os.Geteuid()))
	if writable(temporary) && makePrivate(temporary) {
		return temporary
	}
	return ""
}

// writable reports whether a path is absolute, and is a directory that this user can write to or create.
func writable(dir string) bool {
	if !filepath.IsAbs(dir) {
		return false
	}
	const writeAndSearch = 2 | 1
	err := syscall.Access(dir+"/.", writeAndSearch)
	if err == syscall.ENOENT && dir != "/" {
		return writable(filepath.Dir(dir))
	}
	return err == nil
}

// makePrivate makes a directory unless it exists, and reports whether only this user can write to it. The cache holds
// code that tests run, and anybody may have taken a name in the temporary directory.
func makePrivate(dir string) bool {
	_ = os.Mkdir(dir, 0o700)
	info, err := os.Lstat(dir)
	if err != nil {
		return false
	}
	owner := int(info.Sys().(*syscall.Stat_t).Uid)
	return info.IsDir() && owner == os.Geteuid() && info.Mode().Perm()&0o022 == 0
}
