//seedbed:allow it runs a real server

package pgserver

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"seedbed.example/internal/realcode/pgwire"
)

const (
	// turnLimit is the real time that a turn may take. It is less than that after which a run counts as stuck.
	turnLimit = 9 * time.Second
	// outputLimit is the number of bytes that a backend may send in one turn.
	outputLimit = 256 << 20
)

// A Backend is the process of one session.
type Backend struct {
	// Output has what it has sent. The caller removes that.
	Output []byte

	server   *Server
	slot     *slot // its own copy when the backend has ended
	index    int
	socket   socket
	input    []byte // that the socket has had no room for
	hangUp   bool   // the socket is closed after the input
	startup  string
	greeting []byte        // its answer to that
	busy     time.Duration // the real time of the turns since it has last waited for anything
}

// State returns why the backend has ended its last turn.
func (b *Backend) State() State {
	if b.server.err != nil {
		return Ended
	}
	return b.slot.state
}

// Wait returns the name of the wait event, such as "ClientRead" or "transactionid", in the state [Waits].
func (b *Backend) Wait() string { return string(text(b.slot.wait[:])) }

// Idle reports whether the backend waits for its client.
func (b *Backend) Idle() bool { return b.waitsFor("ClientRead") }

func (b *Backend) waitsFor(event string) bool {
	return b.State() == Waits && string(text(b.slot.wait[:])) == event
}

// Statement returns the beginning of the text that it executes.
func (b *Backend) Statement() string { return string(text(b.slot.query[:])) }

func text(field []byte) []byte {
	text, _, _ := bytes.Cut(field, []byte{0})
	return text
}

// PID returns the process ID that PostgreSQL sees.
func (b *Backend) PID() int32 { return b.slot.pid }

// Send sends it a copy of data, which it reads in its next turn.
func (b *Backend) Send(data []byte) { b.input = append(b.input, data...) }

// HangUp ends its input.
func (b *Backend) HangUp() { b.hangUp = true }

// Signal sends it a signal, which it handles in its next turn.
func (b *Backend) Signal(signal syscall.Signal) { b.slot.signals.Or(1 << signal) }

// Signaled reports whether it can handle a signal, as when it has got a lock or a notification. In the state [Commits] it
// can't.
func (b *Backend) Signaled() bool {
	return b.State() != Ended && b.State() != Commits && b.slot.signals.Load() != 0
}

// WakeAt returns the time on the monotonic clock at which it stops to wait by itself, if there is one.
func (b *Backend) WakeAt() (elapsed time.Duration, ok bool) {
	return time.Duration(b.slot.wakeAt-monotonicOrigin) * time.Microsecond, b.slot.wakeAt != 0
}

// Timeouts returns when its timeouts end, in microseconds since 1970. Those that are not active are 0.
func (b *Backend) Timeouts() *[Timeouts]int64 { return &b.slot.timeouts }

// Expire ends one of them, whatever the wall clock shows.
func (b *Backend) Expire(timeout int) {
	b.slot.alarmAt = max(b.slot.alarmAt, b.slot.timeouts[timeout])
	b.Signal(syscall.SIGALRM)
}

// Run lets the backend run until only a later event can let it go on.
func (b *Backend) Run() {
	if b.busy > turnLimit && b.slot.inSession != 0 {
		b.server.fail(errEndless)
	}
	began := time.Now()
	b.run(began)
	if b.State() == Computes || b.State() == Sends {
		b.busy += time.Since(began)
	} else {
		b.busy = 0
	}
}

var errEndless = fmt.Errorf("a request has not ended within %v of real time. Computing takes next to no virtual time, "+
	"so no timeout ends it", turnLimit)

func (b *Backend) run(began time.Time) {
	for b.State() != Ended {
		if len(b.input) > 0 {
			if b.input = b.input[b.socket.write(b.input):]; len(b.input) == 0 {
				b.input = nil
			}
		}
		if b.hangUp && len(b.input) == 0 {
			b.socket.closeWrite()
		}
		atomic.StoreUint32(&b.slot.turn, 1)
		wake(&b.slot.turn)
		b.await(began)
		switch {
		case b.waitsFor("ClientWrite"), b.Idle() && len(b.input) > 0:
		case b.State() == Waits && waitsForBackground(b.Wait()):
			b.server.runIdle(b)
			time.Sleep(time.Millisecond)
		default:
			return
		}
	}
}

// waitsForBackground reports whether a wait event ends through a process that runs in real time.
func waitsForBackground(event string) bool {
	return strings.HasPrefix(event, "Checkpoint") || event == "ProcSignalBarrier" || event == "RegisterSyncRequest"
}

// runIdle lets the idle backends answer a barrier.
func (s *Server) runIdle(except *Backend) {
	for _, b := range s.backends {
		if b != nil && b != except && b.Idle() && b.Signaled() && len(b.input) == 0 {
			b.Run()
			b.Signal(syscall.Signal(0)) // its session may have something to look at
		}
	}
}

// await waits for the end of a turn, and reads what the backend has sent.
func (b *Backend) await(began time.Time) {
	s := b.server
	for s.err == nil {
		awaitChange(&b.slot.turn, 50*time.Millisecond)
		running, pid := atomic.LoadUint32(&b.slot.turn) != 0, int(atomic.LoadInt32(&b.slot.realPID))
		switch {
		case time.Since(began) > turnLimit && (running || waitsForBackground(b.Wait())):
			s.fail(errEndless)
		case !running:
			b.receive()
			return
		case s.ctx.Err() != nil:
			s.fail(s.ctx.Err())
		case pid != 0 && !exists(pid) && atomic.LoadUint32(&b.slot.turn) != 0:
			s.fail(fmt.Errorf("a backend has crashed or was killed: %s", s.log()))
		}
	}
}

func (b *Backend) receive() {
	for full := true; full; {
		b.Output = slices.Grow(b.Output, 8192)
		room := b.Output[len(b.Output):cap(b.Output)]
		n, _ := b.socket.Read(room)
		b.Output, full = b.Output[:len(b.Output)+n], n == len(room)
	}
	if b.slot.alarmAt = 0; len(b.Output) > outputLimit {
		b.server.fail(errors.New("a result has more than 256 MB"))
	}
	if b.slot.state == Ended {
		b.forget()
	}
}

// forget frees the slot of a backend that has ended.
func (b *Backend) forget() {
	s := b.server
	b.socket.close()
	b.slot.state = Ended
	b.slot = &slot{
		state: Ended, pid: b.slot.pid, wrote: b.slot.wrote, commits: b.slot.commits, prepares: b.slot.prepares,
		flushes: b.slot.flushes, unsimulated: b.slot.unsimulated,
	}
	s.backends[b.index] = nil
	s.spare = slices.DeleteFunc(s.spare, func(other *Backend) bool { return other == b })
}

// fork starts a backend, and lets it answer a startup message.
func (s *Server) fork(pid int32, startup []byte) *Backend {
	b := &Backend{server: s, slot: &slot{state: Ended}, startup: string(startup)}
	if !slices.Contains(s.backends, nil) && len(s.spare) > 0 {
		s.spare[0].End()
	}
	if b.index = slices.Index(s.backends, nil); b.index < 0 {
		s.fail(errors.New("there are more backends than max_connections allows"))
	}
	if s.err != nil {
		return b
	}
	fresh := &s.slots[b.index]
	*fresh = slot{turn: 1, pid: pid, random: uint64(pid)}
	s.page.used.Store(max(s.page.used.Load(), int32(b.index+1)))
	s.page.offered.Store(int32(b.index + 1))
	var err error
	if b.socket, err = dial(s.home.socketDir() + "/.s.PGSQL.5432"); err != nil {
		s.fail(fmt.Errorf("the server has ended: %w: %s", err, s.log()))
		return b
	}
	b.slot, s.backends[b.index] = fresh, b
	b.await(time.Now())
	b.Send(startup)
	if b.Run(); b.State() != Ended && !b.Idle() {
		s.fail(fmt.Errorf("a new session waits for %s before it has begun", b.Wait()))
	}
	b.greeting, b.Output = b.Output, nil
	return b
}

// End ends the process. What it has not committed is rolled back, unless [Backend.Proceed] has let it go on with a commit.
func (b *Backend) End() {
	b.input = nil
	b.leaveSession() // it commits when it drops its temporary tables
	if b.slot.holding != 0 {
		b.Abandon()
	}
	b.Signal(syscall.SIGTERM)
	if b.Run(); b.State() == Ended {
		return
	}
	// It drops its temporary tables, and waits for a lock of another one.
	b.server.fail(fmt.Errorf("a session that was ended still waits for %s", b.Wait()))
}

// ErrWaits is the error of a request of the test itself that would have to wait for a lock, or for time to pass.
var ErrWaits = errors.New("the query would have to wait, for example for a session that has locked a whole table")

// exchange sends requests of the test itself, and returns the answers. A request that would wait is canceled.
func (b *Backend) exchange(requests ...[]byte) (answers []pgwire.Message, err error) {
	for _, request := range requests {
		b.Send(request)
	}
	canceled := 0
	for b.Run(); b.State() != Ended && !b.Idle(); b.Run() {
		if canceled++; canceled > 100 {
			b.server.fail(errors.New("a query of the test waits, and can't be canceled"))
		}
		err = ErrWaits
		b.Signal(syscall.SIGINT)
	}
	for m, rest := pgwire.Cut(b.Output); m != nil; m, rest = pgwire.Cut(rest) {
		if answers = append(answers, m); m.Type() == 'E' && err == nil {
			err = pgwire.ReadError(m)
		}
	}
	if b.Output = nil; b.server.err != nil {
		return nil, b.server.err
	}
	if b.State() == Ended && err == nil {
		err = errors.New("the session has ended")
	}
	return answers, err
}

func query(sql string) []byte { return pgwire.New('Q', sql) }
