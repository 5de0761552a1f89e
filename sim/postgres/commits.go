package postgres

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/realcode/pgserver"
)

// commit lets a backend go on that has waited for the disk, unless a fault comes first.
func (n *node) commit(s *session) {
	s.written = false // a crash at this point is one before the commit
	n.env.Point(ability.BeforeCommit)
	n.countForLosses(s)
	f := s.losing
	if f != nil && !f.after {
		s.losing = nil
		s.backend.Signal(sigterm)
		s.backend.Abandon()
		n.lose(s, f, "before its commit, which is rolled back")
		return
	}
	// Only the rows of the configured database can be taken back.
	s.asynchronous = s.backend.Asynchronous() && s.database() == n.address.database
	if s.asynchronous {
		n.beforeAsynchronousCommit(s)
	}
	s.backend.Proceed()
}

// countForLosses counts a commit that is about to happen, and gives the session the fault that has waited for it.
func (n *node) countForLosses(s *session) {
	n.faults.losses = slices.DeleteFunc(n.faults.losses, func(f *commitLoss) bool {
		f.times--
		if f.times == 0 {
			s.losing = f
		}
		return f.times == 0
	})
}

// committed is called when a session has committed or prepared a transaction that has written.
func (n *node) committed(s *session, writes pgserver.Writes) {
	n.log.add(s.asynchronous)
	if writes.Committed {
		n.unchecked = true
		n.countCommits(1)
	}
	f := s.losing
	if f != nil {
		s.losing = nil
		n.lose(s, f, "after its commit, which has succeeded but is never acknowledged")
	}
	n.checkInvariants()
	n.env.Point(ability.AfterCommit)
}

func (n *node) lose(s *session, f *commitLoss, when string) {
	f.hit()
	if s.transcript != nil {
		n.world.NoteEffect(int(n.id), faultkind.DBCommit, fmt.Sprintf("loses its connection to %s just %s", n.nameOf(s), when))
	}
	s.abort()
}
