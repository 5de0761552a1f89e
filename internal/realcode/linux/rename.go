//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"syscall"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
)

var _ = register(table{
	"renameat":  full((*Kernel).renameat),
	"renameat2": partly((*Kernel).renameat, "`RENAME_WHITEOUT` fails with `EINVAL`."),
})

func (k *Kernel) renameat(c *Call) (uintptr, syscall.Errno) {
	const noReplace, exchange = 1, 2
	flags := 0
	if c.Number == numberRenameat2 {
		flags = c.Int(4)
	}
	if flags != 0 && flags != noReplace && flags != exchange {
		return 0, syscall.EINVAL
	}
	from, errno := k.find(c.Int(0), c.String(1), nameOnly)
	if errno != 0 {
		return 0, errno
	}
	to, errno := k.find(c.Int(2), c.String(3), nameOnly)
	if errno != 0 {
		return 0, errno
	}
	if fileSystemOf(from.directory) != fileSystemOf(to.directory) {
		return 0, syscall.EXDEV
	}
	move := from.directory.Rename
	errno = mayRename(from, to)
	if flags == exchange {
		errno = mayExchange(from, to)
		move = func(name string, directory *simdisk.Inode, other string) error {
			return from.directory.Exchange(name, directory, other)
		}
	}
	if flags == noReplace && from.node != nil && !from.special() && (to.node != nil || to.special()) {
		errno = syscall.EEXIST
	}
	if errno != 0 || from.node == to.node {
		return 0, errno
	}
	if errno := cmp.Or(k.permitName(from.directory, from.node), k.permitName(to.directory, to.node),
		k.permitMove(from, to, flags == exchange)); errno != 0 {
		return 0, errno
	}
	k.host.Point(opkind.BeforeRename)
	err := move(from.name, to.directory, to.name)
	if err == nil {
		k.modified(from.directory)
		k.modified(to.directory)
		from.node.Changed = k.now()
		k.notifyRenamed(from, to, flags == exchange)
	}
	k.host.Point(opkind.AfterRename)
	return 0, failure(err)
}

// permitMove checks that the process may change the entry ".." of directories that get another parent.
func (k *Kernel) permitMove(from, to location, exchange bool) syscall.Errno {
	denied := func(n *simdisk.Inode) bool { return n.Mode.IsDir() && k.permit(n, mayWrite) != 0 }
	if from.directory != to.directory && (denied(from.node) || exchange && denied(to.node)) {
		return syscall.EACCES
	}
	return 0
}

func mayRename(from, to location) syscall.Errno {
	switch {
	case from.special() || to.special():
		return syscall.EBUSY
	case from.node == nil:
		return syscall.ENOENT
	case !from.node.Mode.IsDir() && (from.slash || to.slash):
		return syscall.ENOTDIR
	case within(to.directory, from.node):
		return syscall.EINVAL
	case to.node != nil && within(from.directory, to.node):
		return syscall.ENOTEMPTY
	case to.node == nil || to.node == from.node:
		return 0
	case from.node.Mode.IsDir() && !to.node.Mode.IsDir():
		return syscall.ENOTDIR
	case !from.node.Mode.IsDir() && to.node.Mode.IsDir():
		return syscall.EISDIR
	}
	return 0
}

func mayExchange(from, to location) syscall.Errno {
	switch {
	case from.special() || to.special():
		return syscall.EBUSY
	case from.node == nil || to.node == nil:
		return syscall.ENOENT
	case from.slash && !from.node.Mode.IsDir(), to.slash && !to.node.Mode.IsDir():
		return syscall.ENOTDIR
	case within(to.directory, from.node), within(from.directory, to.node):
		return syscall.EINVAL
	}
	return 0
}

// within reports whether a directory is another one or below it.
func within(directory, other *simdisk.Inode) bool {
	for directory != other && directory != directory.Parent() {
		directory = directory.Parent()
	}
	return directory == other
}
