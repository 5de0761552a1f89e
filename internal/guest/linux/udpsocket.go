//go:build linux && (amd64 || arm64)

package linux

import (
	"net/netip"
	"slices"
	"syscall"
)

// maxDatagram is how much data a datagram can have.
const maxDatagram = 65507

// receiveBuffer is how many bytes of datagrams a socket keeps for the program. Further ones are lost.
const receiveBuffer = 212992

// A udpSocket is a datagram socket of AF_INET or AF_INET6.
type udpSocket struct {
	settings
	endpoint
	remote netip.AddrPort // after connect
	queue  []*Datagram
	size   int // of the queue, as Linux counts it
	err    syscall.Errno
	shut   [2]bool // by shutdown
}

func newUDPSocket(s settings) *udpSocket {
	u := &udpSocket{settings: s, endpoint: endpoint{transport: s.protocol, version6: s.family == syscall.AF_INET6}}
	u.udp = u
	return u
}

func (s *udpSocket) ready(on side) bool {
	return on == writing || len(s.queue) > 0 || s.err != 0 || s.shut[reading]
}

func (s *udpSocket) bind(a address) syscall.Errno { return s.kernel.bindEndpoint(&s.endpoint, a.ip) }

// autobind gives the socket a port if it has none.
func (s *udpSocket) autobind() syscall.Errno {
	if s.local.IsValid() {
		return 0
	}
	return s.bind(address{ip: netip.AddrPortFrom(s.unspecified(), 0)})
}

func (s *udpSocket) connect(a address, _ bool) syscall.Errno {
	if !a.ip.IsValid() { // AF_UNSPEC ends the association
		s.remote = netip.AddrPort{}
		return 0
	}
	to := s.destination(a.ip)
	from, errno := s.source(s.kernel, to.Addr())
	if errno != 0 {
		return errno
	}
	if errno := s.autobind(); errno != 0 {
		return errno
	}
	s.local, s.remote = netip.AddrPortFrom(from, s.local.Port()), to
	return 0
}

func (s *udpSocket) name() address {
	if !s.local.IsValid() {
		return address{ip: netip.AddrPortFrom(s.unspecified(), 0)}
	}
	return address{ip: s.local}
}

func (s *udpSocket) peer() (address, syscall.Errno) {
	if !s.remote.IsValid() {
		return address{}, syscall.ENOTCONN
	}
	return address{ip: s.remote}, 0
}

func (s *udpSocket) takeError() syscall.Errno {
	err := s.err
	s.err = 0
	return err
}

func (s *udpSocket) read(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.receive(&message{data: p, blocks: d.blocks()})
}

func (s *udpSocket) write(d *descriptor, p []byte) (int, syscall.Errno) {
	return s.send(&message{data: p, blocks: d.blocks()})
}

func (s *udpSocket) send(m *message) (int, syscall.Errno) {
	to := s.remote
	if m.address != nil {
		to = s.destination(m.address.ip)
	}
	switch {
	case len(m.data) > maxDatagram:
		return 0, syscall.EMSGSIZE
	case !to.IsValid():
		return 0, syscall.EDESTADDRREQ
	case to.Port() == 0:
		return 0, syscall.EINVAL
	case s.shut[writing]:
		return 0, syscall.EPIPE
	}
	if err := s.takeError(); err != 0 {
		return 0, err
	}
	from, errno := s.source(s.kernel, to.Addr())
	if errno == 0 {
		errno = s.autobind()
	}
	if errno != 0 {
		return 0, errno
	}
	s.kernel.send(to.Addr(), &Datagram{From: netip.AddrPortFrom(from, s.local.Port()), To: to, Data: slices.Clone(m.data)})
	return len(m.data), 0
}

func (s *udpSocket) receive(m *message) (int, syscall.Errno) {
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
		return m.put(d.Data), 0
	})
}

func (s *udpSocket) shutdown(how int) syscall.Errno {
	if !s.remote.IsValid() {
		return syscall.ENOTCONN
	}
	s.shut[reading] = s.shut[reading] || how != syscall.SHUT_WR
	s.shut[writing] = s.shut[writing] || how != syscall.SHUT_RD
	s.events.changed(reading)
	s.events.changed(writing)
	return 0
}

func (s *udpSocket) close() { s.kernel.unbind(&s.endpoint) }

func (s *udpSocket) optionSet(level, name, value int) syscall.Errno {
	return s.endpoint.optionSet(level, name, value)
}

// charge returns how much of a receive buffer Linux takes for a datagram.
func (d *Datagram) charge() int { return len(d.Data) + 768 }

// receiveDatagram gives a datagram to the socket that it is for.
func (k *Kernel) receiveDatagram(d *Datagram) {
	s := k.udpSocket(d)
	switch {
	case d.Refused:
		if s != nil && s.remote.IsValid() {
			s.err = syscall.ECONNREFUSED
			s.events.changed(reading)
			s.events.changed(writing)
		}
	case s == nil:
		k.send(d.From.Addr(), &Datagram{From: d.To, To: d.From, Refused: true})
	case s.size+d.charge() <= receiveBuffer:
		s.queue = append(s.queue, d)
		s.size += d.charge()
		s.events.changed(reading)
	}
}

// udpSocket returns the socket for a datagram: rather one that is connected to the sender than one
// that is not, and rather one with this very address than one with all.
func (k *Kernel) udpSocket(d *Datagram) *udpSocket {
	var best *udpSocket
	most := 0
	for _, e := range k.net.bound {
		if e.udp == nil || e.local.Port() != d.To.Port() || e.local.Addr() != d.To.Addr() && !e.covers(d.To.Addr()) {
			continue
		}
		score := 1
		if e.local.Addr() == d.To.Addr() {
			score++
		}
		if e.udp.remote.IsValid() {
			if e.udp.remote != d.From {
				continue
			}
			score += 2
		}
		if score > most {
			best, most = e.udp, score
		}
	}
	return best
}
