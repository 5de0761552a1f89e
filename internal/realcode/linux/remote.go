//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// A Remote is a caller in another process. Its addresses mean nothing in this one.
type Remote interface {
	// Read returns n bytes of its memory. They are valid until the call ends.
	Read(at Pointer, n int) []byte
	// String returns the string at a place, which ends with a zero byte.
	String(at Pointer) string
	// Follow returns the pointer that is stored at a place.
	Follow(at Pointer) Pointer
	// Buffer returns n bytes in which the call can prepare a result.
	Buffer(n int) []byte
	// Write writes to its memory, before it sees the result of the call.
	Write(at Pointer, data []byte)
	// Real makes a call of the real kernel in its process. If file is set, the fifth argument is a descriptor of this
	// process.
	Real(number uintptr, args [6]uintptr, file bool) (uintptr, syscall.Errno)
}

// fills reports whether the call only writes to an argument, as many bytes as its result says. The contents of such a
// buffer need not come from another process.
func (c *Call) fills(arg int) bool {
	switch c.Number {
	case syscall.SYS_READ, syscall.SYS_PREAD64, syscall.SYS_RECVFROM, syscall.SYS_GETDENTS64:
		return arg == 1
	}
	return false
}

// trim drops the part of such a buffer that the call has not filled.
func (c *Call) trim(n uintptr, errno syscall.Errno) {
	if errno != 0 {
		n = 0
	}
	for i, r := range c.results {
		if c.fills(1) && r.at == c.pointer(1) {
			c.results[i].data = r.data[:min(n, uintptr(len(r.data)))]
		}
	}
}

// real makes a call of the real kernel in the process of the caller: see [Remote].
func (c *Call) real(number uintptr, a [6]uintptr, file bool) (uintptr, syscall.Errno) {
	if c.Remote != nil {
		return c.Remote.Real(number, a, file)
	}
	return real(number, a[0], a[1], a[2], a[3], a[4], a[5])
}
