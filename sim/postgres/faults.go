package postgres

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/pgserver"
	"seedbed.example/sim/choice"
)

// faults are those of a database that have begun and not ended.
type faults struct {
	losses    []*commitLoss
	delays    []*delay
	limits    []*limit
	shutDowns int
}

type commitLoss struct {
	after bool
	times int
	hit   func()
}

type delay struct {
	rate    choice.Rate
	longest time.Duration
	hit     func()
}

type limit struct {
	most int
	hit  func()
}

func enlist[T any](list *[]*T, fault *T) (end func()) {
	*list = append(*list, fault)
	return func() { *list = slices.DeleteFunc(*list, func(other *T) bool { return other == fault }) }
}

// LoseCommit implements [friend.Database].
func (d friendDatabase) LoseCommit(after bool, times int, hit func()) (end func()) {
	return enlist(&d.faults.losses, &commitLoss{after, times, hit})
}

// LimitSessions implements [friend.Database].
func (d friendDatabase) LimitSessions(most int, hit func()) (end func()) {
	return enlist(&d.faults.limits, &limit{most, hit})
}

// Slow implements [friend.Database].
func (d friendDatabase) Slow(rate uint32, longest time.Duration, hit func()) (end func()) {
	remove := enlist(&d.faults.delays, &delay{choice.Rate(rate), longest, hit})
	return func() {
		remove()
		for _, s := range d.sessions {
			if s.held != 0 && s.slowed && len(d.faults.delays) == 0 {
				s.held = 1
				d.node.soon()
			}
		}
	}
}

// ShutDown implements [friend.Database].
func (d friendDatabase) ShutDown() (end func()) {
	change := func(by int) {
		if d.faults.shutDowns += by; d.node != nil {
			d.node.soon()
		}
	}
	change(1)
	return func() { change(-1) }
}

// full reports whether a fault refuses another session.
func (n *node) full(s *session, open int) bool {
	i := slices.IndexFunc(n.faults.limits, func(l *limit) bool { return open >= l.most })
	if i >= 0 {
		n.faults.limits[i].hit()
		friend.Of(n.world).NoteEffect(int(n.id), "dbfull", "has too many clients, and refuses "+n.world.Name(s.peer))
	}
	return i >= 0
}

// statementsToHold returns how many statements of a request may be slow. A function can run thousands.
func (f *faults) statementsToHold() int {
	if len(f.delays) > 0 {
		return 8
	}
	return 0
}

// hold decides how long a statement or commit takes. A commit always takes as long as an fsync, so that the requests of
// other sessions can come between a statement and its commit.
func (n *node) hold(s *session, state pgserver.State) {
	var length time.Duration
	s.slowed = false
	for _, f := range n.faults.delays {
		if draw := n.env.Rand("slow statements"); draw.Occurs(f.rate) {
			f.hit()
			length, s.slowed = length+draw.Between(f.longest/4, f.longest), true
		}
	}
	if s.slowed && s.transcript != nil {
		what := "is slow for %v, after it has taken its snapshot"
		if state == pgserver.Commits {
			what = "is slow for %v, before it commits"
		}
		n.note(s, false, true, s.running()+" "+fmt.Sprintf(what, length.Round(time.Microsecond)))
	}
	if state == pgserver.Commits {
		length += n.env.Rand("commits").Between(100*time.Microsecond, 500*time.Microsecond)
	}
	s.held = max(n.env.Elapsed()+length, 1)
}

// proceed ends the time that a statement or commit takes.
func (n *node) proceed(s *session) {
	if s.backend.State() == pgserver.Commits {
		n.env.Point(friend.DatabasePoints[0])
		n.loseCommit(s)
	}
	s.held = 0
	s.backend.Proceed()
}

// loseCommit counts a commit that is about to happen, and begins the faults that wait for it.
func (n *node) loseCommit(s *session) {
	n.faults.losses = slices.DeleteFunc(n.faults.losses, func(f *commitLoss) bool {
		if f.times--; f.times == 0 {
			s.losing = f
		}
		return f.times == 0
	})
	if f := s.losing; f != nil && !f.after {
		s.losing = nil
		s.backend.Signal(sigterm)
		n.lose(s, f, "before its commit, which is rolled back")
	}
}

// committed is called when a session has committed a transaction that has written.
func (n *node) committed(s *session) {
	n.unchecked = true
	n.countCommits(1)
	if f := s.losing; f != nil {
		s.losing = nil
		n.lose(s, f, "after its commit: the client does not learn of it")
	}
	n.checkInvariants()
	n.env.Point(friend.DatabasePoints[1])
}

func (n *node) lose(s *session, f *commitLoss, when string) {
	f.hit()
	if s.transcript != nil {
		friend.Of(n.world).NoteEffect(int(n.id), "dbcommit", fmt.Sprintf("loses its connection to %s just %s", n.nameOf(s), when))
	}
	s.abort()
}
