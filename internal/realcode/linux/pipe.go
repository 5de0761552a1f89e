//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

const (
	pipePages = 16
	pipePage  = 4096
)

// A pipe carries bytes from its writing end to its reading end. Like Linux it keeps them in pages, so
// there may be no room though few bytes are left.
type pipe struct {
	kernel *Kernel
	pages  [][]byte
	ends   [2][]*pipeEnd // that are open, by side
	inode  uint64        // see statSpecial
}

// add stores a part of p and returns its size. A write of up to a page is stored as a whole or not at
// all.
func (p *pipe) add(data []byte) int {
	n := 0
	if last := len(p.pages) - 1; last >= 0 {
		if odd := len(data) % pipePage; cap(p.pages[last])-len(p.pages[last]) >= odd {
			p.pages[last] = append(p.pages[last], data[:odd]...)
			n = odd
		}
	}
	for n < len(data) && len(p.pages) < pipePages {
		page := append(make([]byte, 0, pipePage), data[n:min(n+pipePage, len(data))]...)
		p.pages = append(p.pages, page)
		n += len(page)
	}
	return n
}

// take moves bytes to data.
func (p *pipe) take(data []byte) int {
	n := 0
	for len(p.pages) > 0 && n < len(data) {
		k := copy(data[n:], p.pages[0])
		n += k
		if p.pages[0] = p.pages[0][k:]; len(p.pages[0]) == 0 {
			p.pages = slices.Delete(p.pages, 0, 1)
		}
	}
	return n
}

// A pipeEnd is what a descriptor of a pipe refers to.
type pipeEnd struct {
	*pipe
	sides  [2]bool // through /proc/self/fd, a pipe can be opened for both
	events poller
}

// attach makes a descriptor a new end of the pipe, for the sides that its flags say.
func (p *pipe) attach(d *descriptor) {
	e := &pipeEnd{pipe: p, sides: [2]bool{d.readable(), d.writable()}, events: poller{host: p.kernel.host}}
	for s, has := range e.sides {
		if has {
			p.ends[s] = append(p.ends[s], e)
		}
	}
	d.object = e
}

// closed reports whether the pipe has no end for a side.
func (p *pipe) closed(s side) bool { return len(p.ends[s]) == 0 }

// tell tells the ends of one side that they may be ready for something.
func (p *pipe) tell(ends, ready side) {
	for _, e := range p.ends[ends] {
		e.events.changed(ready)
	}
}

var _ = register(table{
	"pipe2": partly((*Kernel).pipe2, "`O_DIRECT` fails with `EINVAL`, as before Linux 3.4."),
	// EINVAL says that these files cannot be spliced. Package internal/poll then reads and writes. After
	// ENOSYS it would give up.
	"splice": refused(syscall.EINVAL, "Go copies the data with read and write instead."),
})

func (k *Kernel) pipe2(c *Call) (uintptr, syscall.Errno) {
	flags := int(c.Args[1])
	if flags&^(syscall.O_CLOEXEC|syscall.O_NONBLOCK) != 0 {
		return 0, syscall.EINVAL
	}
	p := &pipe{kernel: k}
	numbers := value[[2]int32](c, 0)
	for _, s := range [2]side{reading, writing} {
		access := [2]int{syscall.O_RDONLY, syscall.O_WRONLY}[s]
		d := &descriptor{flags: access | flags&syscall.O_NONBLOCK}
		p.attach(d)
		numbers[s] = int32(k.open(d))
		k.descriptors.slot(int(numbers[s])).inherited = flags&syscall.O_CLOEXEC == 0
	}
	return 0, 0
}

func (e *pipeEnd) poller() *poller { return &e.events }

func (e *pipeEnd) conditions() conditions {
	return (canRead.when(len(e.pages) > 0) | hungUp.when(e.closed(writing))).when(e.sides[reading]) |
		(canWrite.when(len(e.pages) < pipePages) | hasError.when(e.closed(reading))).when(e.sides[writing])
}

func (e *pipeEnd) ready(on side) bool {
	switch {
	case e.closed(reading) || e.closed(writing):
		return true
	case !e.sides[on]:
		return false
	case on == reading:
		return len(e.pages) > 0
	}
	return len(e.pages) < pipePages
}

func (e *pipeEnd) read(d *descriptor, p []byte) (int, syscall.Errno) {
	if !e.sides[reading] {
		return 0, syscall.EBADF
	}
	return e.events.retry(d.blocks(), reading, func() (int, syscall.Errno) {
		switch {
		case len(p) == 0:
			return 0, 0
		case len(e.pages) == 0 && e.closed(writing):
			return 0, 0
		case len(e.pages) == 0:
			return 0, syscall.EAGAIN
		}
		n := e.take(p)
		if len(e.pages) < pipePages {
			e.tell(writing, writing)
		}
		return n, 0
	})
}

func (e *pipeEnd) write(d *descriptor, p []byte) (int, syscall.Errno) {
	if !e.sides[writing] {
		return 0, syscall.EBADF
	}
	written := 0
	_, errno := e.events.retry(d.blocks(), writing, func() (int, syscall.Errno) {
		rest := p[written:]
		if len(rest) == 0 {
			return 0, 0
		}
		if e.closed(reading) {
			return 0, syscall.EPIPE
		}
		n := e.add(rest)
		if n > 0 {
			written += n
			e.kernel.work(n)
			e.tell(reading, reading)
		}
		if n < len(rest) {
			return 0, syscall.EAGAIN
		}
		return 0, 0
	})
	if written > 0 {
		return written, 0
	}
	return 0, errno
}

func (e *pipeEnd) stat(s *syscall.Stat_t) { e.kernel.statSpecial(s, syscall.S_IFIFO|0o600, &e.inode) }

func (e *pipeEnd) close() {
	for _, s := range [2]side{reading, writing} {
		e.ends[s] = slices.DeleteFunc(e.ends[s], func(other *pipeEnd) bool { return other == e })
		if e.sides[s] && e.closed(s) {
			e.tell(1-s, reading)
			e.tell(1-s, writing)
		}
	}
}
