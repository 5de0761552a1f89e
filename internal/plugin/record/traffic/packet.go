package traffic

import "net/netip"

// A Packet is a segment of TCP, or a datagram.
type Packet struct {
	From, To      netip.AddrPort
	Bytes         int // of data
	Seq           uint64
	SYN, ACK, RST bool   // RST is also set if the packet says that nobody has had the port of a datagram
	Datagram      []byte // its data, if it is one

	// Carried is the first request or answer of which the segment has a part, or nil.
	Carried *Message

	// SQL is the statement that a segment to or from a database carries or answers, or "". If the segment does not
	// arrive, no [Transaction] has that statement.
	SQL string
}

// Stale is the name of the trace event in which a machine uses a former address or a dead connection.
const Stale = "stale"
