//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"time"
	"unsafe"
)

var _ = register(table{
	"sendmsg":  partly(onSocket((*Kernel).sendmsg), noteOfSending+noteOfControls),
	"recvmsg":  full(onSocket((*Kernel).recvmsg)),
	"sendmmsg": partly(onSocket((*Kernel).sendmmsg), "As `sendmsg`."),
	"recvmmsg": full(onSocket((*Kernel).recvmmsg)),
})

const noteOfControls = " The control messages are `SCM_RIGHTS`, `SCM_CREDENTIALS`, `IP_PKTINFO`, `IP_TOS`, `IP_TTL`, " +
	"`IPV6_PKTINFO`, `IPV6_TCLASS`, `IPV6_HOPLIMIT` and `UDP_SEGMENT`. Others fail with `EINVAL`."

// A header is a struct msghdr in the caller's memory, and what it names.
type header struct {
	at          Pointer
	name        Pointer
	nameSize    int
	data        vector
	control     Pointer
	controlSize int
}

// msghdr is the layout of that struct. The kernel's copy must not have pointers to the caller's memory.
type msghdr struct {
	_           uintptr
	nameSize    uint32
	data        uintptr
	pieces      uint64
	control     uintptr
	controlSize uint64
	flags       int32
}

// mmsghdr is the layout of an element of the lists of sendmmsg and recvmmsg.
type mmsghdr struct {
	_    msghdr
	size uint32 // of what was sent or received
}

// longestAddress is the size of a struct sockaddr_storage.
const longestAddress = 128

// header reads a struct msghdr.
func (c *Call) header(at Pointer) (h header, errno syscall.Errno) {
	if at.Address == 0 {
		return h, syscall.EFAULT
	}
	raw := passed[msghdr](c, at)
	if raw.pieces > mostVectors {
		return h, syscall.EMSGSIZE
	}
	h = header{at: at, name: c.follow(at), nameSize: min(int(int32(raw.nameSize)), longestAddress)}
	if h.name.Address == 0 {
		h.nameSize = 0
	} else if h.nameSize < 0 {
		return h, syscall.EINVAL
	}
	if raw.control != 0 {
		h.control, h.controlSize = c.follow(at.add(unsafe.Offsetof(raw.control))), int(min(raw.controlSize, most))
	}
	h.data, errno = c.vector(c.follow(at.add(unsafe.Offsetof(raw.data))), int(raw.pieces))
	return h, errno
}

func (k *Kernel) sendmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	n, _, errno := k.sendMessage(c, s, c.pointer(1), message{flags: c.Int(2), blocks: d.blocks()})
	return uintptr(n), errno
}

// sendMessage sends what a struct msghdr names, and reports whether all of it was sent.
func (k *Kernel) sendMessage(c *Call, s socket, at Pointer, m message) (n int, all bool, errno syscall.Errno) {
	h, errno := c.header(at)
	if errno != 0 {
		return 0, false, errno
	}
	if h.controlSize > mostControl {
		return 0, false, syscall.ENOBUFS
	}
	if m.controls, errno = decodeControls(c.in(h.control, h.controlSize)); errno != 0 {
		return 0, false, errno
	}
	if h.nameSize > 0 {
		a, errno := decodeAddress(s.base().family, c.in(h.name, h.nameSize))
		if errno != 0 {
			return 0, false, errno
		}
		m.address = &a
	}
	m.data = c.gather(h.data)
	n, errno = s.send(&m)
	return n, n == h.data.size, errno
}

func (k *Kernel) recvmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	n, errno := k.receiveMessage(c, s, c.pointer(1), message{flags: c.Int(2), blocks: d.blocks()})
	return uintptr(n), errno
}

// receiveMessage receives into what a struct msghdr names.
func (k *Kernel) receiveMessage(c *Call, s socket, at Pointer, m message) (int, syscall.Errno) {
	h, errno := c.header(at)
	if errno != 0 {
		return 0, errno
	}
	var from address
	m.data, m.address = make([]byte, h.data.size), &from
	n, errno := s.receive(&m)
	if errno != 0 {
		return 0, errno
	}
	c.scatter(h.data, m.data[:min(n, len(m.data))])
	controls := k.encodeControls(&m, h.controlSize)
	c.store(h.control, controls)
	var layout msghdr
	c.store(at.add(unsafe.Offsetof(layout.flags)), int32s(m.result|m.flags&syscall.MSG_CMSG_CLOEXEC))
	c.store(at.add(unsafe.Offsetof(layout.controlSize)), bytesOf(uint64(len(controls))))
	if h.name.Address != 0 {
		raw := s.base().sender(from)
		c.store(h.name, raw[:min(len(raw), h.nameSize)])
		c.store(at.add(unsafe.Offsetof(layout.nameSize)), int32s(len(raw)))
	}
	return n, 0
}

// eachMessage calls transfer for the elements of a list of struct mmsghdr, until it fails or wants no more. It returns
// how many were transferred, and the error that has ended the list.
func eachMessage(c *Call, transfer func(at Pointer) (n int, more bool, errno syscall.Errno)) (uintptr, syscall.Errno) {
	var layout mmsghdr
	count := uintptr(min(uint32(c.Args[2]), mostVectors))
	for i := range count {
		at := c.pointer(1).add(i * unsafe.Sizeof(layout))
		n, more, errno := transfer(at)
		if errno != 0 {
			return i, errno
		}
		c.store(at.add(unsafe.Offsetof(layout.size)), int32s(n))
		if !more {
			return i + 1, 0
		}
	}
	return count, 0
}

func (k *Kernel) sendmmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	n, errno := eachMessage(c, func(at Pointer) (int, bool, syscall.Errno) {
		k.deliver() // the message before may have been refused
		return k.sendMessage(c, s, at, message{flags: c.Int(3), blocks: d.blocks()})
	})
	if n > 0 {
		return n, 0
	}
	return 0, errno
}

// recvmmsg looks at its timeout only after each message, as Linux does.
func (k *Kernel) recvmmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	return k.withTimeout(c, 4, time.Nanosecond, func(timeout time.Duration) (uintptr, syscall.Errno) {
		m, start := message{flags: c.Int(3), blocks: d.blocks()}, k.elapsed()
		n, errno := eachMessage(c, func(at Pointer) (int, bool, syscall.Errno) {
			n, errno := k.receiveMessage(c, s, at, m)
			m.blocks = m.blocks && !m.has(syscall.MSG_WAITFORONE)
			return n, k.elapsed()-start < timeout, errno
		})
		if n == 0 {
			return 0, errno
		}
		if errno != 0 && errno != syscall.EAGAIN {
			s.base().err = errno
		}
		return n, 0
	})
}
