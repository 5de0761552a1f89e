//go:build linux && (amd64 || arm64)

package linux

import (
	"io/fs"
	"slices"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// unixDatagrams is how many datagrams may wait for one socket.
const unixDatagrams = 10

// A unixSocket is a socket of AF_UNIX.
type unixSocket struct {
	settings
	path      string
	file      *simdisk.Inode // that the path leads to, nil for an abstract name
	bound     bool
	other     *unixSocket // the other end of a connection, or where datagrams go
	connected bool
	peerIs    syscall.Ucred // the answer of SO_PEERCRED, zero if there is none
	listening bool
	backlog   int
	waiting   []*unixSocket // for accept

	queue   []unixPacket  // that the program has not read
	unread  int           // bytes that this socket has sent and nobody has read
	senders []*unixSocket // those that could not send or connect because the queue was full
	shut    [2]bool       // no more data will come, or can be sent
	closed  bool
}

// A unixPacket is what one call has sent, or the rest of it.
type unixPacket struct {
	data []byte
	from *unixSocket
	attachment
}

// stream reports whether the socket has connections.
func (s *unixSocket) stream() bool { return s.kind != syscall.SOCK_DGRAM }

func (s *unixSocket) ready(on side) bool {
	switch {
	case s.listening:
		return on == reading && len(s.waiting) > 0
	case s.stream() && !s.connected, s.err != 0, s.shut[on]:
		return true
	case on == reading:
		return len(s.queue) > 0
	}
	return s.hasRoom()
}

func (s *unixSocket) hasRoom() bool {
	return s.unread <= s.buffer(soSndBuf)/4 && (s.stream() || s.other == nil || len(s.other.queue) < unixDatagrams)
}

func (s *unixSocket) conditions() conditions {
	if s.listening {
		return canRead.when(len(s.waiting) > 0) | shutDown(s.shut[reading], s.shut[writing])
	}
	return canRead.when(len(s.queue) > 0) | (canWrite | syscall.EPOLLWRBAND).when(s.hasRoom()) |
		hasError.when(s.err != 0) | hungUp.when(s.stream() && !s.connected) | shutDown(s.shut[reading], s.shut[writing])
}

func (s *unixSocket) queues() []int {
	n := 0
	for _, p := range s.queue {
		if n += len(p.data); !s.stream() {
			break
		}
	}
	return []int{n, s.unread}
}

func (s *unixSocket) optionSet(o option) syscall.Errno {
	if o == soSndBuf && s.hasRoom() {
		s.events.changed(writing)
	}
	return 0
}

// identify gives a socket with SO_PASSCRED a name, if it has none, before it connects or sends.
func (s *unixSocket) identify() {
	if s.on(soPassCred) && !s.bound {
		_ = s.bind(address{}) // an abstract name is always free
	}
}

func (s *unixSocket) bind(a address) syscall.Errno {
	if s.bound {
		return syscall.EINVAL
	}
	if a.path == "" {
		a.path = s.kernel.freeAbstractName(s.kind)
	}
	if a.path[0] == 0 {
		if s.kernel.unixSocketAt(a.path, s.kind, nil) != nil {
			return syscall.EADDRINUSE
		}
	} else {
		file, errno := s.kernel.createSocketFile(a.path)
		if errno != 0 {
			return errno
		}
		s.file = file
	}
	s.bound, s.path = true, a.path
	s.kernel.net.unix = append(s.kernel.net.unix, s)
	return 0
}

// createSocketFile makes a socket appear in the file system.
func (k *Kernel) createSocketFile(path string) (*simdisk.Inode, syscall.Errno) {
	at, errno := k.vacant(atCurrent, path, false)
	if errno == syscall.EEXIST {
		errno = syscall.EADDRINUSE
	}
	if errno != 0 {
		return nil, errno
	}
	file := k.newInode(k.permissions(0o777) | fs.ModeSocket)
	return file, k.link(at.directory, at.name, file)
}

// freeAbstractName returns a name that no socket has.
func (k *Kernel) freeAbstractName(kind int) string {
	const digits = "0123456789abcdef"
	for n := 0; ; n++ {
		name := []byte("\x0000000")
		for i, rest := 5, n; i > 0; i, rest = i-1, rest/16 {
			name[i] = digits[rest%16]
		}
		if k.unixSocketAt(string(name), kind, nil) == nil {
			return string(name)
		}
	}
}

// unixSocketAt returns the socket of a file or, if file is nil, the one of a kind with an abstract name.
// It is nil if there is none.
func (k *Kernel) unixSocketAt(name string, kind int, file *simdisk.Inode) *unixSocket {
	for _, s := range k.net.unix {
		if s.file == file && (file != nil || s.path == name && s.kind == kind) {
			return s
		}
	}
	return nil
}

// destination returns the socket that an address leads to.
func (s *unixSocket) destination(a address) (*unixSocket, syscall.Errno) {
	if a.path == "" {
		return nil, syscall.EINVAL
	}
	var file *simdisk.Inode
	if a.path[0] != 0 {
		var errno syscall.Errno
		if file, errno = s.kernel.existing(atCurrent, a.path, 0); errno != 0 {
			return nil, errno
		}
		if errno = s.kernel.permit(file, mayWrite); errno != 0 {
			return nil, errno
		}
	}
	other := s.kernel.unixSocketAt(a.path, s.kind, file)
	switch {
	case other == nil:
		return nil, syscall.ECONNREFUSED
	case other.kind != s.kind:
		return nil, syscall.EPROTOTYPE
	}
	return other, 0
}

func (s *unixSocket) listen(backlog int) syscall.Errno {
	switch {
	case !s.stream():
		return syscall.EOPNOTSUPP
	case !s.bound || s.connected:
		return syscall.EINVAL
	}
	if backlog < 0 || backlog > somaxconn {
		backlog = somaxconn
	}
	s.listening, s.peerIs, s.backlog = true, s.kernel.effectiveCredentials(), backlog
	s.release()
	return 0
}

func (s *unixSocket) accept(blocks bool) (socket, syscall.Errno) {
	if !s.stream() {
		return nil, syscall.EOPNOTSUPP
	}
	if !s.listening {
		return nil, syscall.EINVAL
	}
	var accepted *unixSocket
	_, errno := s.retry(blocks, reading, func() (int, syscall.Errno) {
		if len(s.waiting) == 0 {
			if s.shut[reading] && blocks {
				return 0, syscall.EINVAL
			}
			return 0, syscall.EAGAIN
		}
		accepted = s.waiting[0]
		s.waiting = slices.Delete(s.waiting, 0, 1)
		s.release()
		return 0, 0
	})
	if errno != 0 {
		return nil, errno
	}
	return accepted, 0
}

func (s *unixSocket) connect(a address, blocks bool) syscall.Errno {
	if s.listening {
		return syscall.EINVAL
	}
	if s.connected && s.stream() {
		return syscall.EISCONN
	}
	other, errno := s.destination(a)
	if errno != 0 {
		return errno
	}
	s.identify()
	if !s.stream() {
		if other.other != nil && other.other != s {
			return syscall.EPERM
		}
		s.other, s.connected = other, true
		return 0
	}
	_, errno = s.retry(blocks, writing, func() (int, syscall.Errno) {
		switch {
		case !other.listening || other.closed || other.shut[reading]:
			return 0, syscall.ECONNREFUSED
		case len(other.waiting) <= other.backlog:
			return 0, 0
		case blocks:
			other.remember(s)
		}
		return 0, syscall.EAGAIN
	})
	if errno != 0 {
		return errno
	}
	s.kernel.work(0)
	peer := &unixSocket{settings: other.accepted(), path: other.path}
	joinUnixSockets(s, peer, other.peerIs)
	other.waiting = append(other.waiting, peer)
	other.events.changed(reading)
	return 0
}

// joinUnixSockets connects a, which the process uses now, to b, which someone has made or listened for.
func joinUnixSockets(a, b *unixSocket, someone syscall.Ucred) {
	a.other, b.other = b, a
	a.connected, b.connected = true, true
	a.peerIs, b.peerIs = someone, a.kernel.effectiveCredentials()
}

func (s *unixSocket) name() address { return address{path: s.path} }

func (s *unixSocket) peer() (address, syscall.Errno) {
	if !s.connected {
		return address{}, syscall.ENOTCONN
	}
	return address{path: s.other.path}, 0
}

func (s *unixSocket) shutdown(how int) syscall.Errno {
	s.end(how != syscall.SHUT_WR, how != syscall.SHUT_RD)
	if s.stream() && s.connected {
		s.other.end(how != syscall.SHUT_RD, how != syscall.SHUT_WR)
	}
	return 0
}

// end notes that no more data will come, or can be sent.
func (s *unixSocket) end(read, write bool) {
	s.shut[reading] = s.shut[reading] || read
	s.shut[writing] = s.shut[writing] || write
	s.events.changed(reading)
	s.events.changed(writing)
}

func (s *unixSocket) close() {
	s.closed = true
	s.kernel.net.unix = slices.DeleteFunc(s.kernel.net.unix, func(other *unixSocket) bool { return other == s })
	for _, peer := range s.waiting {
		peer.other.err = syscall.ECONNRESET
		peer.close()
	}
	if s.stream() && s.connected {
		if len(s.queue) > 0 {
			s.other.err = syscall.ECONNRESET
		}
		s.other.end(true, true)
	}
	queue := s.queue
	s.queue = nil
	for _, p := range queue {
		p.consumed(len(p.data))
		s.kernel.releaseAll(p.rights)
	}
	s.release()
}

func (s *unixSocket) isListening() bool { return s.listening }
