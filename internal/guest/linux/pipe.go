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
	ends   [2]*pipeEnd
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
	side   side
	events poller
	closed bool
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
		p.ends[s] = &pipeEnd{pipe: p, side: s, events: poller{host: k.host}}
		access := [2]int{syscall.O_RDONLY, syscall.O_WRONLY}[s]
		numbers[s] = int32(k.open(&descriptor{object: p.ends[s], flags: access | flags&syscall.O_NONBLOCK}))
		k.descriptors.slot(int(numbers[s])).inherited = flags&syscall.O_CLOEXEC == 0
	}
	return 0, 0
}

func (e *pipeEnd) poller() *poller { return &e.events }

func (e *pipeEnd) other() *pipeEnd { return e.ends[1-e.side] }

func (e *pipeEnd) ready(on side) bool {
	switch {
	case e.other().closed:
		return true
	case on != e.side:
		return false
	case on == reading:
		return len(e.pages) > 0
	}
	return len(e.pages) < pipePages
}

func (e *pipeEnd) read(d *descriptor, p []byte) (int, syscall.Errno) {
	if e.side != reading {
		return 0, syscall.EBADF
	}
	return e.events.retry(d.blocks(), reading, func() (int, syscall.Errno) {
		switch {
		case len(p) == 0:
			return 0, 0
		case len(e.pages) == 0 && e.other().closed:
			return 0, 0
		case len(e.pages) == 0:
			return 0, syscall.EAGAIN
		}
		n := e.take(p)
		if e.other().ready(writing) {
			e.other().events.changed(writing)
		}
		return n, 0
	})
}

func (e *pipeEnd) write(d *descriptor, p []byte) (int, syscall.Errno) {
	if e.side != writing {
		return 0, syscall.EBADF
	}
	written := 0
	_, errno := e.events.retry(d.blocks(), writing, func() (int, syscall.Errno) {
		rest := p[written:]
		if len(rest) == 0 {
			return 0, 0
		}
		if e.other().closed {
			return 0, syscall.EPIPE
		}
		n := e.add(rest)
		if n > 0 {
			written += n
			e.kernel.work(n)
			e.other().events.changed(reading)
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

func (e *pipeEnd) stat(s *syscall.Stat_t) { s.Mode = syscall.S_IFIFO | 0o600 }

func (e *pipeEnd) close() {
	e.closed = true
	e.other().events.changed(reading)
	e.other().events.changed(writing)
}
