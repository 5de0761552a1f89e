//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

var _ = register(table{
	"ioctl": partly((*Kernel).ioctl,
		"It knows `FIONREAD`, `FIONBIO`, `FIOCLEX`, `FIONCLEX` and the queues of sockets. Nothing is a terminal."),
})

func (k *Kernel) ioctl(c *Call) (uintptr, syscall.Errno) {
	if k.descriptor(c.Int(0)) == nil {
		return 0, syscall.EBADF
	}
	if s, ok := k.descriptor(c.Int(0)).object.(socket); ok {
		if result, errno := k.socketIoctl(c, s); errno != syscall.ENOTTY {
			return result, errno
		}
	}
	return 0, k.descriptors.slot(c.Int(0)).control(c)
}

// control answers the operations of ioctl that are not about sockets.
func (s *slot) control(c *Call) syscall.Errno {
	const unread, nonblocking, inherit, closeOnExec = 0x541b, 0x5421, 0x5450, 0x5451
	f, isFile := s.object.(*file)
	p, isPipe := s.object.(*pipeEnd)
	standard, isStandard := s.object.(*stream)
	watcher, isNotifier := s.object.(*notifier)
	switch operation := c.Int(1); {
	case s.flags&pathOnly != 0:
		return syscall.EBADF
	case operation == inherit || operation == closeOnExec:
		s.inherited = operation == inherit
	case operation == nonblocking:
		on := passed[int32](c, c.pointer(2)) != 0
		if s.flags &^= syscall.O_NONBLOCK; on {
			s.flags |= syscall.O_NONBLOCK
		}
	case operation == unread && isFile && f.node.Mode.IsRegular():
		*value[int32](c, 2) = int32(f.node.Size() - f.position)
	case operation == unread && isPipe:
		*value[int32](c, 2) = int32(len(slices.Concat(p.pages...)))
	case operation == unread && isStandard:
		*value[int32](c, 2) = int32(len(standard.unread))
	case operation == unread && isNotifier:
		*value[int32](c, 2) = int32(watcher.unread())
	default:
		return syscall.ENOTTY
	}
	return 0
}
