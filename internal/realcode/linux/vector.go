//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"
)

// mostVectors is how many pieces of memory a call can name.
const mostVectors = 1024

// A vector is a list of pieces of the caller's memory that a call uses as one buffer.
type vector struct {
	pieces []piece
	size   int
}

type piece struct {
	at   Pointer
	size int
}

// vector reads a list of struct iovec.
func (c *Call) vector(list Pointer, count int) (v vector, errno syscall.Errno) {
	if count < 0 || count > mostVectors {
		return v, syscall.EINVAL
	}
	if count > 0 && list.Address == 0 {
		return v, syscall.EFAULT
	}
	for i := range uintptr(count) {
		at := list.add(i * unsafe.Sizeof(syscall.Iovec{}))
		size := passed[int](c, at.add(unsafe.Offsetof(syscall.Iovec{}.Len)))
		if size < 0 {
			return v, syscall.EINVAL
		}
		if size = min(size, most-v.size); size > 0 {
			base := c.follow(at)
			if base.Address == 0 { // before a read takes data that it could not deliver
				return v, syscall.EFAULT
			}
			v.pieces = append(v.pieces, piece{base, size})
			v.size += size
		}
	}
	return v, 0
}

// gather returns the contents of a vector.
func (c *Call) gather(v vector) []byte {
	data := make([]byte, 0, v.size)
	for _, p := range v.pieces {
		data = append(data, c.in(p.at, p.size)...)
	}
	return data
}

// scatter writes data to a vector when the call ends.
func (c *Call) scatter(v vector, data []byte) {
	for _, p := range v.pieces {
		n := min(p.size, len(data))
		c.store(p.at, data[:n])
		data = data[n:]
	}
}

var _ = register(table{
	"readv":   full(readVectors((*Kernel).readDescriptor)),
	"writev":  full(writeVectors((*Kernel).writeDescriptor)),
	"preadv":  full(readVectors((*Kernel).readAt)),
	"pwritev": full(writeVectors((*Kernel).writeAt)),
})

// A transfer reads or writes p at an offset, or at the position of the descriptor.
type transfer func(k *Kernel, number int, p []byte, offset int64) (int, syscall.Errno)

// readVectors returns the handler of a call that reads into several pieces of memory.
func readVectors(read transfer) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		v, errno := c.vector(c.pointer(1), c.Int(2))
		if errno != 0 {
			return 0, errno
		}
		p := k.direct(c.Int(0), make([]byte, v.size), v.pieces...)
		n, errno := read(k, c.Int(0), p, int64(c.Args[3]))
		c.scatter(v, p[:n])
		return uintptr(n), errno
	}
}

// writeVectors returns the handler of a call that writes several pieces of memory, as one.
func writeVectors(write transfer) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		v, errno := c.vector(c.pointer(1), c.Int(2))
		if errno != 0 {
			return 0, errno
		}
		p := k.direct(c.Int(0), c.gather(v), v.pieces...)
		n, errno := write(k, c.Int(0), p, int64(c.Args[3]))
		return uintptr(n), errno
	}
}
