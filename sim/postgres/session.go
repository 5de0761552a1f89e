package postgres

import (
	"fmt"
	"net/netip"
	"syscall"
	"time"

	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
	"seedbed.example/internal/realcode/tcp"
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
	remote  netip.AddrPort
	life    uint32 // of the peer, when it connected
	in, out []byte
	gone    bool // nothing more comes from the client
	broken  bool // nothing more reaches it
	over    bool // the connection is closed when out is sent
	standby bool // it is one of an old primary, after a failover

	failure error // the first that its connection has returned
	fatal   bool  // the server has sent an error with which it ends the session

	streamed int          // how much of the backend's incomplete message has been added to out
	tcp      pgserver.TCP // as applied to conn

	handshake

	backend  *pgserver.Backend
	pending  int  // requests that ReadyForQuery will answer
	unsynced bool // it has got messages after the last of those
	status   byte // of the last ReadyForQuery: I, or in a transaction T or E
	copies   bool // COPY FROM is running, during which the server ignores Sync
	listens  bool
	sql      string            // that it was sent last
	prepared map[string]string // statements by their names
	held     time.Duration     // when it leaves a state in which it is held; 0 in other states
	holds    uint32            // how often its backend has been held
	slowed   bool              // a fault has chosen that time
	timeouts [pgserver.Timeouts]timeout

	currentCommit

	sessionNotes
}

// A handshake is the beginning of a session.
type handshake struct {
	startup *pgwire.Startup
	login   *pgwire.Login
	number  int    // from 1, when it has begun
	key     []byte // with which its client cancels a request
}

// currentCommit is the state of the commit that a session is making.
type currentCommit struct {
	losing       *commitLoss // its connection is reset when it has committed
	asynchronous bool        // a crash can take it back
	written      bool        // the disk has it, though the backend still waits for that news
}

// sessionNotes is what a recorded run keeps of a session.
type sessionNotes struct {
	transcript  *pgwire.Transcript   // nil unless the run is recorded
	transaction *traffic.Transaction // nil between two
	waitedFor   string               // as last noted
	advisory    []string             // the keys of the advisory locks that it had after its last request, if the run is recorded
}

// A timeout of a backend ends on the monotonic clock, so that a jump of the wall clock does not keep a lock for long.
type timeout struct {
	at  int64 // as the backend has it; 0 if it is not active
	due time.Duration
}

// atRest reports whether the backend has answered all that it was sent.
func (s *session) atRest() bool { return s.backend.Idle() && s.pending == 0 && !s.unsynced }

// commits reports whether the backend waits for the disk in a commit.
func (s *session) commits() bool { return s.backend != nil && s.backend.State() == pgserver.Commits }

// due returns when the backend has to run again, if nothing else happens.
func (s *session) due() time.Duration {
	due := never
	if s.backend == nil {
		return due
	}
	if s.commits() { // which no timeout interrupts
		return s.held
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
		n.noteOwnEnd(s)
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
	case b.State() == pgserver.Sends && s.drained(): // there is room again
	case b.Idle() && n.forward(s):
	case s.gone && s.atRest():
		n.noteOwnEnd(s)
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
		case 'P':
			name := f.Text()
			s.sql = f.Text()
			s.prepared[name] = s.sql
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
		n.chooseHolds(s)
	}
	return any
}

// run lets a backend run, and handles what it has done.
func (n *node) run(s *session) {
	b := s.backend
	s.allowOutput()
	b.Run()
	if n.server.Err() != nil {
		n.checkServer("\nThe last request of " + n.nameOf(s) + " was: " + pgwire.OneLine(s.sql))
		return
	}
	if err := n.server.TakeRefusal(); err != nil { // a real server would have done it, so what follows proves nothing
		n.refuse(fmt.Sprintf("%v.\nThe last request of %s was: %s", err, n.nameOf(s), pgwire.OneLine(s.sql)))
	}
	writes := b.TakeWrites()
	if writes.Wrote {
		n.server.Wrote(s.database())
	}
	n.deliver(s, writes.Wrote, writes.Committed)
	if b.State() == pgserver.Sends {
		s.flush()
	}
	n.noteUnsimulated(s)
	if s.conn != nil && b.State() != pgserver.Ended && b.TCP() != s.tcp {
		s.keepAlive(b.TCP())
	}
	for i, at := range b.Timeouts() {
		if at != s.timeouts[i].at {
			left := time.Duration(min(at-n.env.Now().UnixMicro(), int64(sim.MaxTime/time.Microsecond))) * time.Microsecond
			s.timeouts[i] = timeout{at, n.env.Elapsed() + max(left, time.Microsecond)}
		}
	}
	if writes.Committed || writes.Prepared {
		n.committed(s, writes)
	}
	// CREATE INDEX CONCURRENTLY waits for old snapshots, and must not wait for the one that stands for the unflushed log.
	if writes.Flushed || b.State() == pgserver.Waits && b.Wait() == "virtualxid" {
		n.log.flush()
	}
	switch {
	case !b.State().Held():
		s.held = 0
		n.noteWait(s)
	case s.holds != b.Holds():
		s.holds = b.Holds()
		n.hold(s)
	}
	n.checkInvariants()
}
