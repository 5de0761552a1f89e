//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"slices"
	"syscall"
	"time"
	"unsafe"
)

// The flags of an entry.
const (
	epollExclusive conditions = 1 << (28 + iota)
	epollWakeup
	epollOneShot
	epollEdge
	epollFlags = epollExclusive | epollWakeup | epollOneShot | epollEdge
)

// An epoll is an instance that the program has made. That of the Go runtime is not one: see [Kernel.Poll].
type epoll struct {
	anonymous
	candidates []*epollEntry // that may be ready, in the order in which they are reported
	closed     bool
}

// An epollEntry is a descriptor that an epoll watches. It is kept among the observers of the descriptor's object.
type epollEntry struct {
	epoll  *epoll
	number int
	target *descriptor
	event  syscall.EpollEvent // what is wanted, and the program's data
	listed bool               // among the candidates
}

var _ = register(table{
	"epoll_create": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		if c.Int(0) <= 0 {
			return 0, syscall.EINVAL
		}
		return k.newEpoll(0)
	}),
	"epoll_create1": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return k.newEpoll(c.Int(0)) }),
	"epoll_ctl":     partly((*Kernel).controlEpoll, "With `EPOLLEXCLUSIVE` all instances are woken, as Linux permits."),
	"epoll_wait":    full(waitMilliseconds),
	"epoll_pwait":   full(waitMilliseconds),
	"epoll_pwait2": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		if c.Args[3] == 0 {
			return k.waitEpoll(c, forever)
		}
		timeout, errno := timeoutOf(passed[[2]int64](c, c.pointer(3)), time.Nanosecond)
		if errno != 0 {
			return 0, errno
		}
		return k.waitEpoll(c, timeout)
	}),
})

func waitMilliseconds(k *Kernel, c *Call) (uintptr, syscall.Errno) {
	return k.waitEpoll(c, milliseconds(c.Int(3)))
}

func (k *Kernel) newEpoll(flags int) (uintptr, syscall.Errno) {
	if flags&^syscall.EPOLL_CLOEXEC != 0 {
		return 0, syscall.EINVAL
	}
	return k.openWith(&epoll{anonymous: k.newAnonymous()}, flags), 0
}

func (k *Kernel) controlEpoll(c *Call) (uintptr, syscall.Errno) {
	d, operation, number := k.descriptor(c.Int(0)), c.Int(1), c.Int(2)
	target := k.descriptor(number)
	var event syscall.EpollEvent
	if operation != syscall.EPOLL_CTL_DEL {
		if c.Args[3] == 0 {
			return 0, syscall.EFAULT
		}
		event = passed[syscall.EpollEvent](c, c.pointer(3))
		event.Events |= uint32(hasError | hungUp)
	}
	if d == nil || conditionsOf(target) == notOpen {
		return 0, syscall.EBADF
	}
	o, ok := target.object.(pollable)
	if !ok {
		return 0, syscall.EPERM
	}
	e, ok := d.object.(*epoll)
	inner, nested := o.(*epoll)
	const withExclusive = syscall.EPOLLIN | syscall.EPOLLOUT | hasError | hungUp | epollFlags&^epollOneShot
	if wanted := conditions(event.Events); !ok || d == target ||
		wanted&epollExclusive != 0 && (operation != syscall.EPOLL_CTL_ADD || nested || wanted&^withExclusive != 0) {
		return 0, syscall.EINVAL
	}
	entry := e.find(o.poller(), number, target)
	switch {
	case operation < syscall.EPOLL_CTL_ADD || operation > syscall.EPOLL_CTL_MOD:
		return 0, syscall.EINVAL
	case operation == syscall.EPOLL_CTL_ADD && nested && e.watchedBy(inner):
		return 0, syscall.ELOOP
	case operation == syscall.EPOLL_CTL_ADD && entry != nil:
		return 0, syscall.EEXIST
	case operation == syscall.EPOLL_CTL_ADD:
		entry = &epollEntry{epoll: e, number: number, target: target}
		o.poller().observers = append(o.poller().observers, entry)
	case entry == nil:
		return 0, syscall.ENOENT
	case operation == syscall.EPOLL_CTL_DEL:
		o.poller().forget(entry)
	case conditions(entry.event.Events)&epollExclusive != 0:
		return 0, syscall.EINVAL
	}
	entry.event = event // one that is deleted wants nothing
	if entry.found() != 0 {
		entry.list()
	}
	return 0, 0
}

// find returns the entry for a descriptor, nil if there is none. It drops the entries of instances that are closed.
func (e *epoll) find(p *poller, number int, target *descriptor) (found *epollEntry) {
	p.observers = slices.DeleteFunc(p.observers, func(o observer) bool {
		entry, ok := o.(*epollEntry)
		if ok && entry.epoll == e && entry.number == number && entry.target == target {
			found = entry
		}
		return ok && entry.epoll.closed
	})
	return found
}

// watchedBy reports whether another instance watches e, directly or not.
func (e *epoll) watchedBy(other *epoll) bool {
	return slices.ContainsFunc(e.events.observers, func(o observer) bool {
		entry, ok := o.(*epollEntry)
		return ok && !entry.epoll.closed && (entry.epoll == other || entry.epoll.watchedBy(other))
	})
}

// found returns the conditions to report. An entry ends when the last copy of its descriptor is closed.
func (n *epollEntry) found() conditions {
	if n.target.copies == 0 || n.epoll.closed {
		return 0
	}
	return conditionsOf(n.target) & conditions(n.event.Events) &^ epollFlags
}

func (n *epollEntry) changed(s side) {
	if n.found()&([2]conditions{canRead | readHungUp, canWrite}[s]|unasked) != 0 {
		n.list()
	}
}

func (n *epollEntry) list() {
	if !n.listed {
		n.listed = true
		n.epoll.candidates = append(n.epoll.candidates, n)
	}
	n.epoll.events.changed(reading)
}

// collect returns some events. Level-triggered entries stay candidates, behind the others.
func (e *epoll) collect(most int) (events []syscall.EpollEvent) {
	for left := len(e.candidates); left > 0 && len(events) < most; left-- {
		n := e.candidates[0]
		e.candidates, n.listed = e.candidates[1:], false
		event := n.event
		if event.Events = uint32(n.found()); event.Events == 0 {
			continue
		}
		events = append(events, event)
		if wanted := conditions(n.event.Events); wanted&epollOneShot != 0 {
			n.event.Events &= uint32(epollFlags)
		} else if wanted&epollEdge == 0 {
			e.candidates, n.listed = append(e.candidates, n), true
		}
	}
	return events
}

func (k *Kernel) waitEpoll(c *Call, timeout time.Duration) (uintptr, syscall.Errno) {
	const size = int(unsafe.Sizeof(syscall.EpollEvent{}))
	d, most := k.descriptor(c.Int(0)), c.Int(2)
	if d == nil {
		return 0, syscall.EBADF
	}
	e, ok := d.object.(*epoll)
	switch {
	case !ok || most <= 0 || most > math.MaxInt32/size:
		return 0, syscall.EINVAL
	case c.Args[1] == 0:
		return 0, syscall.EFAULT
	}
	k.work(0)
	var events []syscall.EpollEvent
	d.copies++ // as in Linux, the call goes on if another goroutine closes the descriptor
	interrupted := k.await(timeout, func() bool {
		events = e.collect(most)
		return len(events) > 0
	}, &e.events)
	k.release(d)
	if interrupted {
		return 0, syscall.EINTR
	}
	c.store(c.pointer(1), unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(events))), len(events)*size))
	return uintptr(len(events)), 0
}

func (e *epoll) ready(on side) bool {
	return on == reading && slices.ContainsFunc(e.candidates, func(n *epollEntry) bool { return n.found() != 0 })
}

func (e *epoll) read(*descriptor, []byte) (int, syscall.Errno)  { return 0, syscall.EINVAL }
func (e *epoll) write(*descriptor, []byte) (int, syscall.Errno) { return 0, syscall.EINVAL }
func (e *epoll) close()                                         { e.closed, e.candidates = true, nil }
