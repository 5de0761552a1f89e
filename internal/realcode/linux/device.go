//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// devices has the minor numbers of the devices, by the names that are also their Targets.
var devices = map[string]uint64{"null": 3, "zero": 5, "full": 7, "random": 8, "urandom": 9}

// A device is one of those, opened.
type device struct {
	kernel *Kernel
	node   *simdisk.Inode
}

func (v *device) read(d *descriptor, p []byte) (int, syscall.Errno) {
	switch name := v.node.Target; {
	case !d.readable():
		return 0, syscall.EBADF
	case name == "null":
		return 0, 0
	case name == "zero" || name == "full":
		clear(p)
	default:
		v.kernel.host.Random(p)
	}
	return len(p), 0
}

func (v *device) write(d *descriptor, p []byte) (int, syscall.Errno) {
	switch {
	case !d.writable():
		return 0, syscall.EBADF
	case v.node.Target == "full":
		return 0, syscall.ENOSPC
	}
	return len(p), 0
}

func (v *device) readAt(d *descriptor, p []byte, _ int64) (int, syscall.Errno) { return v.read(d, p) }

func (v *device) seek(int64, int) (uintptr, syscall.Errno) { return 0, 0 }

func (v *device) stat(s *syscall.Stat_t) { fillStat(s, v.node) }

func (v *device) close() {}

// A stream is the program's standard input, output or error: a pipe whose other end is the simulation. That takes all
// output at once, and has written all input before the start unless it has called [Kernel.AddInput].
type stream struct {
	kernel *Kernel
	number int
	unread string // of the standard input
	open   bool   // more input may come
	events poller
	inode  uint64 // see statSpecial
}

// SetInput sets what the process reads from its standard input.
func (k *Kernel) SetInput(text string) { k.descriptor(syscall.Stdin).object.(*stream).unread = text }

// AddInput adds to the standard input, which from then on has no end.
func (k *Kernel) AddInput(text string) {
	s := k.process.input
	s.unread, s.open = s.unread+text, true
	s.events.changed(reading)
}

func (s *stream) read(d *descriptor, p []byte) (int, syscall.Errno) {
	if !d.readable() {
		return 0, syscall.EBADF
	}
	return s.events.retry(d.blocks(), reading, func() (int, syscall.Errno) {
		if len(p) > 0 && s.unread == "" && s.open {
			return 0, syscall.EAGAIN
		}
		n := copy(p, s.unread)
		s.unread = s.unread[n:]
		return n, 0
	})
}

func (s *stream) write(d *descriptor, p []byte) (int, syscall.Errno) {
	if !d.writable() {
		return 0, syscall.EBADF
	}
	if s.number == syscall.Stdin {
		s.unread += string(p)
		s.events.changed(reading)
	} else {
		s.kernel.host.Output(s.number, p)
	}
	return len(p), 0
}

func (s *stream) stat(st *syscall.Stat_t) { s.kernel.statSpecial(st, syscall.S_IFIFO|0o600, &s.inode) }

func (s *stream) poller() *poller { return &s.events }

func (s *stream) conditions() conditions {
	if s.number == syscall.Stdin {
		return canRead.when(s.unread != "") | hungUp.when(!s.open)
	}
	return canWrite
}

func (s *stream) close() {}
