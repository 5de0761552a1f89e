//go:build linux && (amd64 || arm64)

package linux

import (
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
	// name returns the socket's own address, peer that of the other end. If a connection has ended, peer fails but
	// still returns the address.
	name() address
	peer() (address, syscall.Errno)
	shutdown(how int) syscall.Errno
	isListening() bool
	// takeError returns the error that SO_ERROR tells, and forgets it.
	takeError() syscall.Errno
	send(m *message) (int, syscall.Errno)
	receive(m *message) (int, syscall.Errno)
	// optionSet is called when an option has been set. If it fails, the option is as before.
	optionSet(o option) syscall.Errno
	// buffer returns the size of the buffer soRcvBuf or soSndBuf.
	buffer(o option) int
	// queues returns how many bytes can be read, how many the peer has not taken, and for TCP how many are not sent.
	queues() []int
}

// A message is what one call sends or receives.
type message struct {
	data    []byte
	address *address // to or from; when it is sent, nil stands for the peer
	flags   int      // MSG_PEEK and others
	result  int      // MSG_TRUNC and MSG_CTRUNC, if data or control messages had no room
	blocks  bool     // the socket is not in non-blocking mode

	controls []control
	rights   []*descriptor // that were received; each counts as a copy
}

func (m *message) has(flag int) bool { return m.flags&flag != 0 }

// waits reports whether the call waits until it can be done.
func (m *message) waits() bool { return m.blocks && !m.has(syscall.MSG_DONTWAIT) }

// put stores what a datagram has room for and returns the result of the call.
func (m *message) put(data []byte) int {
	n := copy(m.data, data)
	if n < len(data) {
		m.result |= syscall.MSG_TRUNC
	}
	if m.has(syscall.MSG_TRUNC) {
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
	options        [optionCount]int
	err            syscall.Errno // that the next call reports
	inode          uint64        // see statSpecial
}

func (s *settings) base() *settings { return s }
func (s *settings) poller() *poller { return &s.events }

func (s *settings) stat(st *syscall.Stat_t) {
	s.kernel.statSpecial(st, syscall.S_IFSOCK|0o777, &s.inode)
}

func (s *settings) takeError() syscall.Errno {
	err := s.err
	s.err = 0
	return err
}

func (s *settings) read(d *descriptor, p []byte) (int, syscall.Errno) {
	m := message{data: p, blocks: d.blocks()}
	n, errno := d.object.(socket).receive(&m)
	s.kernel.releaseAll(m.rights)
	return n, errno
}

func (*settings) write(d *descriptor, p []byte) (int, syscall.Errno) {
	return d.object.(socket).send(&message{data: p, blocks: d.blocks()})
}

// enough returns how many bytes of a stream a call waits for.
func (s *settings) enough(m *message) int {
	if m.has(syscall.MSG_WAITALL) {
		return len(m.data)
	}
	return min(len(m.data), s.options[soRcvLowat])
}

// The answers of sockets for which a call makes no sense.

func (*settings) listen(int) syscall.Errno            { return syscall.EOPNOTSUPP }
func (*settings) isListening() bool                   { return false }
func (*settings) accept(bool) (socket, syscall.Errno) { return nil, syscall.EOPNOTSUPP }
func (*settings) optionSet(option) syscall.Errno      { return 0 }
func (*settings) queues() []int                       { return nil }

// socketFlags are the flags of socket and accept4.
const socketFlags = syscall.SOCK_NONBLOCK | syscall.SOCK_CLOEXEC

const (
	noteOfFamilies = "There are TCP and UDP over IPv4 and IPv6, Unix sockets, and the part of netlink that lists " +
		"interfaces. Raw sockets fail with `EPERM`."
	noteOfSending = "`MSG_OOB` and `MSG_FASTOPEN` fail with `EOPNOTSUPP`."
)

var _ = register(table{
	"socket":      partly((*Kernel).socket, noteOfFamilies),
	"socketpair":  full((*Kernel).socketpair),
	"bind":        full(onSocket((*Kernel).bind)),
	"listen":      full(onSocket((*Kernel).listen)),
	"accept":      full(onSocket((*Kernel).accept)),
	"accept4":     full(onSocket((*Kernel).accept)),
	"connect":     full(onSocket((*Kernel).connect)),
	"getsockname": full(onSocket((*Kernel).getsockname)),
	"getpeername": full(onSocket((*Kernel).getpeername)),
	"shutdown":    full(onSocket((*Kernel).shutdown)),
	"sendto":      partly(onSocket((*Kernel).sendto), noteOfSending),
	"recvfrom":    full(onSocket((*Kernel).recvfrom)),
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

// IsSocket reports whether a descriptor is that of a socket.
func (k *Kernel) IsSocket(number int) bool {
	d := k.descriptor(number)
	if d == nil {
		return false
	}
	_, ok := d.object.(socket)
	return ok
}

func (k *Kernel) socket(c *Call) (uintptr, syscall.Errno) {
	s, errno := k.newSocket(uint16(c.Int(0)), c.Int(1)&^socketFlags, c.Int(2))
	if errno != 0 {
		return 0, errno
	}
	return k.openWith(s, c.Int(1)), 0
}

// socketpair makes two Unix sockets that are connected.
func (k *Kernel) socketpair(c *Call) (uintptr, syscall.Errno) {
	var pair [2]socket
	for i := range pair {
		var errno syscall.Errno
		if pair[i], errno = k.newSocket(uint16(c.Int(0)), c.Int(1)&^socketFlags, c.Int(2)); errno != 0 {
			return 0, errno
		}
	}
	first, ok := pair[0].(*unixSocket)
	if !ok {
		return 0, syscall.EOPNOTSUPP
	}
	joinUnixSockets(first, pair[1].(*unixSocket), k.effectiveCredentials())
	*value[[2]int32](c, 3) = [2]int32{int32(k.openWith(pair[0], c.Int(1))), int32(k.openWith(pair[1], c.Int(1)))}
	return 0, 0
}

// accepted returns the settings of a connection that a listening socket accepts.
func (s *settings) accepted() settings {
	return settings{events: poller{host: s.kernel.host}, kernel: s.kernel, family: s.family, kind: s.kind,
		protocol: s.protocol, options: s.options}
}

func (k *Kernel) newSocket(family uint16, kind, protocol int) (socket, syscall.Errno) {
	base := settings{events: poller{host: k.host}, kernel: k, family: family, kind: kind, protocol: protocol,
		options: initialOptions}
	if kind&^0xf != 0 {
		return nil, syscall.EINVAL
	}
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
	flags := 0
	if c.Number == syscall.SYS_ACCEPT4 {
		flags = c.Int(3)
	}
	if flags&^socketFlags != 0 {
		return 0, syscall.EINVAL
	}
	accepted, errno := s.accept(d.blocks())
	if errno != 0 {
		return 0, errno
	}
	if c.Args[1] != 0 {
		if c.Args[2] == 0 {
			accepted.close()
			return 0, syscall.EFAULT
		}
		peer, _ := accepted.peer()
		c.putAddress(1, 2, peer.encode(s.base().family))
	}
	return k.openWith(accepted, flags), 0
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
	m := message{flags: c.Int(3), blocks: d.blocks()}
	if _, isTCP := s.(*tcpSocket); isTCP && c.Args[1] == 0 && m.has(syscall.MSG_TRUNC) { // it needs no buffer
		m.data = make([]byte, max(c.Int(2), 0))
	} else {
		m.data = c.Out(1, c.Int(2))
	}
	var from address
	if c.Args[4] != 0 {
		m.address = &from
	}
	n, errno := s.receive(&m)
	k.releaseAll(m.rights)
	if errno == 0 && m.address != nil {
		c.putAddress(4, 5, s.base().sender(from))
	}
	return uintptr(n), errno
}

// sender returns the struct sockaddr that says where a message came from, if that is known.
func (s *settings) sender(from address) []byte {
	if from == (address{}) && s.family != syscall.AF_NETLINK { // there, it is that of the kernel
		return nil
	}
	return from.encode(s.family)
}

// putAddress writes a struct sockaddr to an argument and its length to another one, which says at
// first how much room there is.
func (c *Call) putAddress(arg, lengthArg int, raw []byte) {
	length := value[uint32](c, lengthArg)
	c.store(c.pointer(arg), raw[:min(len(raw), int(*length))])
	*length = uint32(len(raw))
}

// retry repeats a call that would block until it has an answer, or until the socket's timeout has passed.
func (s *settings) retry(blocks bool, on side, try func() (int, syscall.Errno)) (n int, errno syscall.Errno) {
	if !blocks {
		return try()
	}
	timeout := s.timeout(on)
	interrupted := s.kernel.await(timeout, func() bool {
		n, errno = try()
		return errno != syscall.EAGAIN
	}, &s.events)
	switch {
	case interrupted && timeout == forever:
		return n, restartable
	case interrupted: // Linux restarts no call that has a timeout
		return n, syscall.EINTR
	}
	return n, errno
}
