//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// A udpSocket is a datagram socket of AF_INET or AF_INET6.
type udpSocket struct {
	settings
	endpoint
	remote netip.AddrPort // after connect
	queue  []arrival
	size   int      // of the queue, as Linux counts it
	begun  *message // what calls with MSG_MORE have given for the next datagram
	shut   [2]bool  // by shutdown
}

// An arrival is a datagram that waits for the program.
type arrival struct {
	*Datagram
	at time.Duration // since 1970
}

func newUDPSocket(s settings) *udpSocket {
	u := &udpSocket{settings: s, endpoint: endpoint{transport: s.protocol, version6: s.family == syscall.AF_INET6}}
	u.udp = u
	return u
}

func (s *udpSocket) ready(on side) bool {
	return on == writing || len(s.queue) > 0 || s.err != 0 || s.shut[reading]
}

func (s *udpSocket) conditions() conditions {
	return canWrite | syscall.EPOLLWRBAND | canRead.when(len(s.queue) > 0) | hasError.when(s.err != 0) |
		shutDown(s.shut[reading], s.shut[writing])
}

func (s *udpSocket) queues() []int {
	if len(s.queue) == 0 {
		return []int{0, 0}
	}
	return []int{len(s.queue[0].Data), 0}
}

func (s *udpSocket) bind(a address) syscall.Errno { return s.kernel.bindEndpoint(&s.endpoint, a.ip) }

func (s *udpSocket) connect(a address, _ bool) syscall.Errno {
	if !a.ip.IsValid() { // AF_UNSPEC ends the association
		s.remote = netip.AddrPort{}
		return 0
	}
	to := s.destination(s.kernel.reach(a.ip))
	from, errno := s.source(s.kernel, to.Addr())
	if errno != 0 {
		return errno
	}
	if isBroadcast(to.Addr()) && !s.on(soBroadcast) {
		return syscall.EACCES
	}
	if errno := s.autobind(s.kernel); errno != 0 {
		return errno
	}
	s.local, s.remote = netip.AddrPortFrom(from, s.local.Port()), to
	return 0
}

func (s *udpSocket) peer() (address, syscall.Errno) {
	if !s.remote.IsValid() {
		return address{}, syscall.ENOTCONN
	}
	return address{ip: s.remote}, 0
}

func (s *udpSocket) send(m *message) (int, syscall.Errno) {
	n, more := len(m.data), m.has(syscall.MSG_MORE)
	if m.has(syscall.MSG_OOB) {
		return 0, syscall.EOPNOTSUPP
	}
	if s.begun != nil { // the first part says where the datagram goes
		s.begun.data = append(s.begun.data, m.data...)
		m, s.begun = s.begun, nil
	}
	d, segment, errno := s.prepare(m)
	if errno != 0 {
		return 0, errno
	}
	if more {
		s.begun = &message{data: d.Data, address: &address{ip: d.To}}
		for _, c := range m.controls {
			s.begun.controls = append(s.begun.controls, control{c.level, c.kind, slices.Clone(c.data)})
		}
		return n, 0
	}
	for segment > 0 && len(d.Data) > segment {
		first := *d
		first.Data, d.Data = d.Data[:segment], d.Data[segment:]
		s.kernel.send(d.To.Addr(), &first)
	}
	s.kernel.send(d.To.Addr(), d)
	return n, 0
}

// prepare returns the datagram for a message, and the size of the segments into which it is to be cut, or 0.
func (s *udpSocket) prepare(m *message) (d *Datagram, segment int, errno syscall.Errno) {
	const mostSegments = 128
	to := s.remote
	if m.address != nil {
		to = s.destination(s.kernel.reach(m.address.ip))
	}
	headers, largest := 28, 65507
	if to.Addr().Is6() {
		headers, largest = 48, 65527
	}
	switch {
	case !to.IsValid():
		return nil, 0, syscall.EDESTADDRREQ
	case len(m.data) > largest:
		return nil, 0, syscall.EMSGSIZE
	case to.Port() == 0:
		return nil, 0, syscall.EINVAL
	case s.shut[writing]:
		return nil, 0, syscall.EPIPE
	case isBroadcast(to.Addr()) && !s.on(soBroadcast):
		return nil, 0, syscall.EACCES
	case s.err != 0:
		return nil, 0, s.takeError()
	}
	from, errno := s.source(s.kernel, to.Addr())
	if errno != 0 {
		return nil, 0, errno
	}
	how, errno := s.sending(to.Addr(), m.controls)
	if errno == 0 {
		errno = s.autobind(s.kernel)
	}
	size := len(m.data)
	if how.segment > 0 {
		size, how.whole = min(size, how.segment), true
	}
	switch {
	case errno != 0:
		return nil, 0, errno
	case how.whole && headers+size > s.kernel.mtu(to.Addr()):
		return nil, 0, syscall.EMSGSIZE
	case len(m.data) > size*mostSegments:
		return nil, 0, syscall.EINVAL
	}
	return &Datagram{From: netip.AddrPortFrom(cmp.Or(how.from, from), s.local.Port()), To: to,
		Data: slices.Clone(m.data), class: uint8(how.class), hops: uint8(how.hops)}, how.segment, 0
}

func (s *udpSocket) receive(m *message) (int, syscall.Errno) {
	if m.has(syscall.MSG_ERRQUEUE) {
		return 0, syscall.EAGAIN
	}
	return s.retry(m.waits(), reading, func() (int, syscall.Errno) {
		if err := s.takeError(); err != 0 {
			return 0, err
		}
		if len(s.queue) == 0 {
			if s.shut[reading] && m.waits() {
				return 0, 0
			}
			return 0, syscall.EAGAIN
		}
		d := s.queue[0]
		if m.flags&syscall.MSG_PEEK == 0 {
			s.queue = slices.Delete(s.queue, 0, 1)
			s.size -= d.charge()
		}
		if m.address != nil {
			m.address.ip = d.From
		}
		m.controls = s.controls(d)
		return m.put(d.Data), 0
	})
}

func (s *udpSocket) shutdown(how int) syscall.Errno {
	s.shut[reading] = s.shut[reading] || how != syscall.SHUT_WR
	s.shut[writing] = s.shut[writing] || how != syscall.SHUT_RD
	s.events.changed(reading)
	s.events.changed(writing)
	if !s.remote.IsValid() {
		return syscall.ENOTCONN // Linux has shut it down all the same
	}
	return 0
}

func (s *udpSocket) close() { s.kernel.unbind(&s.endpoint) }

func (s *udpSocket) optionSet(o option) syscall.Errno { return s.follow(&s.settings, o) }

// charge returns how much of a receive buffer Linux takes for a datagram.
func (d *Datagram) charge() int { return len(d.Data) + 768 }

// receiveDatagram gives a datagram to the socket that it is for.
func (k *Kernel) receiveDatagram(d *Datagram) {
	if isBroadcast(d.To.Addr()) {
		for _, e := range k.net.bound {
			if e.suits(d) > 0 {
				e.udp.enqueue(d)
			}
		}
		return
	}
	s := k.udpSocket(d)
	switch {
	case d.Refused:
		if s != nil && s.remote.IsValid() {
			s.err = syscall.ECONNREFUSED
			s.events.changed(reading)
			s.events.changed(writing)
		}
	case s == nil:
		answer := &Datagram{From: d.To, To: d.From, hops: defaultTTL}
		if d.To.Port() == resolverPort && d.To.Addr().IsLoopback() {
			var silent bool
			if answer.Data, silent = k.resolve(d.Data); silent {
				return
			}
		}
		answer.Refused = answer.Data == nil
		k.send(d.From.Addr(), answer)
	default:
		s.enqueue(d)
	}
}

// enqueue keeps a datagram for the program, unless the receive buffer is full.
func (s *udpSocket) enqueue(d *Datagram) {
	if len(s.queue) == 0 || s.size+d.charge() <= s.buffer(soRcvBuf) {
		s.queue = append(s.queue, arrival{d, time.Duration(s.kernel.now().UnixNano())})
		s.size += d.charge()
		s.events.changed(reading)
	}
}

// suits says how well an endpoint suits a datagram, 0 for not at all. One that is connected to the sender is better
// than one that is not, and one with this very address is better than one with all.
func (e *endpoint) suits(d *Datagram) int {
	exact := e.local.Addr() == d.To.Addr()
	if e.udp == nil || e.local.Port() != d.To.Port() || !exact && !e.covers(d.To.Addr()) ||
		e.udp.remote.IsValid() && e.udp.remote != d.From {
		return 0
	}
	return 1 + oneIf(exact) + 2*oneIf(e.udp.remote.IsValid())
}

// udpSocket returns the socket that suits a datagram best. Those with SO_REUSEPORT share the senders.
func (k *Kernel) udpSocket(d *Datagram) *udpSocket {
	best, most := make([]*udpSocket, 0, 8), 1
	for _, e := range k.net.bound {
		score := e.suits(d)
		if score > most {
			best, most = best[:0], score
		}
		if score == most {
			best = append(best, e.udp)
		}
	}
	switch {
	case len(best) == 0:
		return nil
	case !best[0].reusePort:
		return best[len(best)-1] // with SO_REUSEADDR, the newest gets all
	}
	return best[uint32(d.From.Port())*0x9e3779b1>>16%uint32(len(best))]
}
