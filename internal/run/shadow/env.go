package shadow

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// An apartEnv is the [sim.Env] of a second node.
type apartEnv struct {
	actor  *engine.Actor
	now    time.Duration
	disk   *simdisk.Disk
	timers []*apartTimer
	draws  *choice.Stream
}

// An apartTimer fires only in [apartEnv.fireTimer].
type apartTimer struct {
	env *apartEnv
	due time.Duration // never while it is stopped
	f   func()
}

func (t *apartTimer) Reset(d time.Duration) { t.due = t.env.now + min(max(d, 0), sim.MaxTime) }
func (t *apartTimer) Stop()                 { t.due = engine.Never }

// fireTimer fires the timer that is due first, if any is set.
func (e *apartEnv) fireTimer() {
	if len(e.timers) == 0 {
		return
	}
	first := slices.MinFunc(e.timers, func(a, b *apartTimer) int { return cmp.Compare(a.due, b.due) })
	if first.due == engine.Never {
		return
	}
	e.now, first.due = first.due, engine.Never
	first.f()
}

func (e *apartEnv) NewTimer(f func()) sim.Timer {
	t := &apartTimer{env: e, due: engine.Never, f: f}
	e.timers = append(e.timers, t)
	return t
}

// Rand makes no choice of the run, whose later answers would change.
func (e *apartEnv) Rand(string) *choice.Stream {
	if e.draws == nil {
		e.draws = choice.NewStream(choice.Seed(e.now), "rand", e.actor.Name)
	}
	return e.draws
}

func (e *apartEnv) After(d time.Duration, f func()) { e.NewTimer(f).Reset(d) }
func (e *apartEnv) ID() sim.NodeID                  { return e.actor.ID() }
func (e *apartEnv) Now() time.Time                  { return e.actor.Clock.Wall(e.now) }
func (e *apartEnv) Elapsed() time.Duration          { return e.actor.Clock.Monotonic(e.now) }
func (e *apartEnv) Disk() storage.Disk              { return e.disk }
func (*apartEnv) Halt(reason error)                 { panic(reason) }
func (*apartEnv) Buggify(string) bool               { return false }
func (*apartEnv) Send(sim.NodeID, sim.Message)      {}
func (*apartEnv) Log(string, ...any)                {}
func (*apartEnv) Role(string, ...any)               {}
func (*apartEnv) Always(string, bool)               {}
func (*apartEnv) Sometimes(string, bool)            {}
func (*apartEnv) Point(string)                      {}
