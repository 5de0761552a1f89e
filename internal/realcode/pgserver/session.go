//seedbed:allow a backend shares its signals with the test

package pgserver

import (
	"fmt"
	"slices"
	"syscall"

	"seedbed.example/internal/realcode/pgwire"
)

// Process IDs. Those of Linux are smaller.
const (
	// FirstPID is that of the test's own session. The nth session of a run has the nth after it.
	FirstPID = 5_000_000
	// witnessPID is that of the session that keeps an earlier snapshot: see [Unflushed].
	witnessPID = firstSharedPID - 1
	// firstSharedPID is the first of the backends that serve one session after another.
	firstSharedPID = 1_000_000_000
)

// mostSpare limits the processes that wait for another session.
const mostSpare = 32

// Begin begins the nth session of a run. Its answer to the startup message is in Output. If it was refused, the backend
// has ended.
func (s *Server) Begin(n int, startup *pgwire.Startup, random uint64) *Backend {
	b := s.takeBackend(n, startup.Bytes(), random)
	for b.slot.spoiled != 0 && b.State() != Ended {
		b.End()
		b = s.takeBackend(n, startup.Bytes(), random)
	}
	if b.State() != Ended {
		b.slot.inSession, b.slot.watched = 1, 1
	}
	b.Output = slices.Clone(b.greeting)
	return b
}

// takeBackend returns a spare backend that has answered the same startup message, or a new one.
func (s *Server) takeBackend(n int, startup []byte, random uint64) *Backend {
	var b *Backend
	for i, spare := range slices.Backward(s.spare) {
		if spare.startup == string(startup) {
			b = spare
			s.spare = slices.Delete(s.spare, i, i+1)
			break
		}
	}
	switch {
	case b != nil:
	case s.own:
		b = s.fork(FirstPID+int32(n), startup)
	default:
		s.forks++
		b = s.fork(firstSharedPID+s.forks, startup)
	}
	if b.State() != Ended {
		if err := b.renew(random); err != nil {
			s.fail(fmt.Errorf("beginning a session: %w", err))
		}
	}
	return b
}

// renew makes the random numbers and the timeouts of a backend those of a new session.
func (b *Backend) renew(random uint64) error {
	b.slot.random, b.slot.renew = random, 1
	_, err := b.exchange(query(fmt.Sprintf("set seed = '0.%09d'", random%1e9)))
	b.TakeWrites()
	return err
}

// Finish ends the session of a backend that has answered all requests. Starting one takes far longer than a request, so
// it is kept for another session if that is possible.
func (s *Server) Finish(b *Backend, inTransaction bool) {
	if s.own || len(s.spare) >= mostSpare {
		b.End()
		return
	}
	b.leaveSession()
	b.slot.signals.And(^uint64(1<<syscall.SIGINT | 1<<syscall.SIGALRM))
	requests := [][]byte{query("discard all"), query(flushStatistics)}
	if inTransaction {
		requests = slices.Insert(requests, 0, query("rollback"))
	}
	if _, err := b.exchange(requests...); err != nil {
		b.End()
		return
	}
	s.spare = append(s.spare, b)
}

const flushStatistics = "select pg_catalog.pg_stat_force_next_flush()"
