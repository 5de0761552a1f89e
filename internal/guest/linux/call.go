//go:build linux && (amd64 || arm64)

package linux

import (
	"bytes"
	"unsafe"
)

// A Call is a system call with its arguments.
//
// Some arguments are addresses of the caller's memory. Memory on the caller's stack moves when
// the stack grows, so a call reads such memory once when it begins, and writes to it when it ends.
type Call struct {
	Number uintptr
	Args   [6]uintptr
	// OnStack says which arguments are the distance of an address from the top of the stack.
	OnStack [6]bool
	// StackTop returns the top of the caller's stack. It is used only for arguments on the stack.
	StackTop func() uintptr

	results []result
}

// A result is what a call writes to the caller's stack when it ends.
type result struct {
	arg  int
	data []byte
}

// Int returns a signed 32-bit argument, such as a descriptor. Arguments count from 0.
func (c *Call) Int(arg int) int { return int(int32(c.Args[arg])) }

// memory returns n bytes of the caller's memory at an argument. It is valid until the caller's
// stack grows.
func (c *Call) memory(arg, n int) []byte {
	address := c.Args[arg]
	if address == 0 || n <= 0 {
		return nil
	}
	if c.OnStack[arg] {
		address = c.StackTop() - address
	}
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&address)), n)
}

// In returns n bytes that the caller passes at an argument.
func (c *Call) In(arg, n int) []byte {
	if c.OnStack[arg] {
		return bytes.Clone(c.memory(arg, n))
	}
	return c.memory(arg, n)
}

// Out returns n bytes at an argument for results. What they hold at the end of the call reaches
// the caller.
func (c *Call) Out(arg, n int) []byte {
	if !c.OnStack[arg] {
		return c.memory(arg, n)
	}
	data := bytes.Clone(c.memory(arg, n))
	c.results = append(c.results, result{arg, data})
	return data
}

// finish writes the results on the caller's stack.
func (c *Call) finish() {
	for _, r := range c.results {
		copy(c.memory(r.arg, len(r.data)), r.data)
	}
	c.results = c.results[:0]
}

// String returns the string that ends with a zero byte at an argument.
func (c *Call) String(arg int) string {
	first := unsafe.Pointer(unsafe.SliceData(c.memory(arg, 1)))
	if first == nil {
		return ""
	}
	n := 0
	for n < longestPath && *(*byte)(unsafe.Add(first, n)) != 0 { // what follows the zero byte may not be memory
		n++
	}
	return string(unsafe.Slice((*byte)(first), n))
}

// value returns the value that the caller passes or receives at an argument.
func value[T any](c *Call, arg int) *T {
	var none T
	p := c.Out(arg, int(unsafe.Sizeof(none)))
	if p == nil {
		return &none
	}
	return (*T)(unsafe.Pointer(unsafe.SliceData(p)))
}
