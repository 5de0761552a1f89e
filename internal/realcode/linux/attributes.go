//go:build linux && (amd64 || arm64)

package linux

import (
	"io/fs"
	"syscall"
	"time"

	"seedbed.example/internal/core/simdisk"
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
	case m&fs.ModeNamedPipe != 0:
		return mode | syscall.S_IFIFO
	case m&fs.ModeSocket != 0:
		return mode | syscall.S_IFSOCK
	default:
		return mode | syscall.S_IFREG
	}
}

const blockSize = 4096 // of the file system

// set sets a field whose type depends on the architecture.
func set[T ~int32 | ~uint32 | ~int64 | ~uint64](field *T, value int64) { *field = T(value) }

func fillStat(s *syscall.Stat_t, n *simdisk.Inode) {
	*s = syscall.Stat_t{
		Dev: uint64(fileSystemOf(n)), Ino: n.Number(), Mode: linuxMode(n.Mode), Uid: n.User, Gid: n.Group, Size: n.Size(),
	}
	set(&s.Nlink, int64(n.Links()))
	set(&s.Blksize, blockSize)
	switch {
	case n.Mode.IsDir():
		s.Size = blockSize
		set(&s.Nlink, directoryLinks(n))
	case n.Mode&fs.ModeCharDevice != 0:
		s.Rdev = 1<<8 | devices[n.Target]
	case n.Mode.Type() == fs.ModeSymlink:
		s.Size = int64(len(n.Target))
	case isInstalled(n):
		s.Size, _ = installedAs(n)
		s.Blocks = (s.Size + blockSize - 1) / blockSize * (blockSize / 512)
	default:
		s.Blocks = (n.Stored() + blockSize - 1) / blockSize * (blockSize / 512)
	}
	s.Atim, s.Mtim, s.Ctim = timespec(n.Accessed), timespec(n.Modified), timespec(n.Changed)
}

// directoryLinks counts the name of a directory, its entry ".", and the entries ".." of those in it.
func directoryLinks(n *simdisk.Inode) int64 {
	links := int64(2 * n.Links())
	for _, name := range n.Names() {
		if n.Entry(name).Mode.IsDir() {
			links++
		}
	}
	return links
}

func timespec(t time.Time) syscall.Timespec {
	return syscall.Timespec{Sec: t.Unix(), Nsec: int64(t.Nanosecond())}
}

const (
	statNote   = "Reading does not change the time of access, as with `noatime`. Inode numbers are not reused."
	statfsNote = "A disk without a capacity has 1 TB, of which half is always free."
)

var _ = register(table{
	"fstat":      partly((*Kernel).fstat, statNote),
	"newfstatat": partly((*Kernel).fstatat, statNote),
	"faccessat":  full((*Kernel).access),
	"faccessat2": full((*Kernel).access),
	"fchmod":     partly(onOpenInode((*Kernel).fchmod), specialNote),
	"fchmodat":   full((*Kernel).fchmodat),
	"fchmodat2":  full((*Kernel).fchmodat),
	"fchown":     partly(onOpenInode((*Kernel).fchown), specialNote),
	"fchownat":   full((*Kernel).fchownat),
	"utimensat":  full((*Kernel).utimensat),
	"statfs":     partly((*Kernel).statFileSystem, statfsNote),
	"fstatfs":    partly((*Kernel).statFileSystem, statfsNote),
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
	var s syscall.Stat_t
	errno := k.statAt(c.Int(0), c.statPath(c.Int(3)), c.Int(3), &s)
	if errno == 0 {
		*value[syscall.Stat_t](c, 2) = s
	}
	return 0, errno
}

// statPath returns the path of newfstatat or statx. One that may be empty may also be nil.
func (c *Call) statPath(flags int) string {
	if flags&atEmptyPath != 0 {
		return c.stringOrEmpty(1)
	}
	return c.String(1)
}

func (k *Kernel) statAt(directory int, path string, flags int, s *syscall.Stat_t) syscall.Errno {
	if d := k.descriptor(directory); d != nil && path == "" && flags&atEmptyPath != 0 {
		d.stat(s)
		return 0
	}
	node, errno := k.named(directory, path, flags&^(atNoAutomount|atSync))
	if errno != 0 {
		return errno
	}
	if d := k.special(node); d != nil {
		d.stat(s)
	} else {
		fillStat(s, node)
	}
	return 0
}

// named is existing for flags that come from the program.
func (k *Kernel) named(directory int, path string, flags int) (*simdisk.Inode, syscall.Errno) {
	if flags&^(atNoFollow|atEmptyPath) != 0 {
		return nil, syscall.EINVAL
	}
	return k.existing(directory, path, flags)
}

// access tells what the program may do with a file: by default, with its real IDs.
func (k *Kernel) access(c *Call) (uintptr, syscall.Errno) {
	rights, flags := fs.FileMode(c.Args[2]), 0
	if rights > mayRead|mayWrite|mayExecute {
		return 0, syscall.EINVAL
	}
	if c.Number == numberFaccessat2 {
		flags = c.Int(3)
	}
	path := c.String(1)
	errno, offered := k.offer(path)
	if offered {
		return 0, errno
	}
	if p := &k.process; flags&atEffective == 0 {
		defer func(user, group identity) { p.user, p.group = user, group }(p.user, p.group)
		p.user.effective, p.group.effective = p.user.real, p.group.real
	}
	node, errno := k.named(c.Int(0), path, flags&^atEffective)
	if errno != 0 {
		return 0, errno
	}
	return 0, k.permit(node, rights)
}

func (k *Kernel) chmod(n *simdisk.Inode, mode uint32) syscall.Errno {
	if !k.owns(n) || inProc(n) {
		return syscall.EPERM
	}
	if !k.privileged() && !k.inGroup(n.Group) {
		mode &^= syscall.S_ISGID
	}
	n.Mode = n.Mode.Type() | fileMode(mode)
	k.touch(n, syscall.IN_ATTRIB)
	return 0
}

// touch notes that attributes of a file have changed, which inotify reports as an event.
func (k *Kernel) touch(n *simdisk.Inode, event uint32) {
	n.Changed = k.now()
	n.Touch()
	k.notifyUse(n, event)
}

func (k *Kernel) fchmod(c *Call, n *simdisk.Inode) (uintptr, syscall.Errno) {
	return 0, k.chmod(n, uint32(c.Args[1]))
}

func (k *Kernel) fchmodat(c *Call) (uintptr, syscall.Errno) {
	flags := 0
	if c.Number == numberFchmodat2 {
		flags = c.Int(3)
	}
	node, errno := k.named(c.Int(0), c.String(1), flags)
	switch {
	case errno != 0:
		return 0, errno
	case node.Mode.Type() == fs.ModeSymlink:
		return 0, syscall.EOPNOTSUPP
	}
	return 0, k.chmod(node, uint32(c.Args[2]))
}

func (k *Kernel) chown(n *simdisk.Inode, user, group uint32) syscall.Errno {
	if !k.privileged() && (user != unchanged && (!k.owns(n) || user != n.User) ||
		group != unchanged && (!k.owns(n) || group != n.Group && !k.inGroup(group))) {
		return syscall.EPERM
	}
	n.User, n.Group = changed(n.User, user), changed(n.Group, group)
	k.touch(n, syscall.IN_ATTRIB)
	if !n.Mode.IsDir() {
		if n.Mode &^= fs.ModeSetuid; n.Mode&0o010 != 0 {
			n.Mode &^= fs.ModeSetgid
		}
	}
	return 0
}

func (k *Kernel) fchown(c *Call, n *simdisk.Inode) (uintptr, syscall.Errno) {
	return 0, k.chown(n, uint32(c.Args[1]), uint32(c.Args[2]))
}

func (k *Kernel) fchownat(c *Call) (uintptr, syscall.Errno) {
	node, errno := k.named(c.Int(0), c.String(1), c.Int(4))
	if errno != 0 {
		return 0, errno
	}
	return 0, k.chown(node, uint32(c.Args[2]), uint32(c.Args[3]))
}

// The nanoseconds with which utimensat sets a time to the present, or leaves it.
const timeNow, timeOmit = 1<<30 - 1, 1<<30 - 2

func (k *Kernel) utimensat(c *Call) (uintptr, syscall.Errno) {
	flags := c.Int(3)
	if c.Args[1] == 0 && c.Int(0) != atCurrent {
		flags |= atEmptyPath
	} else {
		c.require(c.pointer(1))
	}
	times := [2]syscall.Timespec{{Nsec: timeNow}, {Nsec: timeNow}}
	if c.Args[2] != 0 {
		times = passed[[2]syscall.Timespec](c, c.pointer(2))
	}
	return 0, k.setTimes(c.Int(0), c.stringOrEmpty(1), flags, times)
}

// setTimes sets the times of access and modification.
func (k *Kernel) setTimes(directory int, path string, flags int, times [2]syscall.Timespec) syscall.Errno {
	if times[0].Nsec == timeOmit && times[1].Nsec == timeOmit {
		return 0 // even if there is no such file
	}
	node, errno := k.named(directory, path, flags)
	if errno != 0 {
		return errno
	}
	now := k.now()
	accessed, valid := timeOf(times[0], node.Accessed, now)
	modified, bothValid := timeOf(times[1], node.Modified, now)
	switch {
	case !valid || !bothValid:
		return syscall.EINVAL
	case k.owns(node):
	case times[0].Nsec != timeNow || times[1].Nsec != timeNow:
		return syscall.EPERM
	case k.permit(node, mayWrite) != 0:
		return syscall.EACCES
	}
	node.Accessed, node.Modified = accessed, modified
	switch {
	case times[0].Nsec == timeOmit:
		k.touch(node, syscall.IN_MODIFY)
	case times[1].Nsec == timeOmit:
		k.touch(node, syscall.IN_ACCESS)
	default:
		k.touch(node, syscall.IN_ATTRIB)
	}
	return 0
}

// timeOf returns the time that an argument of utimensat stands for.
func timeOf(t syscall.Timespec, old, now time.Time) (_ time.Time, ok bool) {
	switch t.Nsec {
	case timeNow:
		return now, true
	case timeOmit:
		return old, true
	}
	return time.Unix(t.Sec, t.Nsec), t.Nsec >= 0 && t.Nsec < 1e9
}
