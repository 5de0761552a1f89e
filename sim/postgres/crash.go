package postgres

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/internal/realcode/pgwire"
)

// A log is the state of the write-ahead log: which commits were acknowledged, and are not on the disk.
type log struct {
	unflushed *pgserver.Unflushed // nil if there are none
	commits   int
	flushAt   time.Duration // when the WAL writer gets to them
}

// due returns when the log is flushed, if nothing else happens.
func (l *log) due() time.Duration {
	if l.unflushed == nil {
		return never
	}
	return l.flushAt
}

func (l *log) flush() {
	if l.unflushed != nil {
		l.unflushed.Flush()
	}
	*l = log{}
}

// add adds a commit. One that is synchronous takes all earlier ones to the disk.
func (l *log) add(asynchronous bool) {
	if !asynchronous {
		l.flush()
	} else if l.unflushed != nil {
		l.commits++
	}
}

// beforeAsynchronousCommit decides when the disk gets a commit, unless it goes there with earlier ones. PostgreSQL promises
// that within three times wal_writer_delay.
func (n *node) beforeAsynchronousCommit(s *session) {
	if n.log.unflushed != nil {
		return
	}
	// Short delays lose only the last few commits, and long ones lose any at all if commits are rare.
	divisors := []time.Duration{0, 1, 1, 2, 3, 4, 16, 64, 256}
	divisor := divisors[n.env.Rand("WAL writer").Shrinkable().N(uint64(len(divisors)))]
	if divisor > 0 {
		n.log = log{unflushed: n.server.BeginUnflushed(), flushAt: n.env.Elapsed() + 3*s.backend.WALWriterDelay()/divisor}
	}
}

// cutOff ends all sessions after a crash. A commit that has waited for the disk may have reached it.
func (d *Database) cutOff() {
	d.server.Crash()
	for _, s := range d.sessions {
		if s.commits() && s.written {
			s.backend.Proceed()
			d.log.flush()
			if s.transcript != nil {
				d.note(s, true, true, pgwire.Remark("has its commit on the disk when the server ends, but it is never acknowledged"))
				s.transaction = nil
			}
		}
	}
	d.endBackends()
}

// recover is PostgreSQL's recovery after a crash.
func (n *node) recover() {
	n.recoverWith(pgserver.Loss(n.env.Rand("recovery").Shrinkable().N(uint64(pgserver.KindsOfLoss))))
}

func (n *node) recoverWith(loss pgserver.Loss) {
	tookBack, changes := n.server.Recover(n.log.unflushed, loss)
	var effects []string
	if tookBack && n.log.commits > 0 {
		effects = append(effects, "has lost "+prose.Count(n.log.commits, "commit")+
			" that it had acknowledged, since synchronous_commit is off")
	}
	for _, c := range changes {
		effects = append(effects, fmt.Sprintf("continues %s with %d instead of %d", c.Name, c.Next, c.Was))
	}
	if len(effects) > 0 {
		n.world.NoteEffect(int(n.id), "recovery", strings.Join(effects, "; it "))
	}
	n.log = log{}
	n.unchecked = true
}
