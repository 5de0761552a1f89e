//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"net/netip"
	"syscall"
	"time"
)

// The interfaces, by their index.
const (
	loopbackInterface = 1
	ethernetInterface = 2
)

// A sending is how the options and the control messages of a call want its datagrams sent.
type sending struct {
	class, hops int        // the type of service and the time to live, or their equivalents of IPv6
	segment     int        // the size of each datagram, 0 for just one
	whole       bool       // a datagram that needs fragments is refused
	from        netip.Addr // not valid for the usual address
}

func (s *udpSocket) sending(to netip.Addr, controls []control) (how sending, errno syscall.Errno) {
	level, class, hops, discover := solIP, ipTOS, ipTTL, ipMTUDiscover
	if to.Is6() {
		level, class, hops, discover = solIPv6, ipv6TClass, ipv6UnicastHops, ipv6MTUDiscover
	}
	how = sending{class: s.options[class], hops: s.options[hops], segment: s.options[udpSegment]}
	const omit = 5 // IP_PMTUDISC_OMIT
	mode := s.options[discover]
	how.whole = mode >= syscall.IP_PMTUDISC_DO && mode != omit || to.Is6() && s.on(ipv6DontFrag)
	for _, c := range controls {
		is := func(level, kind, size int) bool { return c.level == level && c.kind == kind && len(c.data) == size }
		device := 0
		switch {
		case is(solIPv6, syscall.IPV6_PKTINFO, syscall.SizeofInet6Pktinfo) && s.version6:
			how.from, device = netip.AddrFrom16([16]byte(c.data)).Unmap(), int32At(c.data[16:])
		case is(solUDP, optionRules[udpSegment].number, 2):
			how.segment = int(binary.NativeEndian.Uint16(c.data))
		case c.level != level && c.level != solUDP && !c.unknownToInternet(): // it is for another protocol
		case is(solIP, syscall.IP_PKTINFO, syscall.SizeofInet4Pktinfo):
			how.from, device = netip.AddrFrom4([4]byte(c.data[4:])), int32At(c.data)
		case is(solIP, syscall.IP_TOS, 1):
			how.class = int(c.data[0])
		case is(solIP, syscall.IP_TOS, 4):
			how.class, errno = between(0, 255)(int32At(c.data))
		case is(solIP, syscall.IP_TTL, 4):
			how.hops, errno = between(1, 255)(int32At(c.data))
		case is(solIPv6, syscall.IPV6_TCLASS, 4):
			how.class, errno = byteOr(0, s.options[class])(int32At(c.data))
		case is(solIPv6, syscall.IPV6_HOPLIMIT, 4):
			how.hops, errno = byteOr(0, s.options[hops])(int32At(c.data))
		default:
			errno = syscall.EINVAL
		}
		switch {
		case errno != 0:
			return how, errno
		case device < 0 || device > ethernetInterface:
			return how, syscall.ENODEV
		case device == loopbackInterface && !s.kernel.isLocal(to):
			return how, syscall.ENETUNREACH
		}
	}
	switch from := how.from; {
	case !from.IsValid() || from.IsUnspecified():
		how.from = netip.Addr{}
	case from.Is4() && to.Is4() && !s.kernel.isLocal(from):
		return how, syscall.ENETUNREACH
	case from.Is4() != to.Is4() || !s.kernel.isLocal(from) || from.IsLoopback() && !s.kernel.isLocal(to):
		return how, syscall.EINVAL
	}
	return how, 0
}

// controls returns the control messages that the socket's options ask for with a datagram.
func (s *udpSocket) controls(d arrival) (controls []control) {
	add := func(o option, level, kind int, data func() []byte) {
		if s.on(o) {
			controls = append(controls, control{level, kind, data()})
		}
	}
	to, device := d.To.Addr(), ethernetInterface
	if to.IsLoopback() {
		device = loopbackInterface
	}
	hops := func() []byte { return int32s(int(d.hops)) }
	add(soTimestamp, solSocket, syscall.SCM_TIMESTAMP, func() []byte { return bytesOf(inUnits(d.at, time.Microsecond)) })
	add(soTimestampNS, solSocket, syscall.SCM_TIMESTAMPNS, func() []byte { return bytesOf(inUnits(d.at, 1)) })
	add(ipv6RecvPktInfo, solIPv6, syscall.IPV6_PKTINFO, func() []byte {
		return bytesOf(syscall.Inet6Pktinfo{Addr: to.As16(), Ifindex: uint32(device)})
	})
	if to.Is6() {
		add(ipv6RecvHopLimit, solIPv6, syscall.IPV6_HOPLIMIT, hops)
		add(ipv6RecvTClass, solIPv6, syscall.IPV6_TCLASS, func() []byte { return int32s(int(d.class)) })
		return controls
	}
	add(ipPktInfo, solIP, syscall.IP_PKTINFO, func() []byte {
		own := to
		if isBroadcast(to) {
			own = d.From.Addr()
		}
		return bytesOf(syscall.Inet4Pktinfo{Ifindex: int32(device), Spec_dst: own.As4(), Addr: to.As4()})
	})
	add(ipRecvTTL, solIP, syscall.IP_TTL, hops)
	add(ipRecvTOS, solIP, syscall.IP_TOS, func() []byte { return []byte{d.class} })
	return controls
}
