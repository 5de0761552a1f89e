//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"
)

var _ = register(map[uintptr]handler{
	syscall.SYS_SENDMSG: onSocket((*Kernel).sendmsg),
	syscall.SYS_RECVMSG: onSocket((*Kernel).recvmsg),
})

// header returns the struct msghdr at an argument. If it is on the caller's stack, so may be what it
// points to. The Go runtime corrects such pointers when the stack moves, but only those that are
// themselves on the stack. So they must not reach the heap.
func (c *Call) header(arg int) *syscall.Msghdr {
	return (*syscall.Msghdr)(unsafe.Pointer(unsafe.SliceData(c.memory(arg, int(unsafe.Sizeof(syscall.Msghdr{}))))))
}

// longestVector is IOV_MAX.
const longestVector = 1024

func (k *Kernel) sendmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	h := c.header(1)
	if h.Iovlen > longestVector {
		return 0, syscall.EMSGSIZE
	}
	m := message{flags: c.Int(2), blocks: d.blocks()}
	for _, v := range unsafe.Slice(h.Iov, h.Iovlen) {
		m.data = append(m.data, unsafe.Slice(v.Base, v.Len)...)
	}
	if h.Namelen > 0 {
		raw := append([]byte(nil), unsafe.Slice(h.Name, h.Namelen)...)
		a, errno := decodeAddress(s.base().family, raw)
		if errno != 0 {
			return 0, errno
		}
		m.address = &a
	}
	n, errno := s.send(&m)
	return uintptr(n), errno
}

func (k *Kernel) recvmsg(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	h := c.header(1)
	if h.Iovlen > longestVector {
		return 0, syscall.EMSGSIZE
	}
	size := 0
	for _, v := range unsafe.Slice(h.Iov, h.Iovlen) {
		size += int(v.Len)
	}
	var from address
	m := message{data: make([]byte, size), address: &from, flags: c.Int(2), blocks: d.blocks()}
	n, errno := s.receive(&m)
	if errno != 0 {
		return 0, errno
	}
	rest := m.data[:min(n, size)]
	for _, v := range unsafe.Slice(h.Iov, h.Iovlen) {
		rest = rest[copy(unsafe.Slice(v.Base, v.Len), rest):]
	}
	h.Flags = int32(m.flags & syscall.MSG_TRUNC)
	h.Controllen = 0
	if h.Name != nil {
		raw := s.base().sender(from)
		copy(unsafe.Slice(h.Name, h.Namelen), raw)
		h.Namelen = uint32(len(raw))
	}
	return uintptr(n), 0
}
