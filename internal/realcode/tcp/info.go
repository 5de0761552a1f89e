package tcp

import (
	"net/netip"
	"time"
)

// Options are the socket options that change what a connection does. The zero value has the defaults.
type Options struct {
	// ReceiveBuffer and SendBuffer are sizes in bytes. The default is 256 KB, and 2.5 MB to send within one host.
	ReceiveBuffer, SendBuffer int
	// Nagle holds back less than a packet of data until all before it is acknowledged. It is the opposite of
	// TCP_NODELAY.
	Nagle bool
	// Cork holds back less than a packet of data for one retransmission timeout, as TCP_CORK does.
	Cork bool
	// DeferAccept keeps a connection from being accepted until data arrives or at least so much time has passed,
	// as TCP_DEFER_ACCEPT does.
	DeferAccept time.Duration
	// ReuseAddress and ReusePort are SO_REUSEADDR and SO_REUSEPORT. The stack only keeps them for the host, because a
	// connection occupies its port for longer than its socket exists.
	ReuseAddress, ReusePort bool
}

// Info describes a connection at one moment, as TCP_INFO does.
type Info struct {
	State   string  // as in RFC 9293, section 3.3.2, such as "CLOSE-WAIT"
	Options Options // with the sizes that the buffers have
	Failed  bool    // there is an error to report

	Queued int // bytes that were written and are not acknowledged. FIN counts as one
	Unsent int // those of them that were never sent
	Window int // how many bytes the peer has room for
	MSS    int // how much data fits in a packet

	Acknowledged, Received uint64 // bytes so far
	Retransmitted          int    // segments so far
	Timeouts               int    // of the retransmission timer, in a row

	RTT, RTTVariation, RTO time.Duration // RFC 6298, section 2

	SinceSegment             time.Duration // since the last segment arrived
	SinceSent, SinceReceived time.Duration // since data was last sent, and last arrived
}

// An Observer is told of each end of a connection when it is established. It returns nil if that is of no interest.
type Observer func(End) Tap

// An End is one end of a connection. The two ends differ only in Accepted.
type End struct {
	Client, Server netip.AddrPort
	Initial        uint64 // the first sequence number of the client
	Accepted       bool   // it is the end of the server
}

// A Tap learns what a program does with its end of a connection. It must not call the connection.
type Tap interface {
	// Wrote is called with the next bytes of the stream, before they are sent. Nobody changes them.
	Wrote(data []byte)
	// Sending is called before each segment with data is sent, also if that is not for the first time.
	Sending(offset uint64, n int)
	// Read is called when the program has read n more bytes.
	Read(n int)
	// Closed is called when the program has closed the connection, or has exited.
	Closed()
	// Failed is called when the connection has timed out, or else was reset.
	Failed(timedOut bool)
}
