//go:build linux && (amd64 || arm64)

package linux

import (
	"io/fs"
	"syscall"
	"time"

	"seedbed.example/storage"
)

// modeBits are the bits of Linux's mode for those of Go.
var modeBits = []struct {
	mode  fs.FileMode
	linux uint32
}{
	{fs.ModeSetuid, syscall.S_ISUID}, {fs.ModeSetgid, syscall.S_ISGID}, {fs.ModeSticky, syscall.S_ISVTX},
}

// fileMode returns the permissions in a mode of Linux.
func fileMode(mode uint32) fs.FileMode {
	m := fs.FileMode(mode) & fs.ModePerm
	for _, b := range modeBits {
		if mode&b.linux != 0 {
			m |= b.mode
		}
	}
	return m
}

// linuxMode returns a mode with the file's type as Linux has it.
func linuxMode(m fs.FileMode) uint32 {
	mode := uint32(m.Perm())
	for _, b := range modeBits {
		if m&b.mode != 0 {
			mode |= b.linux
		}
	}
	switch {
	case m.IsDir():
		return mode | syscall.S_IFDIR
	case m&fs.ModeSymlink != 0:
		return mode | syscall.S_IFLNK
	case m&fs.ModeCharDevice != 0:
		return mode | syscall.S_IFCHR
	case m&fs.ModeSocket != 0:
		return mode | syscall.S_IFSOCK
	default:
		return mode | syscall.S_IFREG
	}
}

const blockSize = 4096 // of the file system

// set sets a field whose type depends on the architecture.
func set[T ~int32 | ~uint32 | ~int64 | ~uint64](field *T, value int64) { *field = T(value) }

func fillStat(s *syscall.Stat_t, n *storage.Inode) {
	*s = syscall.Stat_t{Dev: 1, Ino: n.Number(), Mode: linuxMode(n.Mode), Uid: n.User, Gid: n.Group, Size: n.Size()}
	set(&s.Nlink, int64(n.Links()))
	set(&s.Blksize, blockSize)
	switch {
	case n.Mode.IsDir():
		s.Size = blockSize
		set(&s.Nlink, 2)
	case n.Mode.Type() == fs.ModeSymlink:
		s.Size = int64(len(n.Target))
	default:
		s.Blocks = (n.Stored() + blockSize - 1) / blockSize * (blockSize / 512)
	}
	s.Atim, s.Mtim, s.Ctim = timespec(n.Accessed), timespec(n.Modified), timespec(n.Changed)
}

func timespec(t time.Time) syscall.Timespec {
	return syscall.Timespec{Sec: t.Unix(), Nsec: int64(t.Nanosecond())}
}

var _ = register(table{
	"fstat":      full((*Kernel).fstat),
	"newfstatat": full((*Kernel).fstatat),
	"faccessat":  full((*Kernel).access),
	"faccessat2": full((*Kernel).access),
	"fchmod":     full(onFile(0, (*Kernel).fchmod)),
	"fchmodat":   full((*Kernel).fchmodat),
	"fchmodat2":  full((*Kernel).fchmodat),
	"fchown":     full(onFile(0, (*Kernel).fchown)),
	"fchownat":   full((*Kernel).fchownat),
	"utimensat":  full((*Kernel).utimensat),
	"statfs":     full((*Kernel).statfs),
	"fstatfs":    full((*Kernel).statfs),
})

func (k *Kernel) fstat(c *Call) (uintptr, syscall.Errno) {
	d := k.descriptor(c.Int(0))
	if d == nil {
		return 0, syscall.EBADF
	}
	d.stat(value[syscall.Stat_t](c, 1))
	return 0, 0
}

func (k *Kernel) fstatat(c *Call) (uintptr, syscall.Errno) {
	path := c.String(1)
	if path == "" && c.Int(3)&atEmptyPath != 0 && c.Int(0) != atCurrent {
		d := k.descriptor(c.Int(0))
		if d == nil {
			return 0, syscall.EBADF
		}
		d.stat(value[syscall.Stat_t](c, 2))
		return 0, 0
	}
	node, errno := k.existing(c.Int(0), path, c.Int(3))
	if errno == 0 {
		fillStat(value[syscall.Stat_t](c, 2), node)
	}
	return 0, errno
}

// access tells what the program may do with a file. It is root and may do all, but run only what
// is a program.
func (k *Kernel) access(c *Call) (uintptr, syscall.Errno) {
	const execute, all = 1, 7
	if c.Args[2] > all {
		return 0, syscall.EINVAL
	}
	flags := 0
	if c.Number == numberFaccessat2 {
		flags = c.Int(3)
	}
	node, errno := k.existing(c.Int(0), c.String(1), flags)
	if errno == 0 && c.Args[2]&execute != 0 && !node.Mode.IsDir() && node.Mode&0o111 == 0 {
		errno = syscall.EACCES
	}
	return 0, errno
}

func (k *Kernel) chmod(n *storage.Inode, mode uint32) {
	n.Mode = n.Mode.Type() | fileMode(mode)
	n.Changed = k.host.Now()
}

func (k *Kernel) fchmod(c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	k.chmod(f.node, uint32(c.Args[1]))
	return 0, 0
}

func (k *Kernel) fchmodat(c *Call) (uintptr, syscall.Errno) {
	flags := 0
	if c.Number == numberFchmodat2 {
		flags = c.Int(3)
	}
	node, errno := k.existing(c.Int(0), c.String(1), flags)
	if errno == 0 && node.Mode.Type() == fs.ModeSymlink {
		errno = syscall.EOPNOTSUPP
	}
	if errno == 0 {
		k.chmod(node, uint32(c.Args[2]))
	}
	return 0, errno
}

func (k *Kernel) chown(n *storage.Inode, user, group uintptr) {
	const unchanged = ^uint32(0)
	if uint32(user) != unchanged {
		n.User = uint32(user)
	}
	if uint32(group) != unchanged {
		n.Group = uint32(group)
	}
	n.Changed = k.host.Now()
}

func (k *Kernel) fchown(c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	k.chown(f.node, c.Args[1], c.Args[2])
	return 0, 0
}

func (k *Kernel) fchownat(c *Call) (uintptr, syscall.Errno) {
	node, errno := k.existing(c.Int(0), c.String(1), c.Int(4))
	if errno == 0 {
		k.chown(node, c.Args[2], c.Args[3])
	}
	return 0, errno
}

func (k *Kernel) utimensat(c *Call) (uintptr, syscall.Errno) {
	path, flags := "", c.Int(3)
	if c.Args[1] == 0 {
		flags |= atEmptyPath
	} else {
		path = c.String(1)
	}
	now := k.host.Now()
	accessed, modified := now, now
	node, errno := k.existing(c.Int(0), path, flags)
	if errno != 0 {
		return 0, errno
	}
	if c.Args[2] != 0 {
		times := *value[[2]syscall.Timespec](c, 2)
		var ok [2]bool
		accessed, ok[0] = timeOf(times[0], node.Accessed, now)
		modified, ok[1] = timeOf(times[1], node.Modified, now)
		if !ok[0] || !ok[1] {
			return 0, syscall.EINVAL
		}
	}
	node.Accessed, node.Modified, node.Changed = accessed, modified, now
	return 0, 0
}

// timeOf returns the time that an argument of utimensat stands for.
func timeOf(t syscall.Timespec, old, now time.Time) (_ time.Time, ok bool) {
	const toNow, unchanged = 1<<30 - 1, 1<<30 - 2
	switch {
	case t.Nsec == toNow:
		return now, true
	case t.Nsec == unchanged:
		return old, true
	}
	return time.Unix(t.Sec, t.Nsec), t.Nsec >= 0 && t.Nsec < 1e9
}

// statfs describes the disk. It has a terabyte of which half is free.
func (k *Kernel) statfs(c *Call) (uintptr, syscall.Errno) {
	if c.Number == syscall.SYS_STATFS {
		if _, errno := k.existing(atCurrent, c.String(0), 0); errno != 0 {
			return 0, errno
		}
	} else if k.descriptor(c.Int(0)) == nil {
		return 0, syscall.EBADF
	}
	const ext4, blocks, files = 0xef53, 1 << 40 / blockSize, 1 << 26
	*value[syscall.Statfs_t](c, 1) = syscall.Statfs_t{
		Type: ext4, Bsize: blockSize, Frsize: blockSize, Namelen: longestName,
		Blocks: blocks, Bfree: blocks / 2, Bavail: blocks / 2, Files: files, Ffree: files / 2,
	}
	return 0, 0
}
