//go:build linux && (amd64 || arm64)

package linux

import (
	"net/netip"
	"slices"
	"syscall"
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
	listening bool
	udp       *udpSocket // nil for TCP
}

func (e *endpoint) unspecified() netip.Addr {
	if e.version6 {
		return netip.IPv6Unspecified()
	}
	return netip.IPv4Unspecified()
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
	if e.local.Addr().IsLoopback() && !from.IsLoopback() && !k.isLocal(to) || e.local.Addr().Is4() != to.Is4() {
		return from, syscall.EINVAL
	}
	return e.local.Addr(), 0
}

const soReusePort = 15 // SO_REUSEPORT

func (e *endpoint) optionSet(level, name, value int) syscall.Errno {
	switch {
	case level == syscall.SOL_SOCKET && name == syscall.SO_REUSEADDR:
		e.reuse = value != 0
	case level == syscall.SOL_SOCKET && name == soReusePort:
		e.reusePort = value != 0
	case level == syscall.IPPROTO_IPV6 && !e.version6:
		return syscall.ENOPROTOOPT
	case level == syscall.IPPROTO_IPV6 && name == syscall.IPV6_V6ONLY:
		if e.local.IsValid() {
			return syscall.EINVAL
		}
		e.only6 = value != 0
	case level == syscall.IPPROTO_IPV6 && name == syscall.IPV6_JOIN_GROUP,
		level == syscall.IPPROTO_IP && (name == syscall.IP_ADD_MEMBERSHIP || name == mcastJoinGroup):
		return syscall.ENODEV // the network has no multicast
	}
	return 0
}

const mcastJoinGroup = 42 // MCAST_JOIN_GROUP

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
	if ip := a.Addr(); !ip.IsUnspecified() && !k.isLocal(ip) {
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
			if k.free(&wanted) {
				break
			}
			wanted.local = netip.AddrPortFrom(a.Addr(), k.nextPort())
		}
	}
	if !k.free(&wanted) {
		return syscall.EADDRINUSE
	}
	e.local = wanted.local
	k.net.bound = append(k.net.bound, e)
	return 0
}

func (k *Kernel) free(wanted *endpoint) bool {
	for _, other := range k.net.bound {
		if wanted.conflicts(other) {
			return false
		}
	}
	return true
}

func (k *Kernel) nextPort() uint16 {
	k.net.port = firstPort + (k.net.port-firstPort+1)%ports
	return k.net.port
}

func (k *Kernel) unbind(e *endpoint) {
	k.net.bound = slices.DeleteFunc(k.net.bound, func(other *endpoint) bool { return other == e })
}
