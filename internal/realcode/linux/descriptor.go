//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// firstDescriptor is the number of the first descriptor that a program opens. It is large, so that
// a file that the Go runtime closes after the machine has crashed is no descriptor of the real
// process. Only standard input, output and error have their usual numbers.
const firstDescriptor = 1 << 20

// mostDescriptors is how many descriptors a program may have open.
const mostDescriptors = 1 << 20

// A descriptor is an open file, directory, socket or pipe. Duplicates share it.
type descriptor struct {
	object
	flags  int // as of F_GETFL
	copies int // numbers that refer to it, and 1 if memory is mapped from it
}

// An object is what a descriptor refers to.
type object interface {
	read(d *descriptor, p []byte) (int, syscall.Errno)
	write(d *descriptor, p []byte) (int, syscall.Errno)
	stat(s *syscall.Stat_t)
	close()
}

// A pollable object is one that the Go runtime waits for with epoll: a socket or a pipe.
type pollable interface {
	object
	poller() *poller
}

// descriptors are the open descriptors by number.
type descriptors struct {
	standard [3]slot
	others   []slot // from first
	first    int
	free     int // all slots of others before this one are in use
}

type slot struct {
	*descriptor      // nil if the number is free
	inherited   bool // not to be closed when the program runs another one
}

// NumberFromThree makes descriptors get the lowest free number, as on Linux. That is for a program with a process of
// its own, and must precede its first call.
func (k *Kernel) NumberFromThree() { k.descriptors.first = len(k.descriptors.standard) }

// numbers returns those of the open descriptors, in order.
func (t *descriptors) numbers() (numbers []int) {
	for number, s := range t.standard {
		if s.descriptor != nil {
			numbers = append(numbers, number)
		}
	}
	for i, s := range t.others {
		if s.descriptor != nil {
			numbers = append(numbers, t.first+i)
		}
	}
	return numbers
}

// inode returns the file or device that a descriptor refers to, nil if it is something else.
func (d *descriptor) inode() *simdisk.Inode {
	switch o := d.object.(type) {
	case *file:
		return o.node
	case *device:
		return o.node
	case *readOnlyFile:
		return o.node
	}
	return nil
}

// slot returns the place of a number, nil if there never was a descriptor with it.
func (t *descriptors) slot(number int) *slot {
	if number >= 0 && number < len(t.standard) {
		return &t.standard[number]
	}
	if i := number - t.first; i >= 0 && i < len(t.others) {
		return &t.others[i]
	}
	return nil
}

// descriptor returns an open descriptor, nil if there is none with this number.
func (k *Kernel) descriptor(number int) *descriptor {
	if s := k.descriptors.slot(number); s != nil {
		return s.descriptor
	}
	return nil
}

// open returns the lowest free number for a descriptor.
func (k *Kernel) open(d *descriptor) uintptr { return k.openFrom(d, 0) }

// lowestFree returns the number that a new descriptor gets if it must be least or more.
func (t *descriptors) lowestFree(least int) int {
	for number := least; number < t.first && t.first == len(t.standard); number++ {
		if t.standard[number].descriptor == nil {
			return number
		}
	}
	i := max(least-t.first, t.free)
	for i < len(t.others) && t.others[i].descriptor != nil {
		i++
	}
	return t.first + i
}

// openFrom returns the lowest free number for a descriptor from least on.
func (k *Kernel) openFrom(d *descriptor, least int) uintptr {
	t := &k.descriptors
	d.copies++
	d.duplicated()
	number := t.lowestFree(least)
	i := number - t.first
	if i >= len(t.others) {
		t.others = append(t.others, make([]slot, i+1-len(t.others))...)
	}
	*t.slot(number) = slot{descriptor: d}
	if i >= 0 && least-t.first <= t.free {
		t.free = i + 1
	}
	return uintptr(number)
}

func (k *Kernel) close(number int) syscall.Errno {
	s := k.descriptors.slot(number)
	if s == nil || s.descriptor == nil {
		return syscall.EBADF
	}
	d := s.descriptor
	*s = slot{}
	if t := &k.descriptors; number >= t.first {
		t.free = min(t.free, number-t.first)
	}
	if f, ok := d.object.(*file); ok {
		k.removeLocks(func(l *lock) bool { return l.process == k.relatives.id && l.node == f.node })
	}
	k.release(d)
	return 0
}

// release gives up a reference to a descriptor.
func (k *Kernel) release(d *descriptor) {
	if d.copies--; d.copies == 0 {
		k.removeLocks(func(l *lock) bool { return l.owner == d })
		d.object.close()
		if f, ok := d.object.(*file); ok {
			k.notifyClosed(d, f.node)
		}
	}
}

// openStreams opens standard input, output and error.
func (k *Kernel) openStreams() {
	for i, flags := range []int{syscall.O_RDONLY, syscall.O_WRONLY, syscall.O_WRONLY} {
		s := &stream{kernel: k, number: i, events: poller{host: k.host}}
		k.descriptors.standard[i] = slot{&descriptor{object: s, flags: flags, copies: 1}, true}
	}
	k.process.input = k.descriptor(syscall.Stdin).object.(*stream)
}

var _ = register(table{
	"close":       full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return 0, k.close(c.Int(0)) }),
	"dup":         full((*Kernel).dup),
	"dup2":        full((*Kernel).dup2),
	"close_range": full((*Kernel).closeRange),
	"dup3":        full((*Kernel).dup3),
	"fcntl": partly((*Kernel).fcntl,
		"Leases, seals, owners and notifications fail with `EINVAL`. A pipe always holds 64 KB."),
})

// possible reports whether the limit of the process allows a descriptor to have a number.
func (k *Kernel) possible(number int) bool {
	t := &k.descriptors
	return number >= 0 && number-t.first+len(t.standard) < int(k.process.limits[syscall.RLIMIT_NOFILE].Cur)
}

func (k *Kernel) closeRange(c *Call) (uintptr, syscall.Errno) {
	const unshare, closeOnExec = 2, 4
	from, to := int(uint32(c.Args[0])), int(uint32(c.Args[1]))
	if from > to || c.Int(2)&^(unshare|closeOnExec) != 0 {
		return 0, syscall.EINVAL
	}
	for _, number := range k.descriptors.numbers() {
		switch {
		case number < from || number > to:
		case c.Int(2)&closeOnExec != 0:
			k.descriptors.slot(number).inherited = false
		default:
			_ = k.close(number)
		}
	}
	return 0, 0
}

func (k *Kernel) dup2(c *Call) (uintptr, syscall.Errno) {
	if c.Int(0) != c.Int(1) {
		return k.dup3(&Call{Args: [6]uintptr{c.Args[0], c.Args[1]}})
	}
	if k.descriptor(c.Int(0)) == nil {
		return 0, syscall.EBADF
	}
	return uintptr(c.Int(0)), 0
}

func (k *Kernel) dup(c *Call) (uintptr, syscall.Errno) {
	d := k.descriptor(c.Int(0))
	if d == nil {
		return 0, syscall.EBADF
	}
	number := k.open(d)
	k.descriptors.slot(int(number)).inherited = true
	return number, 0
}

func (k *Kernel) dup3(c *Call) (uintptr, syscall.Errno) {
	from, to, flags := c.Int(0), c.Int(1), c.Int(2)
	d := k.descriptor(from)
	switch {
	case flags&^syscall.O_CLOEXEC != 0 || from == to:
		return 0, syscall.EINVAL
	case d == nil || !k.possible(to) || to >= len(k.descriptors.standard) && to < k.descriptors.first:
		return 0, syscall.EBADF
	}
	k.close(to)
	if to >= k.descriptors.first {
		k.openFrom(d, to)
	} else {
		k.descriptors.standard[to].descriptor = d
		d.copies++
	}
	k.descriptors.slot(to).inherited = flags == 0
	return uintptr(to), 0
}

// changeable are the flags that F_SETFL can change.
const changeable = syscall.O_APPEND | syscall.O_NONBLOCK | syscall.O_ASYNC | syscall.O_DIRECT | syscall.O_NOATIME

func (k *Kernel) fcntl(c *Call) (uintptr, syscall.Errno) {
	s := k.descriptors.slot(c.Int(0))
	if s == nil || s.descriptor == nil {
		return 0, syscall.EBADF
	}
	d := s.descriptor
	switch command := c.Int(1); command {
	case syscall.F_GETFL:
		return uintptr(d.flags), 0
	case syscall.F_SETFL:
		if n := d.inode(); c.Int(2)&^d.flags&syscall.O_NOATIME != 0 && n != nil && !k.owns(n) {
			return 0, syscall.EPERM
		}
		d.flags = d.flags&^changeable | c.Int(2)&changeable
		return 0, 0
	case syscall.F_GETFD:
		if s.inherited {
			return 0, 0
		}
		return syscall.FD_CLOEXEC, 0
	case syscall.F_SETFD:
		s.inherited = c.Int(2)&syscall.FD_CLOEXEC == 0
		return 0, 0
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		if !k.possible(c.Int(2)) {
			return 0, syscall.EINVAL
		}
		number := k.openFrom(d, c.Int(2))
		k.descriptors.slot(int(number)).inherited = command == syscall.F_DUPFD
		return number, 0
	case syscall.F_GETPIPE_SZ, syscall.F_SETPIPE_SZ:
		const size = pipePages * pipePage
		if d.fileSystem() != pipeFS {
			return 0, syscall.EBADF
		}
		if command == syscall.F_SETPIPE_SZ && c.Args[2] > size { // the kernel may round a size up
			return 0, syscall.EPERM
		}
		return size, 0
	default:
		if slices.Contains(lockCommands, command) {
			return k.lockRange(c, d, command)
		}
		return 0, syscall.EINVAL
	}
}
