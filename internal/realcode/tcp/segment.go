package tcp

import (
	"fmt"
	"net/netip"
	"strings"
)

// maxSegment is how many bytes of data a segment can have. Network cards accept this much and cut it
// into packets.
const maxSegment = 1 << 16

// A Segment is a part of a stream as it travels through the network. Nobody changes it after it was
// sent.
type Segment struct {
	From, To netip.AddrPort
	Seq      uint64 // SEG.SEQ
	Ack      uint64 // SEG.ACK, 0 if the segment acknowledges nothing
	Window   uint32 // SEG.WND
	SYN, FIN bool
	RST      bool
	Data     []byte

	// buffer is the size of the sender's receive buffer, 0 if it is not known. Segments are far larger than those of
	// a real network, so the peer needs it to tell a small buffer from a large one that is nearly full.
	buffer int
}

// Size returns the number of bytes on the wire, with the headers of IP and TCP.
func (s *Segment) Size() int {
	if s.To.Addr().Is6() {
		return 60 + len(s.Data)
	}
	return 40 + len(s.Data)
}

// length returns SEG.LEN. SYN and FIN count as one byte each.
func (s *Segment) length() uint64 {
	n := uint64(len(s.Data))
	if s.SYN {
		n++
	}
	if s.FIN {
		n++
	}
	return n
}

// String describes the segment, such as "10.0.0.1:32768 > 10.0.0.2:80 SYN".
func (s *Segment) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%v > %v", s.From, s.To)
	for _, flag := range []struct {
		set  bool
		name string
	}{{s.SYN, "SYN"}, {s.FIN, "FIN"}, {s.RST, "RST"}, {s.Ack != 0, "ACK"}} {
		if flag.set {
			b.WriteString(" " + flag.name)
		}
	}
	if len(s.Data) > 0 {
		fmt.Fprintf(&b, " %d bytes", len(s.Data))
	}
	return b.String()
}

// PacketEnds returns the addresses. It tells the engine that a message is for a kernel.
func (g *Segment) PacketEnds() (from, to netip.AddrPort) { return g.From, g.To }

// IsEmptySegment reports whether the segment has no data, so that only the kernel gets to see it.
func (s *Segment) IsEmptySegment() bool { return len(s.Data) == 0 }

// DataLength returns how many bytes of data the segment has. It tells the faults of connections that a packet is one of TCP.
func (g *Segment) DataLength() int { return len(g.Data) }
