//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// A fileSystem is the number of the device that stat reports. Linux keeps special files, which have no name, in file
// systems that are not mounted anywhere.
type fileSystem int

const (
	diskFS fileSystem = 1 + iota
	procFS
	pipeFS
	socketFS
	anonymousFS
)

// magicNumbers are the types that statfs reports. The disk has that of ext4.
var magicNumbers = [...]int64{diskFS: 0xef53, procFS: 0x9fa0, pipeFS: 0x50495045, socketFS: 0x534f434b, anonymousFS: 0x09041934}

func fileSystemOf(n *simdisk.Inode) fileSystem {
	if inProc(n) {
		return procFS
	}
	return diskFS
}

func (d *descriptor) fileSystem() fileSystem {
	if n := d.inode(); n != nil {
		return fileSystemOf(n)
	}
	switch d.object.(type) {
	case *pipeEnd, *stream:
		return pipeFS
	case socket:
		return socketFS
	case *sink:
		return diskFS
	}
	return anonymousFS
}

// statFileSystem answers statfs and fstatfs.
func (k *Kernel) statFileSystem(c *Call) (uintptr, syscall.Errno) {
	var on fileSystem
	if c.Number == syscall.SYS_FSTATFS {
		d := k.descriptor(c.Int(0))
		if d == nil {
			return 0, syscall.EBADF
		}
		on = d.fileSystem()
	} else {
		n, errno := k.existing(atCurrent, c.String(0), 0)
		if errno != 0 {
			return 0, errno
		}
		on = fileSystemOf(n)
		if k.special(n) != nil {
			on = k.special(n).fileSystem()
		}
	}

	s := syscall.Statfs_t{Type: magicNumbers[on], Bsize: blockSize, Frsize: blockSize, Namelen: longestName}
	if on == diskFS {
		size, free := k.host.Disk().Space()
		s.Blocks, s.Bfree, s.Bavail = uint64(size.Blocks), uint64(free.Blocks), uint64(free.Blocks)
		s.Files, s.Ffree = uint64(size.Inodes), uint64(free.Inodes)
	}
	*value[syscall.Statfs_t](c, 1) = s
	return 0, 0
}

// statSpecial describes a pipe or a socket. That gets the number of its inode when someone first asks.
func (k *Kernel) statSpecial(s *syscall.Stat_t, mode uint32, inode *uint64) {
	if *inode == 0 {
		k.specials++
		*inode = k.specials
	}
	on := pipeFS
	if mode&syscall.S_IFMT == syscall.S_IFSOCK {
		on = socketFS
	}
	*s = specialStat(on, *inode, mode)
}

func specialStat(on fileSystem, inode uint64, mode uint32) syscall.Stat_t {
	return syscall.Stat_t{Dev: uint64(on), Ino: inode, Mode: mode, Nlink: 1, Blksize: blockSize}
}

// specialName returns what /proc/self/fd shows for a descriptor that is no file of the disk.
func (d *descriptor) specialName() string {
	switch o := d.object.(type) {
	case *epoll:
		return "anon_inode:[eventpoll]"
	case *eventCounter:
		return "anon_inode:[eventfd]"
	case *sink:
		return o.path
	}
	var s syscall.Stat_t
	if d.stat(&s); d.fileSystem() == pipeFS {
		return fmt.Sprintf("pipe:[%d]", s.Ino)
	}
	return fmt.Sprintf("socket:[%d]", s.Ino)
}

const specialNote = "It has no effect on a pipe or a socket."

// onOpenInode returns a handler of calls that change the file or device of a descriptor, and skip special files.
func onOpenInode(call inodeCall) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		switch d := k.descriptor(c.Int(0)); {
		case d == nil || d.flags&pathOnly != 0:
			return 0, syscall.EBADF
		case d.inode() != nil:
			return call(k, c, d.inode())
		}
		return 0, 0
	}
}
