//go:build linux && (amd64 || arm64)

package linux

import (
	"io/fs"
	"slices"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// An identity has the real, effective and saved ID of the process's user or group. A process begins as root.
type identity struct{ real, effective, saved uint32 }

// unchanged is the ID with which a call leaves one as it is.
const unchanged = ^uint32(0)

var _ = register(table{
	"getuid":    full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return uintptr(k.process.user.real), 0 }),
	"geteuid":   full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return uintptr(k.process.user.effective), 0 }),
	"getgid":    full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return uintptr(k.process.group.real), 0 }),
	"getegid":   full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return uintptr(k.process.group.effective), 0 }),
	"getresuid": full(onUser((*identity).get)),
	"getresgid": full(onGroup((*identity).get)),
	"setuid":    partly(onUser((*identity).set), wholeProcess+otherUser),
	"setgid":    partly(onGroup((*identity).set), wholeProcess),
	"setreuid":  partly(onUser((*identity).setTwo), wholeProcess),
	"setregid":  partly(onGroup((*identity).setTwo), wholeProcess),
	"setresuid": partly(onUser((*identity).setThree), wholeProcess),
	"setresgid": partly(onGroup((*identity).setThree), wholeProcess),
	"getgroups": full((*Kernel).getgroups),
	"setgroups": partly((*Kernel).setgroups, wholeProcess),
})

const (
	wholeProcess = "It applies to all threads."
	otherUser    = " Any user may bind any port, as in a container, and share one with `SO_REUSEPORT`. The process " +
		"stays dumpable, and its writes don't clear the set-user-ID bit of a file."
)

// privileged reports whether the process may do what only root may.
func (k *Kernel) privileged() bool { return k.process.user.effective == 0 }

// effectiveCredentials returns what SO_PEERCRED tells of a socket that the process connects or listens on now.
func (k *Kernel) effectiveCredentials() syscall.Ucred {
	return syscall.Ucred{Pid: int32(k.processID()), Uid: k.process.user.effective, Gid: k.process.group.effective}
}

// mayClaim checks credentials that the process wants to send as its own.
func (k *Kernel) mayClaim(c syscall.Ucred) syscall.Errno {
	own := c.Pid == int32(k.processID())
	switch {
	case c.Uid == unchanged || c.Gid == unchanged:
		return syscall.EINVAL
	case !k.privileged() && !(own && k.process.user.has(c.Uid) && k.process.group.has(c.Gid)):
		return syscall.EPERM
	case !own:
		return syscall.ESRCH
	}
	return 0
}

func (i *identity) has(id uint32) bool { return id == i.real || id == i.effective || id == i.saved }

func onUser(call func(i *identity, c *Call, privileged bool) syscall.Errno) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return 0, call(&k.process.user, c, k.privileged()) }
}

func onGroup(call func(i *identity, c *Call, privileged bool) syscall.Errno) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return 0, call(&k.process.group, c, k.privileged()) }
}

func (i *identity) get(c *Call, _ bool) syscall.Errno {
	*value[uint32](c, 0), *value[uint32](c, 1), *value[uint32](c, 2) = i.real, i.effective, i.saved
	return 0
}

func (i *identity) set(c *Call, privileged bool) syscall.Errno {
	switch id := uint32(c.Args[0]); {
	case id == unchanged:
		return syscall.EINVAL
	case privileged:
		*i = identity{id, id, id}
	case id == i.real || id == i.saved:
		i.effective = id
	default:
		return syscall.EPERM
	}
	return 0
}

func (i *identity) setTwo(c *Call, privileged bool) syscall.Errno {
	real, effective, saved := uint32(c.Args[0]), uint32(c.Args[1]), unchanged
	if !privileged && real != unchanged && real != i.real && real != i.effective {
		return syscall.EPERM
	}
	if real != unchanged || effective != unchanged && effective != i.real {
		saved = changed(i.effective, effective)
	}
	return i.change(real, effective, saved, privileged)
}

func (i *identity) setThree(c *Call, privileged bool) syscall.Errno {
	return i.change(uint32(c.Args[0]), uint32(c.Args[1]), uint32(c.Args[2]), privileged)
}

func (i *identity) change(real, effective, saved uint32, privileged bool) syscall.Errno {
	for _, id := range []uint32{real, effective, saved} {
		if !privileged && id != unchanged && !i.has(id) {
			return syscall.EPERM
		}
	}
	*i = identity{changed(i.real, real), changed(i.effective, effective), changed(i.saved, saved)}
	return 0
}

// changed returns an ID after a call has asked for another one.
func changed(old, asked uint32) uint32 {
	if asked == unchanged {
		return old
	}
	return asked
}

func (k *Kernel) getgroups(c *Call) (uintptr, syscall.Errno) {
	groups := k.process.groups
	if room := c.Int(0); room != 0 {
		if room < len(groups) {
			return 0, syscall.EINVAL
		}
		for i, id := range groups {
			*valueAt[uint32](c, c.pointer(1).add(4*uintptr(i))) = id
		}
	}
	return uintptr(len(groups)), 0
}

func (k *Kernel) setgroups(c *Call) (uintptr, syscall.Errno) {
	const mostGroups = 1 << 16
	switch {
	case !k.privileged():
		return 0, syscall.EPERM
	case uint32(c.Args[0]) > mostGroups:
		return 0, syscall.EINVAL
	}
	groups := make([]uint32, c.Int(0))
	for i := range groups {
		groups[i] = passed[uint32](c, c.pointer(1).add(4*uintptr(i)))
	}
	slices.Sort(groups)
	k.process.groups = groups
	return 0, 0
}

// The rights that a mode gives.
const mayRead, mayWrite, mayExecute fs.FileMode = 4, 2, 1

// permit returns EACCES unless the process has rights on a file. Root has all, but runs only what is a program.
func (k *Kernel) permit(n *simdisk.Inode, rights fs.FileMode) syscall.Errno {
	given := n.Mode
	switch {
	case k.privileged() && (n.Mode.IsDir() || n.Mode&0o111 != 0):
		return 0
	case k.privileged():
		given = mayRead | mayWrite
	case n.User == k.process.user.effective:
		given >>= 6
	case k.inGroup(n.Group):
		given >>= 3
	}
	if rights&^given != 0 {
		return syscall.EACCES
	}
	return 0
}

func (k *Kernel) inGroup(id uint32) bool {
	return id == k.process.group.effective || slices.Contains(k.process.groups, id)
}

// owns reports whether the process may do what only the owner of a file may.
func (k *Kernel) owns(n *simdisk.Inode) bool {
	return k.privileged() || n.User == k.process.user.effective
}

// permitName checks that the process may create a name in a directory, or remove that of node.
func (k *Kernel) permitName(directory, node *simdisk.Inode) syscall.Errno {
	switch errno := k.permit(directory, mayWrite|mayExecute); {
	case inProc(directory) && node == nil:
		return syscall.ENOENT
	case isInstalled(directory):
		return syscall.EROFS
	case errno != 0:
		return errno
	case node != nil && node.Mode.IsDir() && node.Target == procTarget:
		return syscall.EBUSY
	case inProc(directory), node != nil && directory.Mode&fs.ModeSticky != 0 && !k.owns(directory) && !k.owns(node):
		return syscall.EPERM
	}
	return 0
}
