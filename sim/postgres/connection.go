package postgres

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
)

// bufferSize is how much the relay keeps for each direction of a connection, besides the buffers of TCP.
const bufferSize = 64 << 10

// wantsInput reports whether the relay may take more from the connection. It leaves the rest there, so that a client has to
// wait who sends faster than its backend reads.
func (s *session) wantsInput() bool {
	if len(s.in) < bufferSize {
		return true
	}
	whole, _ := pgwire.Cut(s.in)
	return whole == nil && s.backend != nil && s.backend.Idle()
}

func (s *session) read() {
	for s.conn != nil && !s.gone && s.wantsInput() && s.conn.Readable() {
		s.in = slices.Grow(s.in, max(1, s.conn.Buffered()))
		n, err := s.conn.Read(s.in[len(s.in):cap(s.in)])
		s.in, s.gone = s.in[:len(s.in)+n], err != nil
		s.failure = cmp.Or(s.failure, err)
	}
}

func (s *session) flush() {
	if s.conn != nil && len(s.out) > 0 {
		n, err := s.conn.Write(s.out)
		s.out = s.out[n:]
		if err != nil {
			s.out, s.broken = nil, true
			s.failure = cmp.Or(s.failure, err)
		}
	}
	conn := s.conn
	if conn != nil && s.over && len(s.out) == 0 {
		s.conn = nil
		conn.Close()
	}
}

// abort resets the connection. The client does not get what waits to be sent.
func (s *session) abort() {
	conn := s.conn
	s.conn, s.gone, s.broken, s.in, s.out = nil, true, true, nil, nil
	if conn != nil {
		conn.Abort()
	}
}

func (n *node) send(s *session, m pgwire.Message) {
	n.world.HashBytes(m)
	s.stream(m)
	s.streamed = 0
}

// stream sends what is new of a message, or of its beginning.
func (s *session) stream(m []byte) {
	if s.conn != nil {
		s.out = append(s.out, m[s.streamed:]...)
	}
	s.streamed = len(m)
}

// drained reports whether the connection has taken all output, as far as it can now.
func (s *session) drained() bool {
	s.flush()
	return len(s.out) == 0
}

// allowOutput is called before each turn of the backend.
func (s *session) allowOutput() {
	if s.broken && s.backend.State() == pgserver.Sends {
		s.backend.BreakOutput()
	} else {
		s.backend.AllowOutput(max(bufferSize-len(s.out), 0))
	}
}

// keepAlive applies the settings that concern TCP. The defaults are those of Linux.
func (s *session) keepAlive(settings pgserver.TCP) {
	s.tcp = settings
	s.conn.KeepAlive(cmp.Or(settings.KeepaliveIdle, 2*time.Hour), cmp.Or(settings.KeepaliveInterval, 75*time.Second),
		cmp.Or(settings.KeepaliveCount, 9))
	s.conn.SetUserTimeout(settings.UserTimeout)
}
