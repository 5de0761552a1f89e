//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"io/fs"
	"path"
	"strconv"
	"strings"
	"syscall"
	"time"

	"seedbed.example/internal/core/simdisk"
)

// A native program needs files of the computer on which it is installed: its libraries, and the modules of its
// interpreter. Their names come to the disk when it first asks for them, as those of time zones do. Their contents stay
// where they are, so they take none of the disk's time and meet none of its faults. They can only be read.

// An Installation says which files of the computer a program sees. Paths are absolute and clean.
type Installation interface {
	// Covers reports whether a path would be one of them, if it existed.
	Covers(path string) bool
	// Entry returns one of them, or a directory above.
	Entry(path string) (entry InstalledEntry, exists bool)
	// Names returns the names in a directory for which Entry may have something.
	Names(directory string) []string
	// Hides reports whether the computer has a file that the program may need, but which is not among them.
	Hides(path string) bool
	// Patch returns what is to be changed in the code of a file whenever that is mapped.
	Patch(path string) Patch
}

// A Patch replaces instructions that would ask the real computer. It changes nothing if its code is empty.
type Patch struct {
	Offset int64 // in the file
	Code   []byte
}

// An InstalledEntry is a regular file, a directory or a symbolic link.
type InstalledEntry struct {
	Mode     fs.FileMode
	Size     int64
	Modified time.Time
	Link     string
}

// installedTarget begins the Target of such a directory or regular file. Its size and its real path follow.
const installedTarget = "installed "

func isInstalled(n *simdisk.Inode) bool {
	return strings.HasPrefix(n.Target, installedTarget) && n.Mode.Type() != fs.ModeSymlink
}

func installedAs(n *simdisk.Inode) (size int64, realPath string) {
	number, realPath, _ := strings.Cut(n.Target[len(installedTarget):], " ")
	size, _ = strconv.ParseInt(number, 10, 64) // supplyInstalled has printed it
	return size, realPath
}

// supplyInstalled is called for a name that a directory lacks. If the installation has it, it installs and returns it.
func (k *Kernel) supplyInstalled(directory *simdisk.Inode, name string) *simdisk.Inode {
	if k.installation == nil || directory.Links() == 0 {
		return nil
	}
	wanted := path.Join(pathOf(directory), name)
	entry, exists := k.installation.Entry(wanted)
	if !exists {
		return nil
	}
	a := simdisk.Attributes{Mode: entry.Mode, Target: entry.Link}
	a.Accessed, a.Modified, a.Changed = entry.Modified, entry.Modified, entry.Modified

	// A directory that only leads to the installation is an ordinary one, in which the program may keep its data.
	if entry.Link == "" && k.installation.Covers(wanted) {
		a.Target = fmt.Sprintf("%s%d %s", installedTarget, entry.Size, wanted)
	}
	node := k.host.Disk().NewInode(a)
	directory.Install(name, node)
	return node
}

// supplyAllInstalled installs all that the installation has in a directory, which is about to be listed.
func (k *Kernel) supplyAllInstalled(directory *simdisk.Inode) {
	if k.installation == nil {
		return
	}
	for _, name := range k.installation.Names(pathOf(directory)) {
		if directory.Entry(name) == nil {
			k.supplyInstalled(directory, name)
		}
	}
}

// mayNeed reports whether a file that a native program has not found may be one that it needs. Loaders and interpreters
// search many directories, and libraries look for settings. It also notes the [Kernel.HiddenFile].
func (k *Kernel) mayNeed(name string) bool {
	if k.installation.Covers(name) || name == "/etc/ld.so.preload" || path.Base(name) == "openssl.cnf" {
		return false
	}
	if k.installation.Hides(name) {
		k.hidden = name
	}
	return true
}

// HiddenFile returns the last file that a native program has looked for in vain although the computer has it, or "".
func (k *Kernel) HiddenFile() string { return k.hidden }

// noteReadOnly is called when a call has failed because it would have changed the installation. On the real computer it
// might have worked, so it counts as a missing one. Python does well without its cache.
func (k *Kernel) noteReadOnly(c *Call) {
	if !strings.Contains(k.lookup.path, "__pycache__") {
		k.reportMissing(c.Name() + " that changes " + k.lookup.path)
	}
}

// An installedFile is the real path of such a regular file. It keeps no real descriptor, since nothing closes it in a crash.
type installedFile string

func (f installedFile) open() (int, error) {
	return syscall.Open(string(f), syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
}

// ReadAt implements [io.ReaderAt].
func (f installedFile) ReadAt(p []byte, offset int64) (int, error) {
	descriptor, err := f.open()
	if err != nil {
		return 0, err
	}
	defer syscall.Close(descriptor)
	n, err := syscall.Pread(descriptor, p, offset)
	return max(n, 0), err
}

// mapInstalled maps the real file. It is open only for reading, so no mapping can change it.
func (k *Kernel) mapInstalled(c *Call, node *simdisk.Inode) (uintptr, syscall.Errno) {
	_, realPath := installedAs(node)
	descriptor, err := installedFile(realPath).open()
	if err != nil {
		return 0, errnoOf(err)
	}
	defer syscall.Close(descriptor)
	args := c.Args
	args[4] = uintptr(descriptor)
	address, errno := c.real(syscall.SYS_MMAP, args, true)
	if errno != 0 {
		return 0, errno
	}
	m := mapping{from: address, to: address + pages(args[1]), offset: int64(args[5]), path: realPath, remote: c.Remote != nil}
	k.forget(m.from, m.to)
	k.mappings = append(k.mappings, m)
	k.releaseUnmapped()
	if c.Int(2)&syscall.PROT_EXEC != 0 && k.installation != nil {
		errno = m.patch(c, k.installation.Patch(m.path))
	}
	return address, errno
}

// patch changes the code in a mapping that a call has just made, if that has the place.
func (m mapping) patch(c *Call, p Patch) syscall.Errno {
	at := m.from + uintptr(p.Offset-m.offset)
	if len(p.Code) == 0 || p.Offset < m.offset || at+uintptr(len(p.Code)) > m.to {
		return 0
	}
	protect := func(protection uintptr) syscall.Errno {
		_, errno := c.real(syscall.SYS_MPROTECT, [6]uintptr{m.from, m.to - m.from, protection}, false)
		return errno
	}
	if errno := protect(syscall.PROT_READ | syscall.PROT_WRITE); errno != 0 {
		return errno
	}
	c.Remote.Write(Pointer{Address: at}, p.Code)
	return protect(c.Args[2])
}

// InstalledAt returns the file of the installation that is mapped at an address, and the offset in it. The path is ""
// if there is none.
func (k *Kernel) InstalledAt(address uintptr) (realPath string, offset int64) {
	for _, m := range k.mappings {
		part := m.part(address, address+1)
		if !part.empty() {
			return part.path, part.offset
		}
	}
	return "", 0
}
