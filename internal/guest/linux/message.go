//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"
)

var _ = register(table{
	"sendmsg": full(onSocket((*Kernel).sendmsg)),
	"recvmsg": full(onSocket((*Kernel).recvmsg)),
})

// A header is a struct msghdr in the caller's memory, and what it names.
type header struct {
	at       Pointer
	name     Pointer
	nameSize int
	data     vector
}

// msghdr is the layout of that struct. The kernel's copy must not have pointers to the caller's memory.
type msghdr struct {
	_           uintptr
	nameSize    uint32
	data        uintptr
	pieces      uint64
	_           uintptr
	controlSize uint64
	flags       int32
}

// header reads a struct msghdr.
func (c *Call) header(at Pointer) (h header, errno syscall.Errno) {
	raw := passed[msghdr](c, at)
	if raw.pieces > mostVectors {
		return h, syscall.EMSGSIZE
	}
	h = header{at: at, name: c.follow(at), nameSize: int(raw.nameSize)}
	h.data, errno = c.vector(c.follow(at.add(unsafe.Offsetof(raw.data))), int(raw.pieces))
	return h, errno
}

func (k *Kernel) sendmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	if c.Args[1] == 0 {
		return 0, syscall.EFAULT
	}
	h, errno := c.header(c.pointer(1))
	if errno != 0 {
		return 0, errno
	}
	m := message{data: c.gather(h.data), flags: c.Int(2), blocks: d.blocks()}
	if h.nameSize > 0 {
		a, errno := decodeAddress(s.base().family, c.in(h.name, h.nameSize))
		if errno != 0 {
			return 0, errno
		}
		m.address = &a
	}
	n, errno := s.send(&m)
	return uintptr(n), errno
}

func (k *Kernel) recvmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	if c.Args[1] == 0 {
		return 0, syscall.EFAULT
	}
	h, errno := c.header(c.pointer(1))
	if errno != 0 {
		return 0, errno
	}
	var from address
	m := message{data: make([]byte, h.data.size), address: &from, flags: c.Int(2), blocks: d.blocks()}
	n, errno := s.receive(&m)
	if errno != 0 {
		return 0, errno
	}
	c.scatter(h.data, m.data[:min(n, len(m.data))])
	var layout msghdr
	*valueAt[int32](c, h.at.add(unsafe.Offsetof(layout.flags))) = int32(m.flags & syscall.MSG_TRUNC)
	*valueAt[uint64](c, h.at.add(unsafe.Offsetof(layout.controlSize))) = 0
	if h.name.Address != 0 {
		raw := s.base().sender(from)
		c.store(h.name, raw[:min(len(raw), h.nameSize)])
		*valueAt[uint32](c, h.at.add(unsafe.Offsetof(layout.nameSize))) = uint32(len(raw))
	}
	return uintptr(n), 0
}
