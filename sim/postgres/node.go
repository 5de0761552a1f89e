package postgres

import (
	"net/netip"
	"slices"
	"time"

	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
	"seedbed.example/internal/realcode/tcp"
	"seedbed.example/sim"
)

// A node is one life of the server's machine: a TCP stack, and a relay between its connections and real backends. A
// crash may interrupt it wherever it calls its Env, so at these places no backend is in the middle of a turn.
type node struct {
	*Database
	env      sim.Env
	stack    *tcp.Stack
	listener *tcp.Listener // nil while the server is shut down
	peers    map[netip.Addr]sim.NodeID
	timer    sim.Timer
	salt     uint64
	ready    time.Duration // until then it says that it is starting
}

// startTime is how long a server that starts again refuses connections with an error.
const startTime = 20 * time.Millisecond

// Start implements [sim.Node].
func (n *node) Start(env sim.Env) {
	n.env, n.peers, n.node = env, make(map[netip.Addr]sim.NodeID), n
	n.timer = env.NewTimer(n.serve)
	n.setClock()
	n.cutOff()
	for _, s := range n.sessions {
		n.noteEnd(s, "has ended with the server")
	}
	n.sessions = nil
	n.boots++
	if n.boots > 1 {
		n.recover()
	}
	env.Log("PostgreSQL %s starts", n.server.Version())
	n.salt = env.Rand(saltTopic).N(1 << 62)
	n.stack = tcp.New(tcpHost{n}, n.boots*golden)
	if n.boots == 1 && n.faults.shutDowns == 0 {
		n.listen(0)
	}
	n.serve()
}

// saltTopic is that of the choice from which all random numbers of the server follow.
const saltTopic = "sessions"

const golden = 0x9e3779b97f4a7c15

func (n *node) listen(startTime time.Duration) {
	n.listener = n.stack.Listen(netip.AddrPortFrom(netip.Addr{}, n.address.port), 4096)
	n.ready = n.env.Elapsed() + startTime
	n.server.Start(n.env.Now())
}

// Receive implements [sim.Node].
func (n *node) Receive(from sim.NodeID, m sim.Message) {
	if segment, ok := m.(*tcp.Segment); ok && !n.silent() {
		n.peers[segment.From.Addr()] = from.Node()
		n.stack.Receive(segment)
		n.serve()
	}
}

// A tcpHost implements [tcp.Host].
type tcpHost struct{ n *node }

func (h tcpHost) Send(s *tcp.Segment) {
	if !h.n.silent() {
		h.n.env.Send(h.n.peers[s.To.Addr()], s)
	}
}

func (h tcpHost) KeepsConnections() bool { return h.n.world.KeepsConnections() }
func (h tcpHost) Elapsed() time.Duration { return h.n.env.Elapsed() }
func (h tcpHost) NewTimer(f func()) tcp.Timer {
	return h.n.env.NewTimer(func() {
		f()
		h.n.serve()
	})
}

// Reset resets the connection of a segment that the server does not receive.
func (d hosted) Reset(lost *tcp.Segment) {
	n := d.node
	if _, known := n.peers[lost.From.Addr()]; known {
		tcpHost{n}.NewTimer(func() { n.stack.Reset(lost) }).Reset(0)
	}
}

// soon makes the node look at its state, from outside of its handlers.
func (n *node) soon() { n.timer.Reset(0) }

func (n *node) setClock() { n.server.SetClock(n.env.Now(), n.env.Elapsed()) }

// serve does all that can be done now.
func (n *node) serve() {
	n.setClock()
	n.followFailover()
	down := n.faults.shutDowns > 0 || n.silent()
	switch {
	case down && n.listener != nil:
		n.shutDown()
		n.server.ShutDownCleanly()
	case !down && n.listener == nil:
		n.listen(startTime)
	}
	for n.listener != nil && n.listener.Ready() {
		conn := n.listener.Accept()
		peer := n.peers[conn.Remote().Addr()]
		s := &session{conn: conn, remote: conn.Remote(), peer: peer, life: n.world.Actor(peer).Life()}
		s.standby = n.reachesStandby(conn)
		s.keepAlive(pgserver.TCP{})
		n.sessions = append(n.sessions, s)
	}
	if n.log.due() <= n.env.Elapsed() {
		n.log.flush()
	}
	n.checkInvariants()
	for again := true; again && len(n.world.Violations()) == 0; {
		again = slices.ContainsFunc(n.sessions, n.advance)
	}
	n.checkServer("")
	next := n.log.due()
	for _, s := range n.sessions {
		s.flush()
		next = min(next, s.due())
	}
	n.sessions = slices.DeleteFunc(n.sessions, func(s *session) bool { return s.over && s.conn == nil })
	if n.timer.Stop(); next != never {
		n.timer.Reset(next - n.env.Elapsed())
	}
	n.stack.Flush()
}

// shutDown is PostgreSQL's fast shutdown, up to its checkpoint.
func (n *node) shutDown() {
	n.listener.Close()
	n.listener = nil
	for _, s := range n.sessions {
		if s.commits() { // it is too late to stop that
			n.proceed(s)
			n.run(s)
		}
	}
	open := slices.DeleteFunc(slices.Clone(n.sessions), func(s *session) bool { return s.backend == nil })
	n.endBackends()
	n.log.flush()
	for _, s := range open {
		n.noteEnd(s, "ends, because the server shuts down")
		if s.streamed == 0 { // otherwise the client is in the middle of a row
			n.send(s, pgwire.Fatal("57P01", "terminating connection due to administrator command"))
		}
	}
	for _, s := range n.sessions {
		s.over = true
	}
}

// signaled reports whether a backend has something to do.
func (d *Database) signaled() bool {
	return slices.ContainsFunc(d.sessions, func(s *session) bool { return s.backend != nil && s.backend.Signaled() })
}
