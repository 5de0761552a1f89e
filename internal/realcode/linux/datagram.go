//go:build linux && (amd64 || arm64)

package linux

import (
	"net/netip"

	"seedbed.example/internal/realcode/tcp"
)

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

// Packet describes the datagram for reports.
func (d *Datagram) Packet() tcp.Packet {
	return tcp.Packet{From: d.From, To: d.To, Bytes: len(d.Data), RST: d.Refused, Datagram: d.Data}
}

// Size returns the number of bytes on the wire, with the headers of IP and UDP.
func (d *Datagram) Size() int {
	if d.To.Addr().Is6() {
		return 48 + len(d.Data)
	}
	return 28 + len(d.Data)
}
