//go:build linux && (amd64 || arm64)

package linux

import (
	"errors"
	"io"
	"net/netip"
	"syscall"
	"time"

	"seedbed.example/network/tcp"
)

// A tcpSocket is a stream socket of AF_INET or AF_INET6.
type tcpSocket struct {
	settings
	endpoint
	conn       *tcp.Conn
	listener   *tcp.Listener
	connecting bool // no call of connect has told yet how the attempt ended
	deaf       bool // after shutdown(SHUT_RD)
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
		return s.deaf || s.conn.Readable()
	}
	return s.conn.Writable()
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
	if !s.local.IsValid() {
		if errno := s.bind(address{ip: netip.AddrPortFrom(s.unspecified(), 0)}); errno != 0 {
			return errno
		}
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
	s.listener.Changed = func() { s.events.changed(reading) }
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
	accepted.attach(c)
	return accepted, 0
}

func (s *tcpSocket) connect(a address, blocks bool) syscall.Errno {
	switch {
	case !a.ip.IsValid(): // AF_UNSPEC ends the connection
		if s.conn != nil {
			s.conn.Abort()
			s.conn = nil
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
	_, errno := s.retry(blocks, writing, func() (int, syscall.Errno) {
		if s.conn.Connecting() {
			return 0, syscall.EAGAIN
		}
		return 0, 0
	})
	s.connecting = false
	if !s.conn.Connected() {
		if errno = s.takeError(); errno == 0 {
			errno = syscall.ECONNABORTED
		}
		s.conn = nil
	}
	return errno
}

// dial begins to connect.
func (s *tcpSocket) dial(to netip.AddrPort) syscall.Errno {
	to = s.destination(to)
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

func (s *tcpSocket) name() address {
	if !s.local.IsValid() {
		return address{ip: netip.AddrPortFrom(s.unspecified(), 0)}
	}
	return address{ip: s.local}
}

func (s *tcpSocket) peer() (address, syscall.Errno) {
	if s.conn == nil || !s.conn.Connected() {
		return address{}, syscall.ENOTCONN
	}
	return address{ip: s.conn.Remote()}, 0
}

func (s *tcpSocket) takeError() syscall.Errno {
	if s.conn == nil {
		return 0
	}
	return tcpErrno(s.conn.Err())
}

func (s *tcpSocket) read(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.receive(&message{data: p, blocks: d.blocks()})
}

func (s *tcpSocket) write(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.send(&message{data: p, blocks: d.blocks()})
}

func (s *tcpSocket) receive(m *message) (int, syscall.Errno) {
	if s.conn == nil {
		return 0, syscall.ENOTCONN
	}
	return s.retry(m.waits(), reading, func() (int, syscall.Errno) {
		read := s.conn.Read
		if m.flags&syscall.MSG_PEEK != 0 {
			read = s.conn.Peek
		}
		n, err := read(m.data)
		switch {
		case err == io.EOF:
			return 0, 0
		case err != nil:
			return 0, tcpErrno(err)
		case n == 0 && len(m.data) > 0 && !s.deaf:
			return 0, syscall.EAGAIN
		}
		return n, 0
	})
}

func (s *tcpSocket) send(m *message) (int, syscall.Errno) {
	if s.conn == nil {
		return 0, syscall.EPIPE
	}
	sent := 0
	blocks := m.waits()
	_, errno := s.retry(blocks, writing, func() (int, syscall.Errno) {
		n, err := s.conn.Write(m.data[sent:])
		sent += n
		if err == nil && sent < len(m.data) && (blocks || sent == 0) {
			return 0, syscall.EAGAIN
		}
		return 0, tcpErrno(err)
	})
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
	if s.option(syscall.SOL_SOCKET, syscall.SO_LINGER) == 0 {
		s.conn.Abort()
	} else {
		s.conn.Close()
	}
}

func (s *tcpSocket) optionSet(level, name, value int) syscall.Errno {
	switch level {
	case syscall.SOL_SOCKET:
		if name == syscall.SO_KEEPALIVE {
			s.setOption(level, name, value)
			s.tune()
		}
	case syscall.IPPROTO_TCP:
		return s.setTCPOption(name, value)
	}
	return s.endpoint.optionSet(level, name, value)
}

const tcpUserTimeout = 18 // TCP_USER_TIMEOUT

func (s *tcpSocket) setTCPOption(name, value int) syscall.Errno {
	switch name {
	case syscall.TCP_KEEPIDLE, syscall.TCP_KEEPINTVL, syscall.TCP_KEEPCNT:
		if value < 1 {
			return syscall.EINVAL
		}
	case tcpUserTimeout:
		if value < 0 {
			return syscall.EINVAL
		}
	}
	s.setOption(syscall.IPPROTO_TCP, name, value)
	s.tune()
	return 0
}

// tune tells the connection what the options say about silent peers.
func (s *tcpSocket) tune() {
	if s.conn == nil {
		return
	}
	idle, interval, count := 0, 0, 0
	if s.option(syscall.SOL_SOCKET, syscall.SO_KEEPALIVE) != 0 {
		idle = s.option(syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE)
		interval = s.option(syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL)
		count = s.option(syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT)
	}
	s.conn.KeepAlive(time.Duration(idle)*time.Second, time.Duration(interval)*time.Second, count)
	s.conn.SetUserTimeout(time.Duration(s.option(syscall.IPPROTO_TCP, tcpUserTimeout)) * time.Millisecond)
}

func (s *tcpSocket) isListening() bool { return s.listener != nil }
