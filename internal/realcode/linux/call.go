//go:build linux && (amd64 || arm64)

package linux

import (
	"bytes"
	"syscall"
	"unsafe"
)

// A Call is a system call with its arguments.
//
// Some arguments are addresses of the caller's memory. That may be on the caller's stack, which moves when it grows,
// or in another process. So a handler never follows a pointer itself. It uses the methods of this file, which read
// such memory when they are called, and write to it when the call ends. If they meet nil, they end the call with
// EFAULT and don't return.
type Call struct {
	Number uintptr
	Args   [6]uintptr
	// OnStack says which arguments are the distance of an address from the top of the stack.
	OnStack [6]bool
	// StackTop returns the top of the caller's stack. It is used only for a caller in this process.
	StackTop func() uintptr
	// Remote is the caller if it is in another process.
	Remote Remote

	results []result
	faulted bool // it has met nil and is being ended
}

// answer runs the handler of a call.
func (c *Call) answer(k *Kernel, h handler) (result uintptr, errno syscall.Errno) {
	defer func() {
		if c.faulted { // any other panic must go on untouched
			_ = recover()
			c.faulted, c.results, errno = false, c.results[:0], syscall.EFAULT
		}
	}()
	return h(k, c)
}

// require ends the call with EFAULT if a pointer is nil, so that no handler goes on with data that it has not got.
func (c *Call) require(at Pointer) {
	if at.Address == 0 {
		c.faulted = true
		panic(syscall.EFAULT)
	}
}

// A Pointer is a place in the caller's memory.
type Pointer struct {
	Address uintptr // 0 for nil
	OnStack bool    // Address is the distance from the top of the stack
}

// add returns the place n bytes further on. Nil stays nil.
func (p Pointer) add(n uintptr) Pointer {
	if p.Address == 0 {
		return p
	}
	if p.OnStack {
		return Pointer{p.Address - n, true}
	}
	return Pointer{Address: p.Address + n}
}

// A result is what a call writes to the caller's memory when it ends.
type result struct {
	at   Pointer
	data []byte
}

// Int returns a signed 32-bit argument, such as a descriptor. Arguments count from 0.
func (c *Call) Int(arg int) int { return int(int32(c.Args[arg])) }

// pointer returns an argument that is an address.
func (c *Call) pointer(arg int) Pointer { return Pointer{c.Args[arg], c.OnStack[arg]} }

// follow returns the pointer that is stored at a place, such as the base of a struct iovec.
func (c *Call) follow(at Pointer) Pointer {
	if c.Remote != nil {
		return c.Remote.Follow(at)
	}
	if !at.OnStack { // only the stack has pointers to the stack
		return Pointer{Address: passed[uintptr](c, at)}
	}
	for {
		top := c.StackTop()
		address := passed[uintptr](c, at)
		bottom := uintptr(unsafe.Pointer(&at))
		switch {
		case c.StackTop() != top: // the stack has moved meanwhile
		case bottom < address && address < top:
			return Pointer{top - address, true}
		default:
			return Pointer{Address: address}
		}
	}
}

// memory returns n bytes of the caller's memory, for reading. They are valid until the caller's stack grows.
func (c *Call) memory(at Pointer, n int) []byte {
	if n <= 0 {
		return nil
	}
	c.require(at)
	address := at.Address
	switch {
	case c.Remote != nil:
		return c.Remote.Read(at, n)
	case at.OnStack:
		address = c.StackTop() - address
	}
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&address)), n)
}

// In returns n bytes that the caller passes at an argument.
func (c *Call) In(arg, n int) []byte { return c.in(c.pointer(arg), n) }

// in returns n bytes that the caller passes at a place.
func (c *Call) in(at Pointer, n int) []byte {
	if at.OnStack && c.Remote == nil {
		return bytes.Clone(c.memory(at, n))
	}
	return c.memory(at, n)
}

// Out returns n bytes at an argument for results. What they hold at the end of the call reaches
// the caller.
func (c *Call) Out(arg, n int) []byte {
	if c.Remote != nil && c.fills(arg) && c.Args[arg] != 0 && n > 0 {
		data := c.Remote.Buffer(n)
		c.results = append(c.results, result{c.pointer(arg), data})
		return data
	}
	return c.out(c.pointer(arg), n)
}

// out is Out for any place.
func (c *Call) out(at Pointer, n int) []byte {
	if !at.OnStack && c.Remote == nil {
		return c.memory(at, n)
	}
	data := bytes.Clone(c.memory(at, n))
	c.store(at, data)
	return data
}

// store writes data to a place when the call ends.
func (c *Call) store(at Pointer, data []byte) {
	if len(data) > 0 {
		c.require(at)
		c.results = append(c.results, result{at, data})
	}
}

// finish writes the results to the caller's memory.
func (c *Call) finish() {
	for _, r := range c.results {
		if c.Remote != nil {
			c.Remote.Write(r.at, r.data)
		} else {
			copy(c.memory(r.at, len(r.data)), r.data)
		}
	}
	c.results = c.results[:0]
}

// String returns the string that ends with a zero byte at an argument.
func (c *Call) String(arg int) string {
	if c.Remote != nil && c.Args[arg] != 0 {
		return c.Remote.String(c.pointer(arg))
	}
	first := unsafe.Pointer(unsafe.SliceData(c.memory(c.pointer(arg), 1)))
	n := 0
	for n < longestPath && *(*byte)(unsafe.Add(first, n)) != 0 { // what follows the zero byte may not be memory
		n++
	}
	return string(unsafe.Slice((*byte)(first), n))
}

// stringOrEmpty is String for an argument that may be nil.
func (c *Call) stringOrEmpty(arg int) string {
	if c.Args[arg] == 0 {
		return ""
	}
	return c.String(arg)
}

// optional is value for an argument that may be nil. It then returns a zero value that the caller never sees.
func optional[T any](c *Call, arg int) *T {
	if c.Args[arg] == 0 {
		return new(T)
	}
	return value[T](c, arg)
}

// value returns the value that the caller passes or receives at an argument. T has no pointers.
func value[T any](c *Call, arg int) *T { return valueAt[T](c, c.pointer(arg)) }

// valueAt is value for any place.
func valueAt[T any](c *Call, at Pointer) *T {
	var none T
	p := c.out(at, int(unsafe.Sizeof(none)))
	return (*T)(unsafe.Pointer(unsafe.SliceData(p)))
}

// passed returns a value that the caller only passes, so it may be in memory that can't be written. T has no pointers.
func passed[T any](c *Call, at Pointer) (v T) {
	copy(unsafe.Slice((*byte)(unsafe.Pointer(&v)), unsafe.Sizeof(v)), c.in(at, int(unsafe.Sizeof(v))))
	return v
}
