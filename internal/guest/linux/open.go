//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"io/fs"
	"strings"
	"syscall"

	"seedbed.example/storage"
)

const (
	pathOnly  = 0x200000 // O_PATH
	unnamed   = 0x400000 // O_TMPFILE without O_DIRECTORY
	largeFile = 0x8000   // O_LARGEFILE, which a 64-bit kernel always sets

	// umask are the permissions that no new file gets.
	umask = 0o022
)

// kept are the flags of openat that fcntl shows later.
const kept = ^(syscall.O_CREAT | syscall.O_EXCL | syscall.O_TRUNC | syscall.O_NOCTTY | syscall.O_CLOEXEC)

var _ = register(table{
	"openat": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return k.openAt(c.Int(0), c.String(1), c.Int(2), uint32(c.Args[3]))
	}),
})

func (k *Kernel) openAt(directory int, path string, flags int, mode uint32) (uintptr, syscall.Errno) {
	if flags&pathOnly != 0 {
		flags &= pathOnly | syscall.O_DIRECTORY | syscall.O_NOFOLLOW | syscall.O_CLOEXEC
	} else {
		flags |= largeFile
	}
	if k.sink != nil && path == k.sink.path {
		return k.open(&descriptor{object: k.sink, flags: flags & kept}), 0
	}
	at, errno := k.findToOpen(directory, path, flags)
	switch {
	case errno != 0:
		return 0, errno
	case at.node == nil:
		at, errno = k.create(at, flags, mode)
	default:
		errno = k.mayOpen(at.node, flags)
	}
	if errno != 0 {
		return 0, errno
	}
	number := k.open(&descriptor{object: k.object(at.node), flags: flags & kept})
	k.descriptors.slot(int(number)).inherited = flags&syscall.O_CLOEXEC == 0
	return number, 0
}

// findToOpen follows the path of openat.
func (k *Kernel) findToOpen(directory int, path string, flags int) (location, syscall.Errno) {
	last := followed
	switch {
	case flags&unnamed != 0:
		return location{}, syscall.EOPNOTSUPP
	case flags&syscall.O_CREAT != 0 && strings.HasSuffix(path, "/"):
		at, errno := k.find(directory, path, nameOnly)
		return at, cmp.Or(errno, syscall.EISDIR)
	case flags&syscall.O_NOFOLLOW != 0, flags&syscall.O_CREAT != 0 && flags&syscall.O_EXCL != 0:
		last = linkOnly
	}
	return k.find(directory, path, last)
}

// create creates the file that openat did not find.
func (k *Kernel) create(at location, flags int, mode uint32) (location, syscall.Errno) {
	if flags&syscall.O_CREAT == 0 {
		return at, syscall.ENOENT
	}
	at.node = k.newInode(permissions(mode))
	errno := k.link(at.directory, at.name, at.node)
	if errno == syscall.EEXIST && flags&syscall.O_EXCL == 0 { // another goroutine was faster
		at.node, errno = at.directory.Entry(at.name), 0
	}
	return at, errno
}

// mayOpen checks the flags of openat for a file that exists, and truncates it if they say so.
func (k *Kernel) mayOpen(node *storage.Inode, flags int) syscall.Errno {
	directory := node.Mode.IsDir()
	switch {
	case flags&syscall.O_CREAT != 0 && flags&syscall.O_EXCL != 0:
		return syscall.EEXIST
	case flags&syscall.O_CREAT != 0 && directory:
		return syscall.EISDIR
	case flags&syscall.O_DIRECTORY != 0 && !directory:
		return syscall.ENOTDIR
	case node.Mode.Type() == fs.ModeSymlink && flags&pathOnly == 0:
		return syscall.ELOOP
	case directory && flags&(syscall.O_ACCMODE|syscall.O_TRUNC) != 0:
		return syscall.EISDIR
	case node.Mode.Type() == fs.ModeSocket && flags&pathOnly == 0:
		return syscall.ENXIO
	case flags&syscall.O_TRUNC != 0 && node.Mode.IsRegular():
		return k.resize(node, 0)
	}
	return 0
}

// object returns what a program reads and writes when it has opened node.
func (k *Kernel) object(node *storage.Inode) object {
	if node.Mode.Type()&fs.ModeCharDevice != 0 {
		return &device{k, node}
	}
	return &file{kernel: k, node: node}
}

// newInode returns a file without a name that belongs to the program.
func (k *Kernel) newInode(mode fs.FileMode) *storage.Inode {
	now := k.host.Now()
	return k.host.Disk().NewInode(storage.Attributes{Mode: mode, Accessed: now, Modified: now, Changed: now})
}

// link gives a file a name.
func (k *Kernel) link(directory *storage.Inode, name string, node *storage.Inode) syscall.Errno {
	k.host.Point("create")
	err := directory.Link(name, node)
	if err == nil {
		k.modified(directory)
	}
	k.host.Point("create done")
	return failure(err)
}

// permissions returns the mode of a new file.
func permissions(mode uint32) fs.FileMode { return fileMode(mode &^ umask) }
