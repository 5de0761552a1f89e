package postgres

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// faults are those of a database that have begun and not ended.
type faults struct {
	losses    []*commitLoss
	delays    []*delay
	limits    []*limit
	shutDowns int
	failover  *failover

	// These are set until the node has acted on them.
	promotion    *failover
	addressMoved bool // from the old primary to the new one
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

// LoseCommit implements [ability.Database].
func (d hosted) LoseCommit(after bool, times int, hit func()) (end func()) {
	return enlist(&d.faults.losses, &commitLoss{after, times, hit})
}

// LimitSessions implements [ability.Database].
func (d hosted) LimitSessions(most int, hit func()) (end func()) {
	return enlist(&d.faults.limits, &limit{most, hit})
}

// Slow implements [ability.Database].
func (d hosted) Slow(rate uint32, longest time.Duration, hit func()) (end func()) {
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

// ShutDown implements [ability.Database].
func (d hosted) ShutDown() (end func()) {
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
		n.world.NoteEffect(int(n.id), faultkind.DBFull, "has too many clients, and refuses "+n.world.Name(s.peer))
	}
	return i >= 0
}
