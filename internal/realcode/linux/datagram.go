//go:build linux && (amd64 || arm64)

package linux

import "net/netip"

// A Datagram is a UDP packet.
type Datagram struct {
	From, To netip.AddrPort
	Data     []byte
	// Refused says that this is not a new packet but the answer to one: nobody had the port From, as
	// ICMP tells it.
	Refused bool

	class, hops uint8 // the type of service and the time to live, or their equivalents of IPv6
}

// PacketEnds returns the addresses. It tells the engine that a message is for a kernel.
func (d *Datagram) PacketEnds() (from, to netip.AddrPort) { return d.From, d.To }

// Contents returns Data and Refused, for a recorder that is also built where this type does not exist.
func (d *Datagram) Contents() (data []byte, refused bool) { return d.Data, d.Refused }

// Size returns the number of bytes on the wire, with the headers of IP and UDP.
func (d *Datagram) Size() int {
	if d.To.Addr().Is6() {
		return 48 + len(d.Data)
	}
	return 28 + len(d.Data)
}
