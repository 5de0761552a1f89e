// Package subnet numbers the addresses of the simulated network.
package subnet

import "net/netip"

// An Address stands for one IPv4 and one IPv6 address, and is their last 16 bits. The first address of a node is its
// number. 0 is no address.
type Address uint16

// The addresses that nodes get in place of their first ones, from 10.0.200.1 up to the broadcast address.
const (
	FirstSpare Address = 200<<8 + 1
	Spares             = 1<<16 - 1 - int(FirstSpare)
)

// Of returns the address of an IP address, or 0 if no node can have that.
func Of(ip netip.Addr) Address {
	b := ip.As16()
	a := Address(b[14])<<8 | Address(b[15])
	if ip != a.V4() && ip != a.V6() {
		return 0
	}
	return a
}

// V4 returns the address in 10.0.0.0/16.
func (a Address) V4() netip.Addr { return netip.AddrFrom4([4]byte{10, 0, byte(a >> 8), byte(a)}) }

// V6 returns the address in fd00::/64.
func (a Address) V6() netip.Addr {
	return netip.AddrFrom16([16]byte{0: 0xfd, 14: byte(a >> 8), 15: byte(a)})
}

// Like returns the address in the same family as ip.
func (a Address) Like(ip netip.Addr) netip.Addr {
	if ip.Is4() {
		return a.V4()
	}
	return a.V6()
}
