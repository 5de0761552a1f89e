//go:build linux && (amd64 || arm64)

package linux

import (
	"io/fs"
	"slices"
	"syscall"

	"seedbed.example/storage"
)

// unixDatagrams is how many datagrams may wait for one socket.
const unixDatagrams = 10

// A unixSocket is a socket of AF_UNIX.
type unixSocket struct {
	settings
	path      string
	file      *storage.Inode // that the path leads to, nil for an abstract name
	bound     bool
	other     *unixSocket // the other end of a connection, or where datagrams go
	connected bool
	knowsPeer bool // SO_PEERCRED has an answer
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
func (k *Kernel) createSocketFile(path string) (*storage.Inode, syscall.Errno) {
	at, errno := k.vacant(atCurrent, path, false)
	if errno == syscall.EEXIST {
		errno = syscall.EADDRINUSE
	}
	if errno != 0 {
		return nil, errno
	}
	file := k.newInode(permissions(0o777) | fs.ModeSocket)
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
func (k *Kernel) unixSocketAt(name string, kind int, file *storage.Inode) *unixSocket {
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
	var file *storage.Inode
	if a.path[0] != 0 {
		var errno syscall.Errno
		if file, errno = s.kernel.existing(atCurrent, a.path, 0); errno != 0 {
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
	s.listening, s.knowsPeer, s.backlog = true, true, backlog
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
	joinUnixSockets(s, peer)
	other.waiting = append(other.waiting, peer)
	other.events.changed(reading)
	return 0
}

func joinUnixSockets(a, b *unixSocket) {
	a.other, b.other = b, a
	a.connected, b.connected = true, true
	a.knowsPeer, b.knowsPeer = true, true
}

func (s *unixSocket) name() address { return address{path: s.path} }

func (s *unixSocket) peer() (address, syscall.Errno) {
	if !s.connected {
		return address{}, syscall.ENOTCONN
	}
	return address{path: s.other.path}, 0
}

func (s *unixSocket) read(d *descriptor, p []byte) (int, syscall.Errno) {
	m := message{data: p, blocks: d.blocks()}
	n, errno := s.receive(&m)
	s.kernel.releaseAll(m.rights)
	return n, errno
}

func (s *unixSocket) write(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.send(&message{data: p, blocks: d.blocks()})
}

func (s *unixSocket) send(m *message) (int, syscall.Errno) {
	if m.has(syscall.MSG_OOB) {
		return 0, syscall.EOPNOTSUPP
	}
	a, errno := s.kernel.attachmentOf(m.controls)
	if errno != 0 {
		return 0, errno
	}
	send := s.sendPacket
	if s.kind == syscall.SOCK_STREAM {
		send = s.sendStream
	}
	n, errno := send(m, &a)
	s.kernel.releaseAll(a.rights) // if they were not delivered
	return n, errno
}

func (s *unixSocket) sendPacket(m *message, a *attachment) (int, syscall.Errno) {
	if !s.stream() {
		s.identify()
	}
	to := s.other
	if m.address != nil && !s.stream() {
		var errno syscall.Errno
		if to, errno = s.destination(*m.address); errno != 0 {
			return 0, errno
		}
	}
	if to == nil {
		return 0, syscall.ENOTCONN
	}
	return s.retry(m.waits(), writing, func() (int, syscall.Errno) {
		switch {
		case s.shut[writing]:
			return 0, syscall.EPIPE
		case to.closed:
			s.other, s.connected = nil, false
			return 0, syscall.ECONNREFUSED
		case len(m.data) > s.buffer(soSndBuf)-32:
			return 0, syscall.EMSGSIZE
		case to.other != nil && to.other != s:
			return 0, syscall.EPERM
		case s.unread+len(m.data) > s.buffer(soSndBuf):
			return 0, syscall.EAGAIN
		case len(to.queue) > unixDatagrams && !s.stream():
			to.remember(s)
			return 0, syscall.EAGAIN
		}
		s.deliver(to, m.data, a)
		return len(m.data), 0
	})
}

func (s *unixSocket) sendStream(m *message, a *attachment) (int, syscall.Errno) {
	switch {
	case m.address != nil && s.connected:
		return 0, syscall.EISCONN
	case m.address != nil:
		return 0, syscall.EOPNOTSUPP
	case !s.connected:
		return 0, syscall.ENOTCONN
	}
	sent := 0
	_, errno := s.retry(m.waits(), writing, func() (int, syscall.Errno) {
		if s.shut[writing] {
			return 0, syscall.EPIPE
		}
		if n := min(len(m.data)-sent, s.buffer(soSndBuf)-s.unread); n > 0 {
			s.deliver(s.other, m.data[sent:sent+n], a)
			sent += n
		}
		if sent < len(m.data) {
			return 0, syscall.EAGAIN
		}
		return 0, 0
	})
	if sent > 0 {
		return sent, 0
	}
	return 0, errno
}

func (s *unixSocket) deliver(to *unixSocket, data []byte, a *attachment) {
	s.unread += len(data)
	s.kernel.work(len(data))
	to.queue = append(to.queue, unixPacket{slices.Clone(data), s, *a})
	a.rights = nil
	to.events.changed(reading)
}

func (s *unixSocket) receive(m *message) (int, syscall.Errno) {
	switch {
	case s.stream() && !s.connected:
		return 0, syscall.EINVAL
	case m.has(syscall.MSG_OOB):
		return 0, syscall.EOPNOTSUPP
	}
	got := 0
	_, errno := s.retry(m.waits(), reading, func() (int, syscall.Errno) {
		switch {
		case len(s.queue) > 0 && s.kind != syscall.SOCK_STREAM:
			got = s.readPacket(m)
			return 0, 0
		case len(s.queue) > 0:
			var done bool
			if got, done = s.readStream(m, got); done {
				return 0, 0
			}
		case got == 0 && s.err != 0:
			return 0, s.takeError()
		}
		if s.shut[reading] {
			return 0, 0
		}
		return 0, syscall.EAGAIN
	})
	if got > 0 {
		return got, 0
	}
	return 0, errno
}

// detach gives m the sender of a packet and what is attached to it.
func (s *unixSocket) detach(p *unixPacket, m *message) {
	if m.address != nil {
		m.address.path = p.from.path
	}
	if s.on(soPassCred) {
		m.controls = []control{{solSocket, syscall.SCM_CREDENTIALS, s.sentBy(p)}}
	}
	if m.rights = p.rights; m.has(syscall.MSG_PEEK) {
		holdAll(m.rights)
	} else {
		p.rights = nil
	}
}

// sentBy returns the credentials of a packet.
func (s *unixSocket) sentBy(p *unixPacket) []byte {
	if p.credentials != nil {
		return p.credentials
	}
	return s.kernel.credentials()
}

func (s *unixSocket) readPacket(m *message) int {
	s.detach(&s.queue[0], m)
	p := s.queue[0]
	if !m.has(syscall.MSG_PEEK) {
		s.queue = slices.Delete(s.queue, 0, 1)
		p.consumed(len(p.data))
		s.release()
	}
	return m.put(p.data)
}

// readStream adds to the n bytes that m has, and reports whether the call is done. It ends after data that came with
// descriptors, and before data with other credentials.
func (s *unixSocket) readStream(m *message, n int) (_ int, done bool) {
	for i := 0; i < len(s.queue) && n < len(m.data) && len(m.rights) == 0; {
		p := &s.queue[i]
		if len(m.controls) > 0 && !slices.Equal(m.controls[0].data, s.sentBy(p)) {
			return n, true
		}
		s.detach(p, m)
		k := copy(m.data[n:], p.data)
		n += k
		if m.has(syscall.MSG_PEEK) {
			i++
			continue
		}
		p.consumed(k)
		if p.data = p.data[k:]; len(p.data) == 0 {
			s.queue = slices.Delete(s.queue, 0, 1)
		}
	}
	return n, n >= s.enough(m) || len(m.rights) > 0 || m.has(syscall.MSG_PEEK)
}

// consumed tells the sender that there is room again.
func (p *unixPacket) consumed(n int) {
	p.from.unread -= n
	if p.from.ready(writing) {
		p.from.events.changed(writing)
	}
}

// remember notes a socket that waits for room in the queue.
func (s *unixSocket) remember(sender *unixSocket) {
	if !slices.Contains(s.senders, sender) {
		s.senders = append(s.senders, sender)
	}
}

// release lets those go on that wait for room in the queue.
func (s *unixSocket) release() {
	for _, sender := range s.senders {
		sender.events.changed(writing)
	}
	s.senders = nil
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
