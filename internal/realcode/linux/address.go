//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"net/netip"
	"syscall"

	"seedbed.example/internal/realcode/subnet"
)

// An address is the address of a socket of any family.
type address struct {
	ip      netip.AddrPort // never an IPv4 address in IPv6 form
	path    string         // of a Unix socket; an abstract one begins with a zero byte
	netlink uint32         // the process that a netlink socket belongs to
}

var (
	loopback4 = netip.AddrFrom4([4]byte{127, 0, 0, 1})
	loopback6 = netip.IPv6Loopback()
	subnet4   = netip.MustParsePrefix("10.0.0.0/16")
	subnet6   = netip.MustParsePrefix("fd00::/64")
)

// nodeAddresses returns the addresses that a node of the network has now.
func (k *Kernel) nodeAddresses(node int) (v4, v6 netip.Addr) {
	a := k.host.Address(node)
	return a.V4(), a.V6()
}

// nodeAt returns the node that has or had an address, 0 if there is none.
func (k *Kernel) nodeAt(a netip.Addr) int {
	node, _ := k.host.Owner(subnet.Of(a))
	return node
}

// reach returns the address to use for one that the program has given: see [Host.Reach].
func (k *Kernel) reach(a netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(k.host.Reach(a.Addr()), a.Port())
}

// isLocal reports whether this machine has an address.
func (k *Kernel) isLocal(a netip.Addr) bool {
	return a.IsLoopback() || a == k.net.v4 || a == k.net.v6
}

// isBroadcast reports whether an address stands for all machines of the subnet or of the loopback interface.
func isBroadcast(a netip.Addr) bool {
	return a.Is4() && (a.As4() == [4]byte{10, 0, 255, 255} || a.As4() == [4]byte{127, 255, 255, 255})
}

// route returns the address from which the machine sends to another one.
func (k *Kernel) route(to netip.Addr) (from netip.Addr, errno syscall.Errno) {
	switch {
	case to.IsLoopback() && to.Is4():
		return loopback4, 0
	case to.IsLoopback():
		return loopback6, 0
	case subnet4.Contains(to):
		return k.net.v4, 0
	case subnet6.Contains(to):
		return k.net.v6, 0
	}
	return netip.Addr{}, syscall.ENETUNREACH
}

// decodeAddress reads a struct sockaddr of a family.
func decodeAddress(family uint16, b []byte) (a address, errno syscall.Errno) {
	if len(b) < 2 {
		return a, syscall.EINVAL
	}
	got := binary.NativeEndian.Uint16(b)
	switch {
	case family == syscall.AF_UNIX:
		if got != family || len(b) > syscall.SizeofSockaddrUnix {
			return a, syscall.EINVAL
		}
		return address{path: decodePath(b[2:])}, 0
	case family == syscall.AF_NETLINK:
		return address{}, 0 // always the kernel
	case family == syscall.AF_INET && len(b) < syscall.SizeofSockaddrInet4, family == syscall.AF_INET6 && len(b) < 24:
		return a, syscall.EINVAL
	case got != family:
		return a, syscall.EAFNOSUPPORT
	}
	port := binary.BigEndian.Uint16(b[2:])
	ip := netip.AddrFrom4([4]byte(b[4:8]))
	if family == syscall.AF_INET6 {
		ip = netip.AddrFrom16([16]byte(b[8:24])).Unmap()
	}
	return address{ip: netip.AddrPortFrom(ip, port)}, 0
}

// decodePath returns the path of a Unix socket. That of an abstract one has all bytes.
func decodePath(b []byte) string {
	for i, c := range b {
		if c == 0 && i > 0 && b[0] != 0 {
			return string(b[:i])
		}
	}
	return string(b)
}

// encode returns a as a struct sockaddr of a family.
func (a address) encode(family uint16) []byte {
	b := binary.NativeEndian.AppendUint16(make([]byte, 0, syscall.SizeofSockaddrInet6), family)
	switch family {
	case syscall.AF_UNIX:
		b = append(b, a.path...)
		if a.path != "" && a.path[0] != 0 {
			b = append(b, 0)
		}
		return b
	case syscall.AF_INET:
		b = binary.BigEndian.AppendUint16(b, a.ip.Port())
		if ip := a.ip.Addr(); ip.Is4() {
			b = append(b, ip.AsSlice()...)
		}
		return b[:syscall.SizeofSockaddrInet4]
	case syscall.AF_INET6:
		b = binary.BigEndian.AppendUint16(b, a.ip.Port())
		b = append(b, 0, 0, 0, 0)
		if ip := a.ip.Addr(); ip.IsValid() {
			mapped := ip.As16()
			b = append(b, mapped[:]...)
		}
		return b[:syscall.SizeofSockaddrInet6]
	case syscall.AF_NETLINK:
		b = binary.NativeEndian.AppendUint32(append(b, 0, 0), a.netlink)
		return b[:syscall.SizeofSockaddrNetlink]
	}
	return b
}
