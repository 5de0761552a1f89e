package postgres

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
	"seedbed.example/internal/realcode/tcp"
)

// One node plays both servers of a failover, and the address that a client has dialed says which of them it reaches.
// No session survives: PostgreSQL can't become a standby without a restart.

// A failover lasts from the end of the old primary until the name leads to the new one.
type failover struct {
	silent bool // the old primary's machine is lost; otherwise it comes back as a standby
}

// FailOver implements [ability.Database].
func (d hosted) FailOver(silent bool, hit func()) (end func()) {
	if d.faults.failover != nil { // there is no primary that could fail
		return func() {}
	}
	hit()
	f := &failover{silent}
	d.faults.failover, d.faults.promotion = f, f
	if silent {
		d.noteFailover("fails over: its primary goes silent, and no client is told")
	} else {
		d.noteFailover("fails over: its primary ends all sessions and restarts as a read-only standby, " +
			"to which the name still leads")
	}
	return func() {
		d.faults.failover = nil
		d.moveName(f)
	}
}

// noteFailover adds a step of a failover to the trace, and lets the node act on it.
func (d *Database) noteFailover(text string) {
	d.world.NoteEffect(int(d.id), faultkind.Failover, text)
	if d.node != nil {
		d.node.soon()
	}
}

// moveName lets new connections reach the new primary.
func (d *Database) moveName(f *failover) {
	former, fate := ability.Reachable, "stay on the old primary, which is read-only"
	if f.silent {
		former, fate = ability.Silent, "get no answer, for good"
	}
	ip, moved := d.world.MoveName(int(d.id), former)
	if moved {
		d.noteFailover(fmt.Sprintf("now resolves to the new primary at %v, but open connections %s", ip, fate))
		return
	}
	d.faults.addressMoved = true
	d.noteFailover("has a static address, which now moves to the new primary")
}

// silent reports whether no server is at the address.
func (d *Database) silent() bool { return d.faults.failover != nil && d.faults.failover.silent }

// reachesStandby reports whether a new connection is one to an old primary.
func (d *Database) reachesStandby(conn *tcp.Conn) bool {
	return d.faults.failover != nil || d.world.IsFormerAddress(conn.Local().Addr())
}

// followFailover does what a failover has left to the node, which may have been paused or down.
func (n *node) followFailover() {
	if n.faults.promotion != nil {
		n.promote(n.faults.promotion)
		n.faults.promotion = nil
	}
	if n.faults.addressMoved {
		n.faults.addressMoved = false
		for _, s := range n.sessions {
			if s.standby { // the new primary does not know its connection
				s.abort()
			}
		}
	}
}

// promote ends the old primary, and gives the data the state that a synchronous standby has.
func (n *node) promote(f *failover) {
	switch {
	case n.listener == nil:
	case f.silent:
		n.vanish()
	default:
		n.shutDown()
	}
	n.log.flush()
	// A standby has only what is in the log, as a server has after a crash.
	n.recoverWith(pgserver.SkipsValues)
}

// vanish ends all sessions. The clients are not told, because a silent node sends nothing.
func (n *node) vanish() {
	for _, s := range n.sessions {
		if s.commits() { // the standby may have got it
			s.written = n.env.Rand("failover").Shrinkable().N(2) == 1
		}
	}
	n.cutOff()
	for _, s := range n.sessions {
		n.noteEnd(s, "has ended with the old primary")
		s.over = true
		s.abort()
	}
	n.listener.Close()
	n.listener = nil
}

// dismissStandbySession ends one, if there is any, and reports whether it has. The two servers share the backends of
// the real one, but the sessions of the standby must not fill the primary.
func (n *node) dismissStandbySession() bool {
	i := slices.IndexFunc(n.sessions, func(s *session) bool { return s.standby && s.backend != nil })
	if i < 0 {
		return false
	}
	n.endBackend(n.sessions[i])
	n.sessions[i].abort()
	return true
}

// reportSetting returns a message ParameterStatus as the server of the session would send it.
func (s *session) reportSetting(m pgwire.Message) pgwire.Message {
	const name = "in_hot_standby"
	if s.standby && m.Fields().Text() == name {
		return pgwire.New('S', name, "on")
	}
	return m
}
