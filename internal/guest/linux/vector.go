//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"
)

// mostVectors is how many pieces of memory a call can name.
const mostVectors = 1024

// vectors returns the pieces of memory that a struct iovec list at an argument names, and how many
// bytes they have.
func (c *Call) vectors(arg, count int) (pieces [][]byte, total int, errno syscall.Errno) {
	if count < 0 || count > mostVectors {
		return nil, 0, syscall.EINVAL
	}
	list := c.In(arg, count*int(unsafe.Sizeof(syscall.Iovec{})))
	for _, v := range unsafe.Slice((*syscall.Iovec)(unsafe.Pointer(unsafe.SliceData(list))), count) {
		if int(v.Len) < 0 {
			return nil, 0, syscall.EINVAL
		}
		n := min(int(v.Len), most-total)
		pieces = append(pieces, unsafe.Slice(v.Base, n))
		total += n
	}
	return pieces, total, 0
}

var _ = register(map[uintptr]handler{
	syscall.SYS_READV:   readVectors((*Kernel).readDescriptor),
	syscall.SYS_WRITEV:  writeVectors((*Kernel).writeDescriptor),
	syscall.SYS_PREADV:  readVectors((*Kernel).readAt),
	syscall.SYS_PWRITEV: writeVectors((*Kernel).writeAt),
})

// A transfer reads or writes p at an offset, or at the position of the descriptor.
type transfer func(k *Kernel, number int, p []byte, offset int64) (int, syscall.Errno)

// readVectors returns the handler of a call that reads into several pieces of memory.
func readVectors(read transfer) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		pieces, total, errno := c.vectors(1, c.Int(2))
		if errno != 0 {
			return 0, errno
		}
		p := make([]byte, total)
		n, errno := read(k, c.Int(0), p, int64(c.Args[3]))
		rest := p[:n]
		for _, piece := range pieces {
			rest = rest[copy(piece, rest):]
		}
		return uintptr(n), errno
	}
}

// writeVectors returns the handler of a call that writes several pieces of memory, as one.
func writeVectors(write transfer) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		pieces, total, errno := c.vectors(1, c.Int(2))
		if errno != 0 {
			return 0, errno
		}
		p := make([]byte, 0, total)
		for _, piece := range pieces {
			p = append(p, piece...)
		}
		n, errno := write(k, c.Int(0), p, int64(c.Args[3]))
		return uintptr(n), errno
	}
}
