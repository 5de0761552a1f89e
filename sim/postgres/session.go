package postgres

import (
	"slices"
	"syscall"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/pgserver"
	"seedbed.example/internal/guest/pgwire"
	"seedbed.example/network/tcp"
	"seedbed.example/sim"
)

const (
	never   = time.Duration(1<<63 - 1)
	sigint  = syscall.SIGINT
	sigterm = syscall.SIGTERM
)

// A session is a simulated connection with its real backend.
type session struct {
	conn    *tcp.Conn // nil when it is closed
	peer    sim.NodeID
	life    uint32 // of the peer, when it connected
	in, out []byte
	gone    bool // nothing more comes from the client
	over    bool // the connection is closed when out is sent

	startup *pgwire.Startup
	login   *pgwire.Login
	number  int    // from 1, when it has begun
	key     []byte // with which its client cancels a request

	backend  *pgserver.Backend
	pending  int  // requests that ReadyForQuery will answer
	unsynced bool // it has got messages after the last of those
	status   byte // of the last ReadyForQuery: I, or in a transaction T or E
	copies   bool // COPY FROM is running, during which the server ignores Sync
	listens  bool
	sql      string            // that it was sent last
	prepared map[string]string // statements by their names
	held     time.Duration     // when it leaves the state BeginsStatement or Commits; 0 in other states
	slowed   bool              // a fault has chosen that time
	timeouts [pgserver.Timeouts]timeout
	losing   *commitLoss // its connection is reset when it has committed

	transcript  *pgwire.Transcript  // nil unless the run is recorded
	transaction *friend.Transaction // nil between two
	waitedFor   string              // as last noted
}

// A timeout of a backend ends on the monotonic clock, so that a jump of the wall clock does not keep a lock for long.
type timeout struct {
	at  int64 // as the backend has it; 0 if it is not active
	due time.Duration
}

// atRest reports whether the backend has answered all that it was sent.
func (s *session) atRest() bool { return s.backend.Idle() && s.pending == 0 && !s.unsynced }

// due returns when the backend has to run again, if nothing else happens.
func (s *session) due() time.Duration {
	due := never
	if s.backend == nil {
		return due
	}
	if at, ok := s.backend.WakeAt(); ok {
		due = at
	}
	if s.held != 0 {
		due = min(due, s.held)
	}
	for _, t := range s.timeouts {
		if t.at != 0 {
			due = min(due, t.due)
		}
	}
	return due
}

func (s *session) read() {
	for s.conn != nil && !s.gone && s.conn.Readable() {
		s.in = slices.Grow(s.in, max(1, s.conn.Buffered()))
		n, err := s.conn.Read(s.in[len(s.in):cap(s.in)])
		s.in, s.gone = s.in[:len(s.in)+n], err != nil
	}
}

func (s *session) flush() {
	if s.conn != nil && len(s.out) > 0 {
		n, err := s.conn.Write(s.out)
		if s.out = s.out[n:]; err != nil {
			s.out = nil
		}
	}
	if conn := s.conn; conn != nil && s.over && len(s.out) == 0 {
		s.conn = nil
		conn.Close()
	}
}

// abort resets the connection. The client does not get what waits to be sent.
func (s *session) abort() {
	conn := s.conn
	if s.conn, s.gone, s.in, s.out = nil, true, nil, nil; conn != nil {
		conn.Abort()
	}
}

func (n *node) send(s *session, m pgwire.Message) {
	if friend.Of(n.world).HashBytes(m); s.conn != nil {
		s.out = append(s.out, m...)
	}
}

// advance takes the next step of a session, and reports whether there was one.
func (n *node) advance(s *session) bool {
	if s.over {
		return false
	}
	s.read()
	b, now := s.backend, n.env.Elapsed()
	switch {
	case b == nil:
		return n.begin(s)
	case b.State() == pgserver.Ended:
		n.noteEnd(s, "ends")
		s.backend, s.over = nil, true
		return true
	case s.due() <= now:
		for i, t := range s.timeouts {
			if t.at != 0 && t.due <= now {
				b.Expire(i)
				if s.timeouts[i].at = 0; s.gone && len(s.in) == 0 {
					b.HangUp() // for client_connection_check_interval
				}
			}
		}
		if s.held != 0 && s.held <= now {
			n.proceed(s)
		}
	case b.Signaled():
	case b.Idle() && n.forward(s):
	case s.gone && s.atRest():
		n.noteEnd(s, "ends")
		n.endBackend(s)
		return true
	case s.gone && b.Idle():
		b.HangUp()
	default:
		return false
	}
	n.run(s)
	return true
}

// forward gives the backend the messages of one request, or of its beginning.
func (n *node) forward(s *session) (any bool) {
	for m, rest := pgwire.Cut(s.in); m != nil; m, rest = pgwire.Cut(rest) {
		if m.Type() == 'X' {
			s.in, s.gone = nil, true
			break
		}
		if s.in = rest; len(rest) == 0 {
			s.in = nil
		}
		any = true
		s.backend.Send(m)
		if s.transcript != nil {
			s.transcript.Sent(m)
		}
		switch f := m.Fields(); m.Type() {
		case 'Q':
			s.sql = f.Text()
			n.server.Examine(s.sql)
		case 'P':
			name := f.Text()
			s.sql = f.Text()
			s.prepared[name] = s.sql
			n.server.Examine(s.sql)
		case 'B':
			f.Text() // the portal
			s.sql = s.prepared[f.Text()]
		case 'd', 'c', 'f', 'H':
			continue
		}
		if s.unsynced = m.Type() != 'Q' && m.Type() != 'S' && m.Type() != 'F'; !s.unsynced {
			s.pending++
			break
		}
	}
	if any {
		s.backend.HoldStatements(n.faults.statementsToHold())
	}
	return any
}

// run lets a backend run, and handles what it has done.
func (n *node) run(s *session) {
	b := s.backend
	b.Run()
	if n.server.Err() != nil {
		n.checkServer("\nThe last request of " + n.nameOf(s) + " was: " + pgwire.OneLine(s.sql))
		return
	}
	wrote, committed := b.TakeWrites()
	n.deliver(s, wrote, committed)
	for i, at := range b.Timeouts() {
		if at != s.timeouts[i].at {
			left := time.Duration(min(at-n.env.Now().UnixMicro(), int64(sim.MaxTime/time.Microsecond))) * time.Microsecond
			s.timeouts[i] = timeout{at, n.env.Elapsed() + max(left, time.Microsecond)}
		}
	}
	if committed {
		n.committed(s)
	}
	switch state := b.State(); {
	case state == pgserver.Waits:
		s.held = 0
		n.noteWait(s)
	case state == pgserver.Ended:
		s.held = 0
	case s.held == 0:
		n.hold(s, state)
	}
	n.checkInvariants()
}
