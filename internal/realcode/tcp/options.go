package tcp

import (
	"cmp"
)

const (
	// defaultBuffer is how much a connection buffers in each direction.
	defaultBuffer = 1 << 18
	// loopbackBuffer is the send buffer that Linux gives to a connection within one host.
	loopbackBuffer = 2626560
)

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
