//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"seedbed.example/storage"
)

// A device is /dev/null or /dev/urandom.
type device struct {
	kernel *Kernel
	node   *storage.Inode
}

func (v *device) random() bool { return v.node.Name() != "null" }

func (v *device) read(_ *descriptor, p []byte) (int, syscall.Errno) {
	if !v.random() {
		return 0, 0
	}
	v.kernel.host.Random(p)
	return len(p), 0
}

func (v *device) write(_ *descriptor, p []byte) (int, syscall.Errno) { return len(p), 0 }

func (v *device) stat(s *syscall.Stat_t) { fillStat(s, v.node) }

func (v *device) close() {}

// A stream is the program's standard input, output or error.
type stream struct {
	kernel *Kernel
	number int
	unread string // of the standard input
}

// SetInput sets what the process reads from its standard input.
func (k *Kernel) SetInput(text string) { k.descriptor(syscall.Stdin).object.(*stream).unread = text }

func (s *stream) read(_ *descriptor, p []byte) (int, syscall.Errno) {
	n := copy(p, s.unread)
	s.unread = s.unread[n:]
	return n, 0
}

func (s *stream) write(d *descriptor, p []byte) (int, syscall.Errno) {
	if !d.writable() {
		return 0, syscall.EBADF
	}
	s.kernel.host.Output(s.number, p)
	return len(p), 0
}

func (s *stream) stat(st *syscall.Stat_t) { st.Mode = syscall.S_IFIFO | 0o600 }

func (s *stream) close() {}
