//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

// This file lets a process wait for the end of its children.

// awaitChild returns a child that has ended, among those that an ID selects. With WNOHANG it may return nil.
func (k *Kernel) awaitChild(id, options int) (*Kernel, syscall.Errno) {
	for {
		waits := false
		for i, p := range k.processes {
			if p.relatives.parent != k || !k.selects(id, p) {
				continue
			}
			waits = true
			if !p.relatives.ended || options&syscall.WEXITED == 0 {
				continue
			}
			if options&syscall.WNOWAIT == 0 {
				k.processes = slices.Delete(k.processes, i, i+1)
			}
			return p, 0
		}
		if !waits {
			return nil, syscall.ECHILD
		}
		if options&syscall.WNOHANG != 0 {
			return nil, 0
		}
		w := &Waiter{Interruptible: true}
		k.signals.waiting = append(k.signals.waiting, w)
		k.host.Block(w)
		if w.Interrupted {
			return nil, restartable
		}
	}
}

func (k *Kernel) wait4(c *Call) (uintptr, syscall.Errno) {
	child, errno := k.awaitChild(c.Int(0), c.Int(2)&syscall.WNOHANG|syscall.WEXITED)
	if child == nil {
		return 0, errno
	}
	*optional[syscall.WaitStatus](c, 1) = child.relatives.status
	*optional[syscall.Rusage](c, 3) = syscall.Rusage{}
	return child.processID(), 0
}

// A childInfo is the beginning of a siginfo_t about a child.
type childInfo struct {
	signal, _, code, _ int32
	id, user, status   int32
}

func (k *Kernel) waitid(c *Call) (uintptr, syscall.Errno) {
	const all, process, group = 0, 1, 2
	const exited, killed = 1, 2
	id := c.Int(1)
	switch c.Int(0) {
	case all:
		id = -1
	case process:
	case group:
		id = -id
	default:
		return 0, syscall.ECHILD // a pidfd, of which there are none
	}
	child, errno := k.awaitChild(id, c.Int(3))
	if errno != 0 {
		return 0, errno
	}
	info := optional[childInfo](c, 2)
	*info = childInfo{}
	if child == nil {
		return 0, 0
	}
	r := &child.relatives
	*info = childInfo{signal: int32(syscall.SIGCHLD), code: exited, id: int32(r.id), user: int32(child.process.user.real),
		status: int32(r.status.ExitStatus())}
	if r.status.Signaled() {
		info.code, info.status = killed, int32(r.status.Signal())
	}
	*optional[syscall.Rusage](c, 4) = syscall.Rusage{}
	return 0, 0
}
