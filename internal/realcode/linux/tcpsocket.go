//go:build linux && (amd64 || arm64)

package linux

import (
	"errors"
	"io"
	"net/netip"
	"slices"
	"syscall"

	"seedbed.example/internal/realcode/tcp"
)

// A tcpSocket is a stream socket of AF_INET or AF_INET6.
type tcpSocket struct {
	settings
	endpoint
	conn       *tcp.Conn
	listener   *tcp.Listener
	connecting bool // no call of connect has told yet how the attempt ended
	deaf       bool // after shutdown(SHUT_RD)
	more       bool // the last call that has sent had MSG_MORE
}

func newTCPSocket(s settings) *tcpSocket {
	return &tcpSocket{settings: s, endpoint: endpoint{transport: s.protocol, version6: s.family == syscall.AF_INET6}}
}

// tcpErrno returns the errno for an error of package tcp.
func tcpErrno(err error) syscall.Errno {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, tcp.ErrRefused):
		return syscall.ECONNREFUSED
	case errors.Is(err, tcp.ErrTimeout):
		return syscall.ETIMEDOUT
	case errors.Is(err, tcp.ErrUnreachable):
		return syscall.EHOSTUNREACH
	case errors.Is(err, tcp.ErrClosed):
		return syscall.EPIPE
	}
	return syscall.ECONNRESET
}

// attach makes c the socket's connection.
func (s *tcpSocket) attach(c *tcp.Conn) {
	s.conn = c
	s.local = c.Local()
	c.Changed = s.connChanged
	s.tune()
}

func (s *tcpSocket) connChanged() {
	for _, side := range [2]side{reading, writing} {
		if s.ready(side) {
			s.events.changed(side)
		} else if side == reading && s.conn.Readable() {
			s.events.tellObservers(side) // a call that blocks may need less than SO_RCVLOWAT
		}
	}
}

func (s *tcpSocket) ready(side side) bool {
	switch {
	case s.listener != nil:
		return side == reading && s.listener.Ready()
	case s.conn == nil:
		return true // epoll reports EPOLLHUP
	case side == reading:
		return s.deaf || s.conn.Readable() && (s.options[soRcvLowat] == 1 || s.conditions()&canRead != 0)
	}
	return s.conn.Writable()
}

func (s *tcpSocket) conditions() conditions {
	switch {
	case s.listener != nil:
		return canRead.when(s.listener.Ready())
	case s.conn == nil:
		return canWrite | hungUp
	}
	i := s.conn.Info()
	read, write := s.deaf, false
	switch i.State {
	case "CLOSE-WAIT":
		read = true
	case "FIN-WAIT-1", "FIN-WAIT-2":
		write = true
	case "CLOSING", "LAST-ACK", "TIME-WAIT", "CLOSED":
		read, write = true, true
	}
	enough := s.conn.Buffered() >= min(s.options[soRcvLowat], i.Options.ReceiveBuffer/2)
	return shutDown(read, write) | canRead.when(enough) | canWrite.when(s.conn.Writable()) |
		hasError.when(i.Failed || s.err != 0)
}

func (s *tcpSocket) bind(a address) syscall.Errno {
	if s.conn != nil {
		return syscall.EINVAL
	}
	return s.kernel.bindEndpoint(&s.endpoint, a.ip)
}

func (s *tcpSocket) listen(backlog int) syscall.Errno {
	if s.conn != nil {
		return syscall.EINVAL
	}
	if backlog < 0 || backlog > somaxconn {
		backlog = somaxconn
	}
	if s.listener != nil {
		s.listener.SetBacklog(backlog)
		return 0
	}
	if errno := s.autobind(s.kernel); errno != 0 {
		return errno
	}
	s.listening = true
	if !s.kernel.free(&s.endpoint) {
		s.listening = false
		return syscall.EADDRINUSE
	}
	at := s.local
	if s.version6 && !s.only6 && at.Addr().IsUnspecified() {
		at = netip.AddrPortFrom(netip.Addr{}, at.Port())
	}
	s.listener = s.kernel.net.tcp.Listen(at, backlog)
	s.tune()
	s.listener.Changed = func() { s.events.changed(reading) }
	if s.kernel.observer != nil {
		s.kernel.observer.Listens(s.local)
	}
	return 0
}

const somaxconn = 4096

func (s *tcpSocket) accept(blocks bool) (socket, syscall.Errno) {
	if s.listener == nil {
		return nil, syscall.EINVAL
	}
	var c *tcp.Conn
	_, errno := s.retry(blocks, reading, func() (int, syscall.Errno) {
		if s.listener == nil {
			return 0, syscall.EINVAL // it was closed while the call was blocked
		}
		if c = s.listener.Accept(); c == nil {
			return 0, syscall.EAGAIN
		}
		return 0, 0
	})
	if errno != 0 {
		return nil, errno
	}
	accepted := newTCPSocket(s.accepted())
	accepted.follow(&accepted.settings, soReuseAddr)
	accepted.attach(c)
	return accepted, 0
}

func (s *tcpSocket) connect(a address, blocks bool) syscall.Errno {
	switch {
	case !a.ip.IsValid(): // AF_UNSPEC ends the connection
		if s.conn != nil {
			s.conn.Abort()
			s.conn, s.connecting = nil, false
			s.events.tellObservers(reading)
		}
		return 0
	case s.listener != nil, s.conn != nil && !s.connecting:
		return syscall.EISCONN
	case s.conn == nil:
		if errno := s.dial(a.ip); errno != 0 {
			return errno
		}
		if !blocks {
			return syscall.EINPROGRESS
		}
	case s.conn.Connecting() && !blocks:
		return syscall.EALREADY
	}
	c := s.conn
	_, errno := s.retry(blocks, writing, func() (int, syscall.Errno) {
		if c.Connecting() {
			return 0, syscall.EAGAIN
		}
		return 0, 0
	})
	if errno == syscall.EAGAIN {
		return syscall.EINPROGRESS // SO_SNDTIMEO has passed
	}
	if errno != 0 {
		return errno // a signal has interrupted the wait
	}
	s.connecting = false
	if !c.Connected() {
		if errno = s.takeError(); errno == 0 {
			errno = syscall.ECONNABORTED
		}
		s.conn = nil
	}
	return errno
}

// dial begins to connect.
func (s *tcpSocket) dial(to netip.AddrPort) syscall.Errno {
	to = s.destination(s.kernel.reach(to))
	s.kernel.observeDial(to)
	if isBroadcast(to.Addr()) {
		return syscall.ENETUNREACH
	}
	from, errno := s.source(s.kernel, to.Addr())
	if errno != 0 {
		return errno
	}
	c := s.kernel.dial(from, s.local.Port(), to)
	if c == nil {
		return syscall.EADDRNOTAVAIL
	}
	s.connecting = true
	s.attach(c)
	return 0
}

// dial connects from a port, or from any free one if port is 0.
func (k *Kernel) dial(from netip.Addr, port uint16, to netip.AddrPort) *tcp.Conn {
	if port != 0 {
		return k.net.tcp.Dial(netip.AddrPortFrom(from, port), to)
	}
	for range ports {
		e := endpoint{transport: syscall.IPPROTO_TCP, local: netip.AddrPortFrom(from, k.nextPort())}
		if !k.free(&e) {
			continue
		}
		if c := k.net.tcp.Dial(e.local, to); c != nil {
			return c
		}
	}
	return nil
}

func (s *tcpSocket) peer() (address, syscall.Errno) {
	if s.conn == nil {
		return address{}, syscall.ENOTCONN
	}
	if !s.conn.Connected() {
		return address{ip: s.conn.Remote()}, syscall.ENOTCONN
	}
	return address{ip: s.conn.Remote()}, 0
}

func (s *tcpSocket) takeError() syscall.Errno {
	if s.conn == nil || s.err != 0 {
		return s.settings.takeError()
	}
	return tcpErrno(s.conn.Err())
}

// read and write call the socket directly, so that their message needs no allocation.
func (s *tcpSocket) read(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.receive(&message{data: p, blocks: d.blocks()})
}

func (s *tcpSocket) write(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.send(&message{data: p, blocks: d.blocks()})
}

func (s *tcpSocket) receive(m *message) (int, syscall.Errno) {
	c := s.conn
	switch {
	case m.has(syscall.MSG_ERRQUEUE):
		return 0, syscall.EAGAIN
	case m.has(syscall.MSG_OOB) && s.listener == nil:
		return 0, syscall.EINVAL // there is no urgent data
	case c == nil:
		return 0, syscall.ENOTCONN
	case s.err != 0:
		return 0, s.takeError()
	}
	got, enough, p := 0, s.enough(m), m.data
	if m.has(syscall.MSG_TRUNC) { // it discards the data
		p, m.data = make([]byte, len(p)), nil
	}
	_, errno := s.retry(m.waits(), reading, func() (int, syscall.Errno) {
		var err error
		if m.has(syscall.MSG_PEEK) {
			got, err = c.Peek(p)
		} else if got == 0 || c.Buffered() > 0 { // an error is for the next call if this one has data
			var n int
			n, err = c.Read(p[got:])
			got += n
		}
		switch {
		case err == io.EOF:
			return 0, 0
		case err != nil:
			return 0, tcpErrno(err)
		case got >= enough || s.deaf || got > 0 && s.conditions()&(readHungUp|hungUp) != 0:
			return 0, 0
		}
		return 0, syscall.EAGAIN
	})
	if got > 0 {
		return got, 0
	}
	return 0, errno
}

func (s *tcpSocket) send(m *message) (int, syscall.Errno) {
	c := s.conn
	switch {
	case m.has(syscall.MSG_OOB | syscall.MSG_FASTOPEN):
		return 0, syscall.EOPNOTSUPP
	case c == nil:
		return 0, syscall.EPIPE
	case slices.ContainsFunc(m.controls, control.unknownToInternet):
		return 0, syscall.EINVAL
	case s.err != 0:
		return 0, s.takeError()
	}
	if m.has(syscall.MSG_MORE) {
		s.more = true
		s.tune()
	}
	sent := 0
	blocks := m.waits()
	_, errno := s.retry(blocks, writing, func() (int, syscall.Errno) {
		n, err := c.Write(m.data[sent:])
		sent += n
		if err == nil && sent < len(m.data) && (blocks || sent == 0) {
			return 0, syscall.EAGAIN
		}
		return 0, tcpErrno(err)
	})
	if s.more && !m.has(syscall.MSG_MORE) {
		s.more = false
		s.tune()
	}
	if sent > 0 {
		return sent, 0
	}
	return 0, errno
}

func (s *tcpSocket) shutdown(how int) syscall.Errno {
	if s.listener != nil && how != syscall.SHUT_WR {
		s.stopListening()
		return 0
	}
	if s.conn == nil || !s.conn.Connected() {
		return syscall.ENOTCONN
	}
	if how != syscall.SHUT_WR {
		s.deaf = true
		s.events.changed(reading)
	}
	if how != syscall.SHUT_RD {
		s.conn.CloseWrite()
		s.events.changed(writing)
	}
	return 0
}

func (s *tcpSocket) stopListening() {
	s.listener.Close()
	s.listener, s.listening = nil, false
	s.events.changed(reading)
}

func (s *tcpSocket) close() {
	if s.listener != nil {
		s.stopListening()
	}
	s.kernel.unbind(&s.endpoint)
	if s.conn == nil {
		return
	}
	if s.options[soLinger] == 0 {
		s.conn.Abort()
		return
	}
	s.conn.Close()
	if s.options[soLinger] != noLinger {
		s.kernel.net.lingering = s
	}
}

func (s *tcpSocket) isListening() bool { return s.listener != nil }
