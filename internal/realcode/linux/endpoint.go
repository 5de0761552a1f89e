//go:build linux && (amd64 || arm64)

package linux

import (
	"net/netip"
	"slices"
	"syscall"

	"seedbed.example/internal/realcode/tcp"
)

// The ports that the kernel chooses from, as in ip_local_port_range.
const (
	firstPort = 32768
	ports     = 61000 - firstPort
)

// An endpoint is an Internet socket that may have a port.
type endpoint struct {
	transport int // IPPROTO_TCP or IPPROTO_UDP
	version6  bool
	only6     bool // IPV6_V6ONLY
	local     netip.AddrPort
	reuse     bool // SO_REUSEADDR
	reusePort bool // SO_REUSEPORT
	anywhere  bool // IP_FREEBIND
	listening bool
	udp       *udpSocket // nil for TCP
}

func (e *endpoint) name() address {
	switch {
	case e.local.IsValid():
		return address{ip: e.local}
	case e.version6:
		return address{ip: netip.AddrPortFrom(netip.IPv6Unspecified(), 0)}
	}
	return address{ip: netip.AddrPortFrom(netip.IPv4Unspecified(), 0)}
}

// autobind gives the endpoint a port if it has none.
func (e *endpoint) autobind(k *Kernel) syscall.Errno {
	if e.local.IsValid() {
		return 0
	}
	return k.bindEndpoint(e, e.name().ip)
}

// destination returns the address that packets for to go to. Linux takes an unspecified one for the
// machine itself.
func (e *endpoint) destination(to netip.AddrPort) netip.AddrPort {
	switch {
	case !to.Addr().IsUnspecified():
		return to
	case to.Addr().Is4():
		return netip.AddrPortFrom(loopback4, to.Port())
	}
	return netip.AddrPortFrom(loopback6, to.Port())
}

// source returns the address from which packets for to come.
func (e *endpoint) source(k *Kernel, to netip.Addr) (netip.Addr, syscall.Errno) {
	from, errno := k.route(to)
	if errno != 0 || e.only6 && to.Is4() {
		return from, syscall.ENETUNREACH
	}
	if !e.local.IsValid() || e.local.Addr().IsUnspecified() {
		return from, 0
	}
	if isBroadcast(e.local.Addr()) {
		return from, 0
	}
	if !k.isLocal(e.local.Addr()) {
		return from, syscall.ENETUNREACH
	}
	if e.local.Addr().IsLoopback() && !from.IsLoopback() && !k.isLocal(to) || e.local.Addr().Is4() != to.Is4() {
		return from, syscall.EINVAL
	}
	return e.local.Addr(), 0
}

// follow takes over an option that has been set. It fails if that is too late.
func (e *endpoint) follow(s *settings, o option) syscall.Errno {
	if o == ipv6V6Only && e.local.IsValid() {
		return syscall.EINVAL
	}
	e.reuse, e.reusePort, e.only6, e.anywhere = s.on(soReuseAddr), s.on(soReusePort), s.on(ipv6V6Only), s.on(ipFreeBind)
	return 0
}

// overlaps reports whether a packet could be for both endpoints.
func (e *endpoint) overlaps(other *endpoint) bool {
	if e.transport != other.transport || e.local.Port() != other.local.Port() {
		return false
	}
	a, b := e.local.Addr(), other.local.Addr()
	return a == b || e.covers(b) || other.covers(a)
}

// covers reports whether e is bound to all addresses and a is one of them.
func (e *endpoint) covers(a netip.Addr) bool {
	own := e.local.Addr()
	return own.IsUnspecified() && (own.Is4() == a.Is4() || own.Is6() && !e.only6)
}

// conflicts reports whether two endpoints cannot have their addresses at the same time. See
// inet_csk_bind_conflict in Linux.
func (e *endpoint) conflicts(other *endpoint) bool {
	shared := e.reuse && other.reuse && !other.listening || e.reusePort && other.reusePort
	return e != other && e.overlaps(other) && !shared
}

// bind gives an endpoint its local address, with a free port if it has none.
func (k *Kernel) bindEndpoint(e *endpoint, a netip.AddrPort) syscall.Errno {
	if e.local.IsValid() && e.local.Port() != 0 {
		return syscall.EINVAL
	}
	a = k.reach(a)
	if ip := a.Addr(); !ip.IsUnspecified() && !k.isLocal(ip) && !isBroadcast(ip) && !e.anywhere {
		return syscall.EADDRNOTAVAIL
	}
	if e.only6 && a.Addr().Is4() {
		return syscall.EINVAL
	}
	wanted := *e
	wanted.local = a
	if a.Port() == 0 {
		wanted.reuse, wanted.reusePort = false, false
		wanted.local = netip.AddrPortFrom(a.Addr(), k.nextPort())
		for range ports {
			if k.free(&wanted) && !k.connected(&wanted) {
				break
			}
			wanted.local = netip.AddrPortFrom(a.Addr(), k.nextPort())
		}
		if chooser, ok := k.host.(PortChooser); ok {
			wanted.local = netip.AddrPortFrom(a.Addr(), k.choosePort(chooser, wanted))
		}
	}
	if !k.free(&wanted) || k.connected(&wanted) {
		return syscall.EADDRINUSE
	}
	e.local = wanted.local
	k.net.bound = append(k.net.bound, e)
	return 0
}

// A PortChooser is a [Host] that decides which port a socket gets if it is bound without one.
type PortChooser interface {
	// ChoosePort returns next, which the kernel would take, or another port for which isFree reports true.
	ChoosePort(next uint16, isFree func(port uint16) bool) uint16
}

// choosePort asks the host for the port of an endpoint that has the next free one.
func (k *Kernel) choosePort(chooser PortChooser, e endpoint) uint16 {
	return chooser.ChoosePort(e.local.Port(), func(port uint16) bool {
		e.local = netip.AddrPortFrom(e.local.Addr(), port)
		return k.free(&e) && !k.connected(&e)
	})
}

func (k *Kernel) free(wanted *endpoint) bool {
	for _, other := range k.net.bound {
		if wanted.conflicts(other) {
			return false
		}
	}
	return true
}

// connected reports whether a connection keeps an endpoint from its address. It may have no socket any more.
func (k *Kernel) connected(wanted *endpoint) bool {
	if wanted.transport != syscall.IPPROTO_TCP {
		return false
	}
	return slices.ContainsFunc(k.net.tcp.Conns(wanted.local.Port()), func(c *tcp.Conn) bool {
		o := c.Info().Options
		return wanted.conflicts(&endpoint{transport: wanted.transport, local: c.Local(),
			reuse: o.ReuseAddress, reusePort: o.ReusePort})
	})
}

func (k *Kernel) nextPort() uint16 {
	k.net.port = firstPort + (k.net.port-firstPort+1)%ports
	return k.net.port
}

func (k *Kernel) unbind(e *endpoint) {
	k.net.bound = slices.DeleteFunc(k.net.bound, func(other *endpoint) bool { return other == e })
}
