package tcp

import (
	"cmp"
	"time"
)

const (
	// defaultBuffer is how much a connection buffers in each direction.
	defaultBuffer = 1 << 18
	// loopbackBuffer is the send buffer that Linux gives to a connection within one host.
	loopbackBuffer = 2626560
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
	// DeferAccept keeps a connection from [Listener.Accept] until data arrives or at least so much time has passed,
	// as TCP_DEFER_ACCEPT does.
	DeferAccept time.Duration
	// ReuseAddress and ReusePort are SO_REUSEADDR and SO_REUSEPORT. The stack only keeps them for the host, because a
	// connection occupies its port for longer than its socket exists: see [Stack.Conns].
	ReuseAddress, ReusePort bool
}

// SetOptions sets the options with which new connections begin.
func (l *Listener) SetOptions(o Options) { l.options = o }

// SetOptions changes the options. What is in a buffer stays there, even if the buffer becomes too small for it.
func (c *Conn) SetOptions(o Options) {
	if o == c.options {
		return
	}
	before := c.receiveBuffer()
	c.options = o
	if c.Connected() {
		if c.receiveBuffer() != before {
			c.owe()
		}
		c.transmit()
		c.acknowledge()
		c.schedule()
	}
}

func (c *Conn) receiveBuffer() int { return cmp.Or(max(c.options.ReceiveBuffer, 0), defaultBuffer) }

func (c *Conn) sendBuffer() int {
	switch {
	case c.options.SendBuffer > 0:
		return c.options.SendBuffer
	case c.same:
		return loopbackBuffer
	}
	return defaultBuffer
}

// packetSize returns how much data fits in a packet of Ethernet or of the loopback interface.
func (c *Conn) packetSize() int {
	mtu, headers := 1500, 52
	if c.same {
		mtu = 65535
	}
	if c.remote.Addr().Is6() {
		headers += 20
	}
	return mtu - headers
}
