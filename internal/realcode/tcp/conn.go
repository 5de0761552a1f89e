package tcp

import (
	"errors"
	"io"
	"net/netip"
	"slices"
	"time"
)

// What can end a connection.
var (
	ErrRefused = errors.New("connection refused")
	ErrReset   = errors.New("connection reset by peer")
	ErrTimeout = errors.New("connection timed out")
	// ErrUnreachable is the error of an attempt to connect to an address that no machine has.
	ErrUnreachable = errors.New("no route to host")
	// ErrClosed is the error of a write after the stream was closed for writing, at either end.
	ErrClosed = errors.New("connection closed for writing")
)

// A Conn is one end of a connection.
type Conn struct {
	// Changed is called when the connection may have become readable or writable. It is not called
	// during the program's own calls. Close clears it; if it is set again, it is also called when the peer has
	// acknowledged the end of the stream.
	Changed func()

	stack         *Stack
	sibling       *Conn // the next in the same bucket of the stack's table
	local, remote netip.AddrPort
	state         state
	err           error     // what ended the connection, until it was reported
	listener      *Listener // in SYN-RECEIVED: who gets the connection
	changed       bool
	closed        bool // by the program, which cannot read the rest
	expires       time.Duration
	same          bool // both ends are on the same host
	options       Options
	tap           Tap // nil unless the stack has an observer

	sender
	receiver
	alarm
}

// A state is a state of RFC 9293, section 3.3.2. A listener is not a connection here.
type state uint8

const (
	closed state = iota
	synSent
	synReceived
	established
	finWait1
	finWait2
	closeWait
	closing
	lastAck
	timeWait
)

var stateNames = [...]string{"CLOSED", "SYN-SENT", "SYN-RECEIVED", "ESTABLISHED", "FIN-WAIT-1", "FIN-WAIT-2",
	"CLOSE-WAIT", "CLOSING", "LAST-ACK", "TIME-WAIT"}

// Local returns the connection's own address.
func (c *Conn) Local() netip.AddrPort { return c.local }

// Remote returns the peer's address.
func (c *Conn) Remote() netip.AddrPort { return c.remote }

// String returns the state and the addresses, such as "ESTABLISHED 10.0.0.1:32768 10.0.0.2:80".
func (c *Conn) String() string {
	return stateNames[c.state] + " " + c.local.String() + " " + c.remote.String()
}

// Connecting reports whether the peer has not answered yet.
func (c *Conn) Connecting() bool { return c.state == synSent || c.state == synReceived }

// Connected reports whether the connection was established and has not ended.
func (c *Conn) Connected() bool { return !c.Connecting() && c.state != closed && c.state != timeWait }

// Err returns the error that has ended the connection, and forgets it. Read and Write do the same.
func (c *Conn) Err() error {
	err := c.err
	c.err = nil
	return err
}

// Readable reports whether Read has an answer: data, the end of the stream or an error.
func (c *Conn) Readable() bool {
	return c.input.size > 0 || c.ended || c.err != nil || c.state == closed
}

// Buffered returns how many bytes can be read.
func (c *Conn) Buffered() int { return c.input.size }

// Read reads what has arrived. It returns 0 and no error if that is nothing, and [io.EOF] at the end
// of the stream.
func (c *Conn) Read(p []byte) (int, error) {
	if c.input.size > 0 {
		n := c.input.read(p)
		if c.tap != nil {
			c.tap.Read(n)
		}
		c.reopen()
		c.acknowledge()
		return n, nil
	}
	if err := c.Err(); err != nil {
		return 0, err
	}
	if c.ended || c.state == closed {
		return 0, io.EOF
	}
	return 0, nil
}

// Peek is like Read but leaves the data in the buffer.
func (c *Conn) Peek(p []byte) (int, error) {
	if c.input.size > 0 {
		return c.input.peek(p), nil
	}
	return c.Read(nil)
}

// Writable reports whether Write has an answer: room for a good part of the buffer, or an error.
func (c *Conn) Writable() bool {
	return !c.Connecting() && (c.finishing || c.err != nil || c.state == closed || c.output.size <= c.sendBuffer()*2/3)
}

// Write sends as much of p as there is room for. It returns 0 and no error if that is nothing.
func (c *Conn) Write(p []byte) (int, error) {
	if err := c.Err(); err != nil {
		return 0, err
	}
	if c.finishing || c.state == closed {
		return 0, ErrClosed
	}
	n := min(len(p), c.sendBuffer()-c.output.size)
	if n <= 0 || c.Connecting() {
		return 0, nil
	}
	if !c.waiting() {
		c.started = c.stack.host.Elapsed()
		c.progress = c.started
	}
	for piece := range slices.Chunk(p[:n], maxSegment) {
		piece = slices.Clone(piece)
		if c.tap != nil {
			c.tap.Wrote(piece)
		}
		c.output.add(piece)
		c.written += uint64(len(piece))
		c.transmit()
	}
	c.schedule()
	return n, nil
}

// CloseWrite ends the stream to the peer, after all that was written.
func (c *Conn) CloseWrite() {
	switch c.state {
	case established:
		c.state = finWait1
	case closeWait:
		c.state = lastAck
	default:
		return
	}
	c.finishing = true
	c.transmit()
	c.schedule()
}

// Close ends the connection in both directions. What was written still reaches the peer, if possible.
// If there is data that the program has not read, or that arrives later, the peer gets a reset.
func (c *Conn) Close() {
	c.release()
	switch {
	case c.state == synSent:
		c.remove()
	case c.input.size > 0 || c.state == synReceived:
		c.Abort()
	case c.state == finWait2:
		c.expireLater()
	default:
		c.CloseWrite()
	}
}

// Abort ends the connection at once, with a reset for the peer.
func (c *Conn) Abort() {
	c.release()
	if c.state != closed && c.state != timeWait && c.state != synSent {
		c.send(&Segment{RST: true, Seq: c.highest})
	}
	c.remove()
}

// release notes that the program is done with the connection.
func (c *Conn) release() {
	c.Changed, c.closed = nil, true
	if c.tap != nil {
		c.tap.Closed()
	}
}

// remove makes the stack forget the connection. What has arrived can still be read.
func (c *Conn) remove() {
	c.state = closed
	c.output = buffer{}
	c.stopTimer()
	c.stack.conns.remove(c)
}

// fail ends the connection because of an error.
func (c *Conn) fail(err error) {
	c.remove()
	c.err = err
	c.changed = true
	if c.tap != nil {
		c.tap.Failed(errors.Is(err, ErrTimeout))
	}
}

// expireLater lets the stack forget the connection after some time.
func (c *Conn) expireLater() {
	c.stopTimer()
	c.expires = c.stack.expireLater(c)
}

// notify calls Changed if something has changed.
func (c *Conn) notify() {
	if c.changed {
		c.changed = false
		if c.Changed != nil {
			c.Changed()
		}
	}
}
