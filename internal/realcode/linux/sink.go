//go:build linux && (amd64 || arm64)

package linux

import (
	"bytes"
	"syscall"
)

// A sink is a device through which the process talks to the simulation. It is not on the disk, so no fault affects it.
type sink struct {
	kernel *Kernel
	path   string
	line   func([]byte)
	begun  []byte // a line without its end
}

// Listen makes a path name a device, and calls line for each line that the process writes to it.
func (k *Kernel) Listen(path string, line func([]byte)) {
	k.sink = &sink{kernel: k, path: path, line: line}
}

// WritesToListener reports whether a call writes to the device of [Kernel.Listen].
func (k *Kernel) WritesToListener(c *Call) bool {
	if c.Number != syscall.SYS_WRITE {
		return false
	}
	d := k.descriptor(c.Int(0))
	return d != nil && k.sink != nil && d.object == k.sink
}

func (s *sink) read(*descriptor, []byte) (int, syscall.Errno) { return 0, 0 }

func (s *sink) write(d *descriptor, p []byte) (int, syscall.Errno) {
	if !d.writable() {
		return 0, syscall.EBADF
	}
	const longest = 64 << 20
	for piece := range bytes.Lines(p) {
		if s.begun = append(s.begun, piece...); piece[len(piece)-1] == '\n' || len(s.begun) > longest {
			s.endLine()
		}
	}
	return len(p), 0
}

func (s *sink) endLine() {
	s.line(s.begun)
	s.begun = s.begun[:0]
}

func (s *sink) stat(st *syscall.Stat_t) { st.Mode = syscall.S_IFCHR | 0o666 }

// close ends the last line, unless a signal has cut it off.
func (s *sink) close() {
	if len(s.begun) > 0 && s.kernel.Killed() == nil {
		s.endLine()
	}
}

// ignores reports whether a call has no effect on a sink. Writers that expect a file truncate it first.
func (s *sink) ignores(c *Call) bool {
	return c.Number == syscall.SYS_FTRUNCATE || c.Number == syscall.SYS_FSYNC
}
