//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"syscall"
	"time"
)

// Conditions are the bits of poll and epoll that say what a descriptor is ready for.
type conditions uint32

const (
	canRead    conditions = syscall.EPOLLIN | syscall.EPOLLRDNORM
	canWrite   conditions = syscall.EPOLLOUT | syscall.EPOLLWRNORM
	hasError   conditions = syscall.EPOLLERR
	hungUp     conditions = syscall.EPOLLHUP
	readHungUp conditions = syscall.EPOLLRDHUP
	notOpen    conditions = 0x20 // POLLNVAL
	// unasked are reported also to those who have not asked for them.
	unasked = hasError | hungUp | notOpen
)

// when returns c if a condition holds, and else none.
func (c conditions) when(holds bool) conditions {
	if holds {
		return c
	}
	return 0
}

// shutDown returns the conditions of a socket of which sides are shut down.
func shutDown(read, write bool) conditions {
	return (canRead | readHungUp).when(read) | hungUp.when(read && write)
}

// conditionsOf returns what a descriptor is ready for. It may be nil.
func conditionsOf(d *descriptor) conditions {
	if d == nil || d.flags&pathOnly != 0 {
		return notOpen
	}
	switch o := d.object.(type) {
	case interface{ conditions() conditions }:
		return o.conditions()
	case waitable:
		return canRead.when(o.ready(reading)) | canWrite.when(o.ready(writing))
	}
	return canRead | canWrite
}

const noteOfSelect = "On a machine in the process of the test, descriptors are numbered from 1,048,576, so they " +
	"don't fit in the usual `fd_set`."

var _ = register(table{
	"poll": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return k.pollList(c, milliseconds(c.Int(2))) }),
	"ppoll": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return k.withTimeout(c, 2, time.Nanosecond, func(d time.Duration) (uintptr, syscall.Errno) {
			return k.pollList(c, d)
		})
	}),
	"select":   partly(selectWith(time.Microsecond), noteOfSelect),
	"pselect6": partly(selectWith(time.Nanosecond), noteOfSelect),
})

// An interest is a descriptor that a call waits for.
type interest struct {
	number        int
	wanted, found conditions
}

// awaitAny waits until one of the descriptors has a condition that is wanted, and returns how many have.
func (k *Kernel) awaitAny(interests []interest, timeout time.Duration) (n int, errno syscall.Errno) {
	var objects []*poller
	for _, i := range interests {
		if d := k.descriptor(i.number); d != nil {
			if o, ok := d.object.(pollable); ok {
				objects = append(objects, o.poller())
			}
		}
	}
	k.work(0)
	interrupted := k.await(timeout, func() bool {
		n = 0
		for j := range interests {
			i := &interests[j]
			if i.found = conditionsOf(k.descriptor(i.number)) & i.wanted; i.found != 0 {
				n++
			}
		}
		return n > 0
	}, objects...)
	if interrupted {
		return 0, syscall.EINTR
	}
	return n, 0
}

// pollList answers poll. A struct pollfd has the descriptor, and 16 bits each of wanted and found conditions.
func (k *Kernel) pollList(c *Call, timeout time.Duration) (uintptr, syscall.Errno) {
	const size = 8
	count := int(uint32(c.Args[1]))
	switch {
	case uint64(count) > k.process.limits[syscall.RLIMIT_NOFILE].Cur:
		return 0, syscall.EINVAL
	case count > 0 && c.Args[0] == 0:
		return 0, syscall.EFAULT
	}
	list := c.Out(0, count*size)
	interests := make([]interest, count)
	for i := range interests {
		interests[i].number = int(int32(binary.NativeEndian.Uint32(list[i*size:])))
		if interests[i].number >= 0 {
			interests[i].wanted = conditions(binary.NativeEndian.Uint16(list[i*size+4:])) | unasked
		}
	}
	n, errno := k.awaitAny(interests, timeout)
	if errno != 0 {
		return 0, errno
	}
	for i := range interests {
		binary.NativeEndian.PutUint16(list[i*size+6:], uint16(interests[i].found))
	}
	return uintptr(n), 0
}

// selectWith returns the handler of select, whose timeout has a unit.
func selectWith(unit time.Duration) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return k.withTimeout(c, 4, unit, func(d time.Duration) (uintptr, syscall.Errno) { return k.pollSets(c, d) })
	}
}

// pollSets answers select, which has sets of bits for reading, for writing and for urgent data.
func (k *Kernel) pollSets(c *Call, timeout time.Duration) (uintptr, syscall.Errno) {
	count := min(c.Int(0), firstDescriptor+mostDescriptors)
	if count < 0 {
		return 0, syscall.EINVAL
	}
	var interests []interest
	var sets [][]byte // for each interest
	var all [3][]byte
	for i, wanted := range [3]conditions{canRead | hungUp | hasError, canWrite | hasError, 0} {
		if c.Args[1+i] != 0 {
			all[i] = c.Out(1+i, (count+63)/64*8)
		}
		for at, bits := range all[i] {
			for number := at * 8; bits != 0 && number < count; number, bits = number+1, bits>>1 {
				if bits&1 == 0 {
					continue
				}
				if conditionsOf(k.descriptor(number)) == notOpen {
					return 0, syscall.EBADF
				}
				interests, sets = append(interests, interest{number: number, wanted: wanted}), append(sets, all[i])
			}
		}
	}
	n, errno := k.awaitAny(interests, timeout)
	if errno != 0 {
		return 0, errno
	}
	for _, set := range all {
		clear(set)
	}
	for j, i := range interests {
		if i.found != 0 {
			sets[j][i.number/8] |= 1 << (i.number % 8)
		}
	}
	return uintptr(n), 0
}
