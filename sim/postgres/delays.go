package postgres

import (
	"fmt"
	"time"

	"seedbed.example/internal/realcode/pgserver"
)

// chooseHolds says where a request may be slow.
func (n *node) chooseHolds(s *session) {
	statements, row := 0, 0
	if len(n.faults.delays) > 0 {
		statements = 8 // a function can run thousands
		// A statement that stops with some of its rows locked can deadlock with another.
		rows := []int{0, 2, 3, 10}
		row = rows[n.env.Rand("rows").Shrinkable().N(uint64(len(rows)))]
	}
	s.backend.HoldStatements(statements)
	s.backend.HoldRow(row)
}

// hold decides how long a backend stays where it is held. A commit always takes as long as an fsync, so that the requests
// of other sessions can come between a statement and its commit.
func (n *node) hold(s *session) {
	var length time.Duration
	s.slowed = false
	switch s.backend.State() {
	case pgserver.BeginsStatement:
		length = n.slowness(s, "slow statements", "after it has taken its snapshot")
	case pgserver.WritesRow:
		length = n.slowness(s, "slow rows", "between two rows")
	case pgserver.Computes:
		length = n.server.Ahead()
	case pgserver.Commits:
		length = n.slowness(s, "slow statements", "while its commit waits for the disk")
		length += n.env.Rand("commits").Shrinkable().Between(100*time.Microsecond, 500*time.Microsecond)
		s.written = s.slowed && n.env.Rand("slow commits").Shrinkable().N(2) == 1
	}
	s.held = max(n.env.Elapsed()+length, 1)
}

// slowness returns by how much the faults delay a backend.
func (n *node) slowness(s *session, topic, where string) (length time.Duration) {
	for _, f := range n.faults.delays {
		draw := n.env.Rand(topic).Shrinkable()
		if draw.Occurs(f.rate) {
			f.hit()
			length += draw.Between(f.longest/4, f.longest)
			s.slowed = true
		}
	}
	if s.slowed && s.transcript != nil {
		n.note(s, false, true, s.running().With(fmt.Sprintf("is slow for %v, %s", length.Round(time.Microsecond), where)))
	}
	return length
}

// proceed ends the time for which a backend is held.
func (n *node) proceed(s *session) {
	if s.commits() {
		n.commit(s)
	} else {
		s.backend.Proceed()
	}
	s.held = 0
}
