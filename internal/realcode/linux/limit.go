//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"syscall"
)

const (
	resources = 16 // of which there are limits
	unlimited = math.MaxUint64

	niceLimit, realTimeLimit = 13, 14 // RLIMIT_NICE and RLIMIT_RTPRIO
)

// limits are those of the process, by resource.
type limits [resources]syscall.Rlimit

func defaultLimits() (l limits) {
	for resource := range l {
		l[resource] = syscall.Rlimit{Cur: unlimited, Max: unlimited}
	}
	l[syscall.RLIMIT_NOFILE] = syscall.Rlimit{Cur: mostDescriptors, Max: mostDescriptors}
	l[niceLimit], l[realTimeLimit] = syscall.Rlimit{}, syscall.Rlimit{}
	return l
}

const enforcedLimits = "Only `RLIMIT_NOFILE`, `RLIMIT_NICE` and `RLIMIT_FSIZE` are ever reached, the last without " +
	"`SIGXFSZ`. A blocking call reserves no descriptor, so it may return one above the limit."

var _ = register(table{
	"getrlimit": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		c.require(c.pointer(1))
		return 0, k.exchangeLimit(c, c.Args[0], Pointer{}, c.pointer(1))
	}),
	"setrlimit": partly(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		c.require(c.pointer(1))
		return 0, k.exchangeLimit(c, c.Args[0], c.pointer(1), Pointer{})
	}, enforcedLimits),
	"prlimit64": partly(onProcess(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return 0, k.exchangeLimit(c, c.Args[1], c.pointer(2), c.pointer(3))
	}), enforcedLimits),
})

// exchangeLimit sets a limit to the one at next, and writes the old one to old. Both may be nil.
func (k *Kernel) exchangeLimit(c *Call, resource uintptr, next, old Pointer) syscall.Errno {
	if resource >= resources {
		return syscall.EINVAL
	}
	before := k.process.limits[resource]
	if next.Address != 0 {
		l := passed[syscall.Rlimit](c, next)
		switch {
		case l.Cur > l.Max:
			return syscall.EINVAL
		case l.Max > before.Max && !k.privileged(), resource == syscall.RLIMIT_NOFILE && l.Max > mostDescriptors:
			return syscall.EPERM
		}
		k.process.limits[resource] = l
	}
	if old.Address != 0 {
		*valueAt[syscall.Rlimit](c, old) = before
	}
	return 0
}

// lacksDescriptors reports whether a call would open more descriptors than the process may have.
func (k *Kernel) lacksDescriptors(c *Call) bool {
	limit := k.process.limits[syscall.RLIMIT_NOFILE].Cur
	if uint64(len(k.descriptors.standard)+len(k.descriptors.others)+2) <= limit {
		return false
	}
	needed, least := 1, 0
	switch c.Name() {
	case "pipe", "pipe2", "socketpair":
		needed = 2
	case "open", "openat", "creat", "dup", "socket", "accept", "accept4":
	case "eventfd", "eventfd2", "epoll_create", "epoll_create1", "inotify_init", "inotify_init1":
	case "fcntl":
		if c.Int(1) != syscall.F_DUPFD && c.Int(1) != syscall.F_DUPFD_CLOEXEC || !k.possible(c.Int(2)) {
			return false
		}
		least = c.Int(2)
	default:
		return false
	}
	for range needed {
		least = k.descriptors.lowestFree(least) + 1
	}
	return !k.possible(least - 1)
}

// largestSize returns how large the process may make a file.
func (k *Kernel) largestSize() int64 {
	return int64(min(k.process.limits[syscall.RLIMIT_FSIZE].Cur, largestFile))
}
