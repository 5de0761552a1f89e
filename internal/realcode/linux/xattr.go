//go:build linux && (amd64 || arm64)

package linux

import (
	"io/fs"
	"slices"
	"strings"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

const xattrNote = "Only the namespace `user` exists. Attributes are durable at once."

var _ = register(table{
	"setxattr":     partly(onPath(0, (*Kernel).setAttribute), xattrNote),
	"lsetxattr":    partly(onPath(atNoFollow, (*Kernel).setAttribute), xattrNote),
	"fsetxattr":    partly(onInode((*Kernel).setAttribute), xattrNote),
	"getxattr":     full(onPath(0, (*Kernel).getAttribute)),
	"lgetxattr":    full(onPath(atNoFollow, (*Kernel).getAttribute)),
	"fgetxattr":    full(onInode((*Kernel).getAttribute)),
	"listxattr":    full(onPath(0, (*Kernel).listAttributes)),
	"llistxattr":   full(onPath(atNoFollow, (*Kernel).listAttributes)),
	"flistxattr":   full(onInode((*Kernel).listAttributes)),
	"removexattr":  full(onPath(0, (*Kernel).removeAttribute)),
	"lremovexattr": full(onPath(atNoFollow, (*Kernel).removeAttribute)),
	"fremovexattr": full(onInode((*Kernel).removeAttribute)),
})

// An inodeCall is a call about the file that its first argument names.
type inodeCall func(k *Kernel, c *Call, n *simdisk.Inode) (uintptr, syscall.Errno)

func onPath(flags int, call inodeCall) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		node, errno := k.existing(atCurrent, c.String(0), flags)
		if errno != 0 {
			return 0, errno
		}
		return call(k, c, node)
	}
}

func onInode(call inodeCall) handler {
	return onFile(syscall.EOPNOTSUPP, func(k *Kernel, c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
		return call(k, c, f.node)
	})
}

type attribute struct{ name, value string }

// attributesOf decodes the extended attributes of a file. Each is its name, a zero byte, the length of its value in two
// bytes, and the value.
func attributesOf(n *simdisk.Inode) (list []attribute) {
	for text := *n.Extended(); text != ""; {
		name, rest, _ := strings.Cut(text, "\x00")
		end := 2 + int(rest[0])<<8 + int(rest[1])
		list, text = append(list, attribute{name, rest[2:end]}), rest[end:]
	}
	return list
}

func (k *Kernel) storeAttributes(n *simdisk.Inode, list []attribute) syscall.Errno {
	text := ""
	for _, a := range list {
		text += a.name + string([]byte{0, byte(len(a.value) >> 8), byte(len(a.value))}) + a.value
	}
	if len(text) > blockSize { // ext4 keeps them in one block
		return syscall.ENOSPC
	}
	*n.Extended() = text
	k.touch(n, syscall.IN_ATTRIB)
	return 0
}

// findAttribute returns the attributes of a file, and the index of the one that a call names, or -1.
func (k *Kernel) findAttribute(c *Call, n *simdisk.Inode, changes bool) (list []attribute, i int, errno syscall.Errno) {
	name, plain := c.String(1), n.Mode.IsRegular() || n.Mode.IsDir()
	switch {
	case name == "" || len(name) > longestName:
		errno = syscall.ERANGE
	case !strings.HasPrefix(name, "user."), inProc(n):
		errno = syscall.EOPNOTSUPP
	case name == "user.":
		errno = syscall.EINVAL
	case changes && (!plain || n.Mode.IsDir() && n.Mode&fs.ModeSticky != 0 && !k.owns(n)):
		errno = syscall.EPERM
	case changes:
		errno = k.permit(n, mayWrite)
	default:
		errno = k.permit(n, mayRead)
	}
	list = attributesOf(n)
	return list, slices.IndexFunc(list, func(a attribute) bool { return a.name == name }), errno
}

func (k *Kernel) setAttribute(c *Call, n *simdisk.Inode) (uintptr, syscall.Errno) {
	const create, replace, largest = 1, 2, 1 << 16
	list, i, errno := k.findAttribute(c, n, true)
	switch flags := c.Int(4); {
	case flags&^(create|replace) != 0:
		return 0, syscall.EINVAL
	case c.Args[3] > largest:
		return 0, syscall.E2BIG
	case errno != 0:
		return 0, errno
	case i >= 0 && flags&create != 0:
		return 0, syscall.EEXIST
	case i < 0 && flags&replace != 0:
		return 0, syscall.ENODATA
	case i < 0:
		list, i = append(list, attribute{name: c.String(1)}), len(list)
	}
	list[i].value = string(c.In(2, c.Int(3)))
	return 0, k.storeAttributes(n, list)
}

func (k *Kernel) getAttribute(c *Call, n *simdisk.Inode) (uintptr, syscall.Errno) {
	list, i, errno := k.findAttribute(c, n, false)
	switch {
	case errno != 0:
		return 0, errno
	case i < 0:
		return 0, syscall.ENODATA
	}
	return answerText(c, 2, list[i].value)
}

func (k *Kernel) listAttributes(c *Call, n *simdisk.Inode) (uintptr, syscall.Errno) {
	names := ""
	for _, a := range attributesOf(n) {
		names += a.name + "\x00"
	}
	return answerText(c, 1, names)
}

func (k *Kernel) removeAttribute(c *Call, n *simdisk.Inode) (uintptr, syscall.Errno) {
	list, i, errno := k.findAttribute(c, n, true)
	switch {
	case errno != 0:
		return 0, errno
	case i < 0:
		return 0, syscall.ENODATA
	}
	return 0, k.storeAttributes(n, slices.Delete(list, i, i+1))
}

// answerText writes text to the buffer at an argument, whose size is the next one. A size of 0 asks for the length.
func answerText(c *Call, arg int, text string) (uintptr, syscall.Errno) {
	if size := c.Args[arg+1]; size != 0 {
		if size < uintptr(len(text)) {
			return 0, syscall.ERANGE
		}
		c.store(c.pointer(arg), []byte(text))
	}
	return uintptr(len(text)), 0
}
