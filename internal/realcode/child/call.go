//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"encoding/binary"
	"iter"
	"runtime"
	"slices"
	"syscall"

	"seedbed.example/internal/realcode/linux"
)

// A call is a system call of the child that the kernel is answering. It has a coroutine, since the kernel may block. It
// is also the kernel's way to the child's memory.
type call struct {
	linux.Call
	life *Life
	id   uintptr // 0 if the child has gone on with a promised result

	known  []memory // of the child
	copies []byte   // that known refers to
	buffer []byte

	result uintptr
	errno  syscall.Errno
	done   bool
	due    int64 // when its sleep ends

	blockedIn   *linux.Waiter // nil unless it waits to be woken
	interrupted bool          // by a signal for its thread

	resume func() (struct{}, bool)
	stop   func()
	yield  func(struct{}) bool
}

// A memory is a copy of a piece of the child's memory.
type memory struct {
	address   uintptr // negative if it counts from the top of the stack
	low, high uintptr // where the stack was when the copy was made
	data      []byte
}

// killed is the value of the panic that ends a call whose program has ended.
type killed struct{}

func newCall(l *Life) *call {
	c := &call{life: l}
	c.Remote = c
	c.resume, c.stop = iter.Pull(func(yield func(struct{}) bool) {
		defer func() {
			if thrown := recover(); thrown != nil && thrown != (killed{}) {
				panic(thrown)
			}
		}()
		for c.yield = yield; ; c.wait() {
			c.result, c.errno = l.system.Answer(l.kernel, &c.Call)
			c.done = true
		}
	})
	return c
}

// wait leaves the coroutine until it is resumed.
func (c *call) wait() {
	if !c.yield(struct{}{}) {
		panic(killed{})
	}
}

// parse reads the call from the rest of its record.
func (c *call) parse(m *message) {
	c.Number, c.done, c.known, c.copies = m.word(), false, c.known[:0], c.copies[:0]
	c.interrupted = false
	for i := range c.Args {
		c.Args[i] = m.word()
	}
	onStack := m.word()
	for i := range c.Args {
		if c.OnStack[i] = onStack&(2<<i) != 0; c.OnStack[i] {
			c.Args[i] = -c.Args[i]
		}
	}
	for address := m.word(); address != 0; address = m.word() {
		c.learn(address, m)
	}
}

// learn keeps attached memory.
func (c *call) learn(address uintptr, m *message) memory {
	piece := memory{address: address, low: m.word(), high: m.word()}
	from := len(c.copies)
	c.copies = append(c.copies, m.bytes()...)
	piece.data = slices.Clip(c.copies[from:])
	c.known = append(c.known, piece)
	return piece
}

func wire(at linux.Pointer) uintptr {
	if at.OnStack {
		return -at.Address
	}
	return at.Address
}

// find returns what is known of the memory from an address on, if that is at least n bytes.
func (c *call) find(address uintptr, n int) (memory, bool) {
	for _, piece := range c.known {
		if offset := address - piece.address; offset < uintptr(len(piece.data)) && n <= len(piece.data)-int(offset) {
			piece.data = piece.data[offset:]
			return piece, true
		}
	}
	return memory{}, false
}

// wholeString is the size of memory that ends with a zero byte.
const wholeString = ^uintptr(0)

// fetch asks the child for memory.
func (c *call) fetch(address, n uintptr) memory {
	if c.id == 0 {
		panic("child: a call with a promised result lacks its memory")
	}
	m := c.life.process.read(c.id, address, n)
	return c.learn(address, &m)
}

func (c *call) get(at linux.Pointer, n int) memory {
	if piece, ok := c.find(wire(at), n); ok {
		return piece
	}
	return c.fetch(wire(at), uintptr(n))
}

// Read implements [linux.Remote].
func (c *call) Read(at linux.Pointer, n int) []byte {
	if n <= chunk {
		return c.get(at, n).data[:n:n]
	}
	piece, ok := c.find(wire(at), n)
	if !ok {
		piece = memory{address: wire(at), data: c.life.process.readAll(c.id, wire(at), n)}
		c.known = append(c.known, piece)
	}
	return piece.data[:n:n]
}

// String implements [linux.Remote].
func (c *call) String(at linux.Pointer) string {
	piece, _ := c.find(wire(at), 1)
	text, _, whole := bytes.Cut(piece.data, []byte{0})
	if !whole {
		text, _, _ = bytes.Cut(c.fetch(wire(at), wholeString).data, []byte{0})
	}
	return string(text)
}

// Follow implements [linux.Remote].
func (c *call) Follow(at linux.Pointer) linux.Pointer {
	piece := c.get(at, 8)
	address := uintptr(binary.NativeEndian.Uint64(piece.data))
	if piece.low <= address && address < piece.high {
		return linux.Pointer{Address: piece.high - address, OnStack: true}
	}
	return linux.Pointer{Address: address}
}

// Buffer implements [linux.Remote].
func (c *call) Buffer(n int) []byte {
	c.buffer = slices.Grow(c.buffer[:0], n)
	return c.buffer[:n]
}

// Write implements [linux.Remote].
func (c *call) Write(at linux.Pointer, data []byte) {
	p, address := c.life.process, wire(at)
	if c.id == 0 || p == nil {
		return
	}
	if old, ok := c.find(address, len(data)); ok && bytes.HasPrefix(old.data, data) {
		return // the call has only read it, and it may be a constant
	}
	for part := range slices.Chunk(data, chunk) {
		p.record(downWrite, c.id, address)
		p.putBytes(part)
		address += uintptr(len(part))
	}
}

// Stack returns the stack of the goroutine that waits for the call, or nil if it has gone on.
func (c *call) Stack() []runtime.Frame {
	if c.id == 0 || c.life.family != nil {
		return nil
	}
	c.life.process.record(downStack, c.id)
	m := c.life.process.ask()[8:]
	return m.stack()
}

// Real implements [linux.Remote].
func (c *call) Real(number uintptr, args [6]uintptr, file bool) (uintptr, syscall.Errno) {
	return c.life.process.changeMemory(number, args, file)
}

// read returns the rest of a record with memory of the child, after its address.
func (p *process) read(id, address, n uintptr) message {
	p.record(downRead, id, address, n)
	return p.ask()[16:]
}

// readAll returns memory of any size.
func (p *process) readAll(id, address uintptr, n int) []byte {
	data := make([]byte, 0, n)
	for len(data) < n {
		m := p.read(id, address+uintptr(len(data)), uintptr(min(n-len(data), chunk)))[16:]
		data = append(data, m.bytes()...)
	}
	return data
}
