//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

// A socket is a socket of any family.
type socket interface {
	waitable
	base() *settings
	// bind gives the socket its address.
	bind(a address) syscall.Errno
	listen(backlog int) syscall.Errno
	accept(blocks bool) (socket, syscall.Errno)
	connect(a address, blocks bool) syscall.Errno
	// name returns the socket's own address, peer that of the other end.
	name() address
	peer() (address, syscall.Errno)
	shutdown(how int) syscall.Errno
	isListening() bool
	// takeError returns the error that SO_ERROR tells, and forgets it.
	takeError() syscall.Errno
	send(m *message) (int, syscall.Errno)
	receive(m *message) (int, syscall.Errno)
}

// A message is what one call sends or receives.
type message struct {
	data    []byte
	address *address // to or from; when it is sent, nil stands for the peer
	flags   int      // MSG_PEEK and others; MSG_TRUNC is set if a datagram had more data
	blocks  bool     // the socket is not in non-blocking mode
}

// waits reports whether the call waits until it can be done.
func (m *message) waits() bool { return m.blocks && m.flags&syscall.MSG_DONTWAIT == 0 }

// put stores what a datagram has room for and returns the result of the call.
func (m *message) put(data []byte) int {
	n := copy(m.data, data)
	real := m.flags&syscall.MSG_TRUNC != 0
	m.flags &^= syscall.MSG_TRUNC
	if n < len(data) {
		m.flags |= syscall.MSG_TRUNC
	}
	if real {
		return len(data)
	}
	return n
}

// settings are what all sockets have in common.
type settings struct {
	events         poller
	kernel         *Kernel
	family         uint16
	kind, protocol int // SOCK_STREAM and IPPROTO_TCP, for example
	options        []option
}

func (s *settings) base() *settings { return s }
func (s *settings) poller() *poller { return &s.events }

// stat describes the socket. Linux has only its type to tell.
func (s *settings) stat(st *syscall.Stat_t) { st.Mode = syscall.S_IFSOCK | 0o777 }

// The answers of sockets for which a call makes no sense.

func (*settings) listen(int) syscall.Errno            { return syscall.EOPNOTSUPP }
func (*settings) isListening() bool                   { return false }
func (*settings) accept(bool) (socket, syscall.Errno) { return nil, syscall.EOPNOTSUPP }

// socketFlags are the flags of socket and accept4 that fcntl shows.
const socketFlags = syscall.SOCK_NONBLOCK

var _ = register(table{
	"socket":      full((*Kernel).socket),
	"socketpair":  full((*Kernel).socketpair),
	"bind":        full(onSocket((*Kernel).bind)),
	"listen":      full(onSocket((*Kernel).listen)),
	"accept":      full(onSocket((*Kernel).accept)),
	"accept4":     full(onSocket((*Kernel).accept)),
	"connect":     full(onSocket((*Kernel).connect)),
	"getsockname": full(onSocket((*Kernel).getsockname)),
	"getpeername": full(onSocket((*Kernel).getpeername)),
	"shutdown":    full(onSocket((*Kernel).shutdown)),
	"sendto":      full(onSocket((*Kernel).sendto)),
	"recvfrom":    full(onSocket((*Kernel).recvfrom)),
	"setsockopt":  full(onSocket((*Kernel).setsockopt)),
	"getsockopt":  full(onSocket((*Kernel).getsockopt)),
})

// blocks reports whether calls on d wait until they can be done.
func (d *descriptor) blocks() bool { return d.flags&syscall.O_NONBLOCK == 0 }

// onSocket returns a handler for a call whose first argument must be a socket.
func onSocket(f func(*Kernel, *Call, *descriptor, socket) (uintptr, syscall.Errno)) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		d := k.descriptor(c.Int(0))
		if d == nil {
			return 0, syscall.EBADF
		}
		s, ok := d.object.(socket)
		if !ok {
			return 0, syscall.ENOTSOCK
		}
		return f(k, c, d, s)
	}
}

// openSocket returns a descriptor for a socket.
func (k *Kernel) openSocket(s socket, flags int) uintptr {
	return k.open(&descriptor{object: s, flags: syscall.O_RDWR | flags&socketFlags})
}

func (k *Kernel) socket(c *Call) (uintptr, syscall.Errno) {
	family, kind, protocol := c.Int(0), c.Int(1)&0xf, c.Int(2)
	s, errno := k.newSocket(uint16(family), kind, protocol)
	if errno != 0 {
		return 0, errno
	}
	return k.openSocket(s, c.Int(1)), 0
}

// socketpair makes two Unix sockets that are connected.
func (k *Kernel) socketpair(c *Call) (uintptr, syscall.Errno) {
	var pair [2]socket
	for i := range pair {
		var errno syscall.Errno
		if pair[i], errno = k.newSocket(uint16(c.Int(0)), c.Int(1)&0xf, c.Int(2)); errno != 0 {
			return 0, errno
		}
	}
	first, ok := pair[0].(*unixSocket)
	if !ok {
		return 0, syscall.EOPNOTSUPP
	}
	joinUnixSockets(first, pair[1].(*unixSocket))
	*value[[2]int32](c, 3) = [2]int32{int32(k.openSocket(pair[0], c.Int(1))), int32(k.openSocket(pair[1], c.Int(1)))}
	return 0, 0
}

// accepted returns the settings of a connection that a listening socket accepts.
func (s *settings) accepted() settings {
	return settings{events: poller{host: s.kernel.host}, kernel: s.kernel, family: s.family, kind: s.kind,
		protocol: s.protocol, options: slices.Clone(s.options)}
}

func (k *Kernel) newSocket(family uint16, kind, protocol int) (socket, syscall.Errno) {
	base := settings{events: poller{host: k.host}, kernel: k, family: family, kind: kind, protocol: protocol}
	switch family {
	case syscall.AF_INET, syscall.AF_INET6:
		switch {
		case kind == syscall.SOCK_STREAM && (protocol == 0 || protocol == syscall.IPPROTO_TCP):
			base.protocol = syscall.IPPROTO_TCP
			return newTCPSocket(base), 0
		case kind == syscall.SOCK_DGRAM && (protocol == 0 || protocol == syscall.IPPROTO_UDP):
			base.protocol = syscall.IPPROTO_UDP
			return newUDPSocket(base), 0
		case kind == syscall.SOCK_RAW:
			return nil, syscall.EPERM
		case kind == syscall.SOCK_SEQPACKET:
			return nil, syscall.ESOCKTNOSUPPORT
		}
		return nil, syscall.EPROTONOSUPPORT
	case syscall.AF_UNIX:
		if kind != syscall.SOCK_STREAM && kind != syscall.SOCK_DGRAM && kind != syscall.SOCK_SEQPACKET {
			return nil, syscall.ESOCKTNOSUPPORT
		}
		return &unixSocket{settings: base}, 0
	case syscall.AF_NETLINK:
		if protocol != syscall.NETLINK_ROUTE {
			return nil, syscall.EPROTONOSUPPORT
		}
		return &netlinkSocket{settings: base}, 0
	}
	return nil, syscall.EAFNOSUPPORT
}

func (k *Kernel) bind(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	a, errno := decodeAddress(s.base().family, c.In(1, c.Int(2)))
	if errno != 0 {
		return 0, errno
	}
	return 0, s.bind(a)
}

func (k *Kernel) listen(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	return 0, s.listen(c.Int(1))
}

func (k *Kernel) accept(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	accepted, errno := s.accept(d.blocks())
	if errno != 0 {
		return 0, errno
	}
	peer, _ := accepted.peer()
	c.putAddress(1, 2, peer.encode(s.base().family))
	flags := 0
	if c.Number == syscall.SYS_ACCEPT4 {
		flags = c.Int(3)
	}
	return k.openSocket(accepted, flags), 0
}

func (k *Kernel) connect(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	raw := c.In(1, c.Int(2))
	if len(raw) >= 2 && raw[0] == syscall.AF_UNSPEC && raw[1] == 0 {
		return 0, s.connect(address{}, d.blocks())
	}
	a, errno := decodeAddress(s.base().family, raw)
	if errno != 0 {
		return 0, errno
	}
	return 0, s.connect(a, d.blocks())
}

func (k *Kernel) getsockname(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	c.putAddress(1, 2, s.name().encode(s.base().family))
	return 0, 0
}

func (k *Kernel) getpeername(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	a, errno := s.peer()
	if errno == 0 {
		c.putAddress(1, 2, a.encode(s.base().family))
	}
	return 0, errno
}

func (k *Kernel) shutdown(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	how := c.Int(1)
	if how < syscall.SHUT_RD || how > syscall.SHUT_RDWR {
		return 0, syscall.EINVAL
	}
	return 0, s.shutdown(how)
}

func (k *Kernel) sendto(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	m := message{data: c.In(1, c.Int(2)), flags: c.Int(3), blocks: d.blocks()}
	if c.Args[4] != 0 {
		a, errno := decodeAddress(s.base().family, c.In(4, c.Int(5)))
		if errno != 0 {
			return 0, errno
		}
		m.address = &a
	}
	n, errno := s.send(&m)
	return uintptr(n), errno
}

func (k *Kernel) recvfrom(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	m := message{data: c.Out(1, c.Int(2)), flags: c.Int(3), blocks: d.blocks()}
	var from address
	if c.Args[4] != 0 {
		m.address = &from
	}
	n, errno := s.receive(&m)
	if errno == 0 && m.address != nil {
		c.putAddress(4, 5, s.base().sender(from))
	}
	return uintptr(n), errno
}

// sender returns the struct sockaddr that says where a message came from, if that is known.
func (s *settings) sender(from address) []byte {
	if from == (address{}) {
		return nil
	}
	return from.encode(s.family)
}

// putAddress writes a struct sockaddr to an argument and its length to another one, which says at
// first how much room there is.
func (c *Call) putAddress(arg, lengthArg int, raw []byte) {
	if c.Args[arg] == 0 {
		return
	}
	length := value[uint32](c, lengthArg)
	copy(c.Out(arg, int(*length)), raw)
	*length = uint32(len(raw))
}

// retry repeats a call that would block until it has an answer.
func (s *settings) retry(blocks bool, on side, try func() (int, syscall.Errno)) (int, syscall.Errno) {
	n, errno := try()
	if errno != syscall.EAGAIN || !blocks {
		return n, errno
	}
	s.kernel.deliver()
	return s.events.retry(true, on, try)
}
