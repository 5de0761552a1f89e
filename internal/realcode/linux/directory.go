//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"io/fs"
	"slices"
	"syscall"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
)

var _ = register(table{
	"getdents64": full(onFile(syscall.ENOTDIR, (*Kernel).getdents)),
	"mkdirat":    full((*Kernel).mkdirat),
	"unlinkat":   full((*Kernel).unlinkat),
	"linkat":     full((*Kernel).linkat),
	"symlinkat":  full((*Kernel).symlinkat),
	"readlinkat": full((*Kernel).readlinkat),
	"getcwd":     full((*Kernel).getcwd),
	"chdir":      full((*Kernel).chdir),
	"fchdir":     full((*Kernel).fchdir),
})

// getdents lists a directory. The position is the number of entries that were read.
func (k *Kernel) getdents(c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	if !f.node.Mode.IsDir() {
		return 0, syscall.ENOTDIR
	}
	if f.node.Links() == 0 {
		return 0, syscall.ENOENT
	}
	if f.position == 0 || f.names == nil {
		f.names = append([]string{".", ".."}, k.listed(f.node)...)
	}
	p := c.Out(1, int(min(c.Args[2], most)))
	n := 0
	for f.position < int64(len(f.names)) {
		name := f.names[f.position]
		if node := k.entry(f.node, name); node != nil { // else it was removed
			length := putEntry(p[n:], node, name, f.position+1)
			if length == 0 && n == 0 {
				return 0, syscall.EINVAL
			}
			if length == 0 {
				break
			}
			n += length
		}
		f.position++
	}
	k.notifyUse(f.node, syscall.IN_ACCESS)
	return uintptr(n), 0
}

// listed returns the names in a directory in the order of a hash, whose seed differs from disk to disk, as on ext4.
func (k *Kernel) listed(directory *simdisk.Inode) []string {
	names := k.names(directory)
	if len(names) < 2 || directory.Target != "" { // which is in /proc, or of the installation
		return names
	}
	seed := k.host.Disk().Order()
	if seed == 0 {
		return names
	}
	hashes := make(map[string]uint64, len(names))
	for _, name := range names {
		hash := fnv.New64a()
		hash.Write(binary.LittleEndian.AppendUint64([]byte(name), seed))
		hashes[name] = hash.Sum64()
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(hashes[a], hashes[b]) })
	return names
}

// putEntry writes a struct linux_dirent64. It returns the length, 0 if p is too short.
func putEntry(p []byte, node *simdisk.Inode, name string, next int64) int {
	const header, alignment = 19, 8
	length := (header + len(name) + alignment) &^ (alignment - 1)
	if length > len(p) {
		return 0
	}
	clear(p[header:length])
	binary.NativeEndian.PutUint64(p, node.Number())
	binary.NativeEndian.PutUint64(p[8:], uint64(next))
	binary.NativeEndian.PutUint16(p[16:], uint16(length))
	p[18] = byte(linuxMode(node.Mode) >> 12)
	copy(p[header:], name)
	return length
}

// vacant follows a path to a name that must not exist.
func (k *Kernel) vacant(directory int, path string, isDirectory bool) (location, syscall.Errno) {
	at, errno := k.find(directory, path, nameOnly)
	switch {
	case errno != 0:
	case at.node != nil:
		errno = syscall.EEXIST
	case at.slash && !isDirectory:
		errno = syscall.ENOENT
	}
	return at, errno
}

func (k *Kernel) mkdirat(c *Call) (uintptr, syscall.Errno) {
	at, errno := k.vacant(c.Int(0), c.String(1), true)
	if errno != 0 {
		return 0, errno
	}
	return 0, k.link(at.directory, at.name, k.newInode(k.permissions(uint32(c.Args[2])&0o1777)|fs.ModeDir))
}

func (k *Kernel) linkat(c *Call) (uintptr, syscall.Errno) {
	flags := c.Int(4)
	if flags&^(atFollow|atEmptyPath) != 0 {
		return 0, syscall.EINVAL
	}
	if flags&atFollow == 0 {
		flags |= atNoFollow
	}
	node, errno := k.existing(c.Int(0), c.String(1), flags)
	if errno != 0 {
		return 0, errno
	}
	at, errno := k.vacant(c.Int(2), c.String(3), false)
	switch {
	case errno != 0:
		return 0, errno
	case inProc(at.directory):
		return 0, syscall.ENOENT
	case inProc(node) || k.special(node) != nil:
		return 0, syscall.EXDEV
	case node.Mode.IsDir():
		return 0, syscall.EPERM
	case node.Links() == 0 && !slices.Contains(k.process.unnamed, node):
		return 0, syscall.ENOENT
	}
	errno = k.link(at.directory, at.name, node)
	if errno == 0 {
		node.Changed = k.now()
		k.forgetUnnamed(node)
	}
	return 0, errno
}

func (k *Kernel) symlinkat(c *Call) (uintptr, syscall.Errno) {
	target := c.String(0)
	if target == "" {
		return 0, syscall.ENOENT
	}
	at, errno := k.vacant(c.Int(1), c.String(2), false)
	if errno != 0 {
		return 0, errno
	}
	node := k.newInode(fs.ModeSymlink | fs.ModePerm)
	node.Target = target
	return 0, k.link(at.directory, at.name, node)
}

func (k *Kernel) readlinkat(c *Call) (uintptr, syscall.Errno) {
	if c.Int(3) <= 0 {
		return 0, syscall.EINVAL
	}
	node, errno := k.existing(c.Int(0), c.String(1), atNoFollow|atEmptyPath)
	switch {
	case errno != 0:
		return 0, errno
	case node.Mode.Type() != fs.ModeSymlink:
		return 0, syscall.EINVAL
	}
	return uintptr(copy(c.Out(2, c.Int(3)), node.Target)), 0
}

func (k *Kernel) unlinkat(c *Call) (uintptr, syscall.Errno) {
	if c.Int(2)&^atRemoveDirectory != 0 {
		return 0, syscall.EINVAL
	}
	at, errno := k.find(c.Int(0), c.String(1), nameOnly)
	if errno == 0 {
		errno = cmp.Or(mayRemove(at, c.Int(2)&atRemoveDirectory != 0), k.permitName(at.directory, at.node))
	}
	if errno != 0 {
		return 0, errno
	}
	k.host.Point(opkind.BeforeRemove)
	err := at.directory.Remove(at.name)
	if err == nil {
		k.modified(at.directory)
		at.node.Changed = k.now()
		k.notifyRemoved(at)
	}
	k.host.Point(opkind.AfterRemove)
	return 0, failure(err)
}

func mayRemove(at location, directory bool) syscall.Errno {
	switch {
	case !directory && at.special():
		return syscall.EISDIR
	case at.name == "." && at.slash || at.name == "." && at.node != at.directory.Parent():
		return syscall.EINVAL
	case at.name == ".":
		return syscall.EBUSY
	case at.name == "..":
		return syscall.ENOTEMPTY
	case at.node == nil:
		return syscall.ENOENT
	case (directory || at.slash) && !at.node.Mode.IsDir():
		return syscall.ENOTDIR
	case !directory && at.node.Mode.IsDir():
		return syscall.EISDIR
	}
	return 0
}

func (k *Kernel) getcwd(c *Call) (uintptr, syscall.Errno) {
	if k.current().Links() == 0 {
		return 0, syscall.ENOENT
	}
	path := pathOf(k.working)
	if c.Args[1] <= uintptr(len(path)) {
		return 0, syscall.ERANGE
	}
	return uintptr(copy(c.Out(0, len(path)+1), path+"\x00")), 0
}

func (k *Kernel) chdir(c *Call) (uintptr, syscall.Errno) {
	node, errno := k.existing(atCurrent, c.String(0), 0)
	if errno == 0 {
		errno = k.enter(node)
	}
	return 0, errno
}

func (k *Kernel) fchdir(c *Call) (uintptr, syscall.Errno) {
	f, errno := k.file(c.Int(0))
	if errno == 0 {
		errno = k.enter(f.node)
	}
	return 0, errno
}

func (k *Kernel) enter(node *simdisk.Inode) syscall.Errno {
	if !node.Mode.IsDir() {
		return syscall.ENOTDIR
	}
	if errno := k.permit(node, mayExecute); errno != 0 {
		return errno
	}
	k.working = node
	return 0
}
