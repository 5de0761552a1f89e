//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"math"
	"syscall"
)

// An anonymous object is one that can be waited for and is neither a file nor a socket or pipe.
type anonymous struct {
	kernel *Kernel
	events poller
}

func (k *Kernel) newAnonymous() anonymous { return anonymous{k, poller{host: k.host}} }

func (a *anonymous) poller() *poller        { return &a.events }
func (a *anonymous) stat(s *syscall.Stat_t) { *s = specialStat(anonymousFS, 1, 0o600) }

// openWith returns a descriptor for reading and writing, with the flags O_NONBLOCK and O_CLOEXEC if they are given.
func (k *Kernel) openWith(o object, flags int) uintptr {
	number := k.open(&descriptor{object: o, flags: syscall.O_RDWR | flags&syscall.O_NONBLOCK})
	k.descriptors.slot(int(number)).inherited = flags&syscall.O_CLOEXEC == 0
	return number
}

// An eventCounter is what eventfd makes.
type eventCounter struct {
	anonymous
	count     uint64
	semaphore bool
}

var _ = register(table{
	"eventfd":  full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return k.eventfd(c, 0) }),
	"eventfd2": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return k.eventfd(c, c.Int(1)) }),
})

func (k *Kernel) eventfd(c *Call, flags int) (uintptr, syscall.Errno) {
	const semaphore = 1 // EFD_SEMAPHORE
	if flags&^(semaphore|syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0 {
		return 0, syscall.EINVAL
	}
	return k.openWith(&eventCounter{k.newAnonymous(), uint64(uint32(c.Args[0])), flags&semaphore != 0}, flags), 0
}

func (e *eventCounter) ready(on side) bool {
	if on == reading {
		return e.count > 0
	}
	return e.count < math.MaxUint64-1
}

func (e *eventCounter) conditions() conditions {
	return conditions(syscall.EPOLLIN).when(e.ready(reading)) | conditions(syscall.EPOLLOUT).when(e.ready(writing))
}

func (e *eventCounter) read(d *descriptor, p []byte) (int, syscall.Errno) {
	if len(p) < 8 {
		return 0, syscall.EINVAL
	}
	return e.events.retry(d.blocks(), reading, func() (int, syscall.Errno) {
		n := e.count
		if n == 0 {
			return 0, syscall.EAGAIN
		}
		if e.semaphore {
			n = 1
		}
		e.count -= n
		binary.NativeEndian.PutUint64(p, n)
		e.events.changed(writing)
		return 8, 0
	})
}

func (e *eventCounter) write(d *descriptor, p []byte) (int, syscall.Errno) {
	if len(p) != 8 || binary.NativeEndian.Uint64(p) == math.MaxUint64 {
		return 0, syscall.EINVAL
	}
	n := binary.NativeEndian.Uint64(p)
	return e.events.retry(d.blocks(), writing, func() (int, syscall.Errno) {
		if n >= math.MaxUint64-e.count {
			return 0, syscall.EAGAIN
		}
		e.count += n
		e.kernel.work(0)
		e.events.changed(reading)
		return 8, 0
	})
}

func (e *eventCounter) close() {}
