//go:build linux && (amd64 || arm64)

package child

import (
	"slices"
	"syscall"
	"unsafe"
)

// A span is addresses of the child that its program has mapped.
type span struct{ from, to uintptr }

// firstMapping is where the mappings of a program begin. The real kernel would choose other addresses in each process,
// and programs that manage their own memory use them as keys of maps.
const firstMapping = 0x6000_0000_0000

// real makes a call of the real kernel in the child.
func (p *process) real(number uintptr, args ...uintptr) (uintptr, syscall.Errno) {
	p.recordReal(number, args...)
	return p.lastReply()
}

// lastReply lets the child work on the records, and returns the result of the last real call among them.
func (p *process) lastReply() (uintptr, syscall.Errno) {
	m := p.ask()
	m = m[len(m)-16:]
	return m.word(), syscall.Errno(m.word())
}

func (p *process) recordReal(number uintptr, args ...uintptr) {
	var all [6]uintptr
	copy(all[:], args)
	p.record(downReal, number)
	p.put(all[:]...)
}

// changeMemory is real for the calls that the simulated kernel passes on. It keeps the list of mappings.
func (p *process) changeMemory(number uintptr, a [6]uintptr, file bool) (result uintptr, errno syscall.Errno) {
	if number == syscall.SYS_MMAP && a[0] == 0 {
		a[0] = p.unmapped(pages(a[1]))
	}
	if file {
		if a[4], errno = p.pass(int(a[4])); errno != 0 {
			return 0, errno
		}
		defer p.recordReal(syscall.SYS_CLOSE, a[4])
	}
	if result, errno = p.real(number, a[:]...); errno != 0 {
		return 0, errno
	}
	switch number {
	case syscall.SYS_MMAP:
		p.mark(result, a[1], true)
	case syscall.SYS_MUNMAP:
		p.mark(a[0], a[1], false)
	case syscall.SYS_MREMAP:
		p.mark(a[0], a[1], false)
		p.mark(result, a[2], true)
	}
	return result, 0
}

func pages(size uintptr) uintptr {
	page := uintptr(syscall.Getpagesize())
	return (size + page - 1) &^ (page - 1)
}

// unmapped returns the first place for a new mapping.
func (p *process) unmapped(size uintptr) uintptr {
	at := uintptr(firstMapping)
	for _, s := range p.mapped {
		if s.to > at && s.from < at+size {
			at = s.to
		}
	}
	return at
}

// mark notes that memory is mapped, or is not.
func (p *process) mark(from, size uintptr, mapped bool) {
	to := from + pages(size)
	var before, after []span
	for _, s := range p.mapped {
		if s.from < from {
			before = append(before, span{s.from, min(s.to, from)})
		}
		if s.to > to {
			after = append(after, span{max(s.from, to), s.to})
		}
	}
	if mapped {
		before = append(before, span{from, to})
	}
	p.mapped = slices.Concat(before, after)
}

// unmapAll removes the mappings of the last life.
func (p *process) unmapAll() {
	for _, s := range p.mapped {
		p.recordReal(syscall.SYS_MUNMAP, s.from, s.to-s.from)
	}
	p.mapped = nil
}

// passed is where the child sends or receives a descriptor: a struct msghdr, and what it points to.
type passed struct {
	header  [7]uintptr
	vector  [2]uintptr
	control struct {
		syscall.Cmsghdr
		descriptor int32
	}
	data byte
}

// pass gives a descriptor to the child, and returns its number there.
func (p *process) pass(fd int) (uintptr, syscall.Errno) {
	if err := syscall.Sendmsg(p.socket, []byte{0}, syscall.UnixRights(fd), nil, syscall.MSG_NOSIGNAL); err != nil {
		return 0, err.(syscall.Errno)
	}
	_, errno := p.real(syscall.SYS_RECVMSG, childSocket, p.envelope(0))
	return uintptr(p.passed.control.descriptor), errno
}

// envelope fills in passed, and returns its address in the child.
func (p *process) envelope(descriptor uintptr) uintptr {
	m := &p.passed
	at := p.address + unsafe.Offsetof(p.shared.passed)
	m.vector = [2]uintptr{at + unsafe.Offsetof(m.data), 1}
	m.header = [7]uintptr{
		2: at + unsafe.Offsetof(m.vector), 3: 1, 4: at + unsafe.Offsetof(m.control), 5: unsafe.Sizeof(m.control),
	}
	m.control.SetLen(syscall.CmsgLen(4))
	m.control.Level, m.control.Type, m.control.descriptor = syscall.SOL_SOCKET, syscall.SCM_RIGHTS, int32(descriptor)
	return at
}
