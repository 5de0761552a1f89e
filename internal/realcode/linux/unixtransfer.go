//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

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
		m.controls = []control{{solSocket, syscall.SCM_CREDENTIALS, bytesOf(p.credentials)}}
	}
	if m.rights = p.rights; m.has(syscall.MSG_PEEK) {
		holdAll(m.rights)
	} else {
		p.rights = nil
	}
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
		if len(m.controls) > 0 && !slices.Equal(m.controls[0].data, bytesOf(p.credentials)) {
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
