//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"
	"syscall"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
)

const (
	pathOnly = 0x200000 // O_PATH
	unnamed  = 0x400000 // O_TMPFILE without O_DIRECTORY
)

// kept are the flags of openat that fcntl shows later.
const kept = ^(syscall.O_CREAT | syscall.O_EXCL | syscall.O_TRUNC | syscall.O_NOCTTY | syscall.O_CLOEXEC)

var _ = register(table{
	"openat": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return k.openAt(c.Int(0), c.String(1), c.Int(2), uint32(c.Args[3]))
	}),
	"mknodat": partly((*Kernel).mknodat, "FIFOs and devices fail with `EPERM`, as on a file system without them."),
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
	truncated := false
	at, errno := k.findToOpen(directory, path, flags)
	switch {
	case errno != 0:
		return 0, errno
	case flags&unnamed != 0:
		at.node, errno = k.createUnnamed(at.node, flags, mode)
	case at.node == nil:
		at, errno = k.create(at, flags, mode)
	default:
		errno = k.mayOpen(at.node, flags)
		truncated = flags&syscall.O_TRUNC != 0
	}
	if errno != 0 {
		return 0, errno
	}
	if flags&pathOnly == 0 && at.node.Target == "" {
		k.notifyUse(at.node, syscall.IN_OPEN)
	}
	if truncated && at.node.Mode.IsRegular() {
		k.notifyUse(at.node, syscall.IN_MODIFY)
	}
	number := k.open(k.descriptorOf(at.node, flags&kept))
	k.descriptors.slot(int(number)).inherited = flags&syscall.O_CLOEXEC == 0
	return number, 0
}

// findToOpen follows the path of openat.
func (k *Kernel) findToOpen(directory int, path string, flags int) (location, syscall.Errno) {
	last := followed
	switch {
	case flags&syscall.O_CREAT != 0 && flags&syscall.O_DIRECTORY != 0,
		flags&unnamed != 0 && (flags&syscall.O_DIRECTORY == 0 || flags&syscall.O_ACCMODE == syscall.O_RDONLY):
		return location{}, syscall.EINVAL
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
	if at.slash { // of a symbolic link
		return at, syscall.EISDIR
	}
	at.node = k.newInode(k.permissions(mode))
	errno := k.link(at.directory, at.name, at.node)
	if errno == syscall.EEXIST && flags&syscall.O_EXCL == 0 { // another goroutine was faster
		at.node, errno = at.directory.Entry(at.name), 0
	}
	return at, errno
}

// createUnnamed creates the file of O_TMPFILE.
func (k *Kernel) createUnnamed(directory *simdisk.Inode, flags int, mode uint32) (*simdisk.Inode, syscall.Errno) {
	switch {
	case directory == nil:
		return nil, syscall.ENOENT
	case !directory.Mode.IsDir():
		return nil, syscall.ENOTDIR
	}
	if errno := k.permitName(directory, nil); errno != 0 {
		return nil, errno
	}
	if _, free := k.host.Disk().Space(); free.Inodes == 0 {
		return nil, syscall.ENOSPC
	}
	node := k.newInode(k.permissions(mode))
	if flags&syscall.O_EXCL == 0 {
		k.process.unnamed = append(k.process.unnamed, node)
	}
	return node, 0
}

// forgetUnnamed notes that a file from O_TMPFILE can't get a name any more.
func (k *Kernel) forgetUnnamed(node *simdisk.Inode) {
	k.process.unnamed = slices.DeleteFunc(k.process.unnamed, func(n *simdisk.Inode) bool { return n == node })
}

func (k *Kernel) mknodat(c *Call) (uintptr, syscall.Errno) {
	mode := k.permissions(uint32(c.Args[2]))
	switch c.Args[2] & syscall.S_IFMT {
	case 0, syscall.S_IFREG:
	case syscall.S_IFSOCK:
		mode |= fs.ModeSocket
	case syscall.S_IFIFO, syscall.S_IFCHR, syscall.S_IFBLK, syscall.S_IFDIR:
		return 0, syscall.EPERM
	default:
		return 0, syscall.EINVAL
	}
	at, errno := k.vacant(c.Int(0), c.String(1), false)
	if errno != 0 {
		return 0, errno
	}
	return 0, k.link(at.directory, at.name, k.newInode(mode))
}

// mayOpen checks the flags of openat for a file that exists, and truncates it if they say so.
func (k *Kernel) mayOpen(node *simdisk.Inode, flags int) syscall.Errno {
	directory := node.Mode.IsDir()
	rights := [...]fs.FileMode{mayRead, mayWrite, mayRead | mayWrite, mayRead | mayWrite}[flags&syscall.O_ACCMODE]
	if flags&syscall.O_TRUNC != 0 {
		rights |= mayWrite
	}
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
	case flags&pathOnly != 0:
	case k.permit(node, rights) != 0:
		return syscall.EACCES
	case flags&syscall.O_NOATIME != 0 && !k.owns(node):
		return syscall.EPERM
	case rights&mayWrite != 0 && node.Mode.IsRegular():
		if errno := ungenerate(node); errno != 0 || flags&syscall.O_TRUNC == 0 {
			return errno
		}
		return k.resize(node, 0)
	}
	return 0
}

// ungenerate prepares a file to be changed. One that the kernel has generated in /etc becomes an ordinary one.
func ungenerate(node *simdisk.Inode) syscall.Errno {
	if strings.HasPrefix(node.Target, procTarget) {
		return syscall.EACCES
	}
	if isInstalled(node) {
		return syscall.EROFS
	}
	node.Target = ""
	return 0
}

// descriptorOf returns what a program reads and writes when it has opened node.
func (k *Kernel) descriptorOf(node *simdisk.Inode, flags int) *descriptor {
	switch {
	case node.Mode.Type() == fs.ModeNamedPipe: // through /proc/self/fd
		d := &descriptor{object: k.special(node).object, flags: flags}
		if end, ok := d.object.(*pipeEnd); ok {
			end.attach(d)
		}
		return d
	case node.Mode.Type()&fs.ModeCharDevice != 0:
		return &descriptor{object: &device{k, node}, flags: flags}
	case node.Mode.IsRegular() && isInstalled(node):
		size, realPath := installedAs(node)
		return &descriptor{object: newReadOnlyFile(node, installedFile(realPath), size), flags: flags}
	case node.Mode.IsRegular() && node.Target != "":
		text := strings.NewReader(k.generate(node.Target))
		return &descriptor{object: newReadOnlyFile(node, text, text.Size()), flags: flags}
	}
	node.Open()
	f := &file{kernel: k, node: node, failures: node.Failures(), diskFailures: k.host.Disk().Failures()}
	return &descriptor{object: f, flags: flags}
}

// newInode returns a file without a name that belongs to the program.
func (k *Kernel) newInode(mode fs.FileMode) *simdisk.Inode {
	now := k.now()
	return k.host.Disk().NewInode(simdisk.Attributes{
		Mode: mode, User: k.process.user.effective, Group: k.process.group.effective,
		Accessed: now, Modified: now, Changed: now,
	})
}

// link gives a file a name.
func (k *Kernel) link(directory *simdisk.Inode, name string, node *simdisk.Inode) syscall.Errno {
	if errno := k.permitName(directory, nil); errno != 0 {
		return errno
	}
	if directory.Mode&fs.ModeSetgid != 0 && node.Links() == 0 {
		if node.Group = directory.Group; node.Mode.IsDir() {
			node.Mode |= fs.ModeSetgid
		}
	}
	k.host.Point(opkind.BeforeCreate)
	err := directory.Link(name, node)
	if err == nil {
		k.modified(directory)
		k.notifyLinked(directory, name, node)
	}
	k.host.Point(opkind.AfterCreate)
	return failure(err)
}

// permissions returns the mode of a new file.
func (k *Kernel) permissions(mode uint32) fs.FileMode { return fileMode(mode &^ k.process.umask) }
