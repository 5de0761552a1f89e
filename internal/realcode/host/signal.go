package host

import (
	"fmt"
	"os"
	"syscall"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
)

// Signal sends a signal, such as [os.Interrupt] or [syscall.SIGHUP], to the program of a machine.
func (w *Host) Signal(id engine.NodeID, signal os.Signal) {
	const last = 64
	a := w.actor(id)
	number, ok := signal.(syscall.Signal)
	switch {
	case !ok || number < 1 || number > last:
		panic(fmt.Sprintf("sim: Signal(%v, %v): want a syscall.Signal from 1 to %d", id, signal, last))
	case a.Up && a.program != nil:
		a.sendSignal(number)
	case a.Up && !a.IsProcess():
		panic(fmt.Sprintf("sim: Signal(%v, %v): %s has no program: want a machine", id, signal, a.Name))
	}
}

func (a *actor) sendSignal(signal syscall.Signal) {
	w := a.host
	w.MarkFault()
	w.AddToHash(uint64(w.Now())^engine.HashText("signal"), uint64(a.ID())<<48|uint64(signal)<<8|3)
	cause := w.Cause()
	w.SetCause(w.Record(w.Now(), engine.FaultEvent, cause, a.ID(), 0, "signal", "gets "+signalName(signal)))
	a.program.signal(int(signal))
	w.SetCause(cause)
}

// signalName returns the name of one of the signals that supervisors send, and the description of any other.
func signalName(signal syscall.Signal) string {
	names := map[syscall.Signal]string{1: "SIGHUP", 2: "SIGINT", 3: "SIGQUIT", 9: "SIGKILL", 15: "SIGTERM"}
	if name := names[signal]; name != "" {
		return name
	}
	return fmt.Sprintf("signal %d (%v)", int(signal), signal)
}

// stop stops the program of a machine as a supervisor does: it sends SIGTERM, and SIGKILL if the program still runs after
// grace. Unless full is set, that is at the time of [engine.World.EndDelays] at the latest. It does not wait for that. The
// program may exit with any code, and is down until it is restarted. Its kernel stays up, so no data is lost.
//
// Stopping a machine that is down cancels its restart.
func (a *actor) stop(grace time.Duration, full bool) {
	w := a.host
	switch {
	case !a.Up:
		a.Exits++
		return
	case a.Stopping == engine.NotStopping:
		a.sendSignal(syscall.SIGTERM)
	}
	a.Stopping = engine.StaysDown
	stopped := a.Life()
	grace = min(grace, engine.MaxTime)
	if full {
		a.server.StopEnds = w.Now() + grace
	} else {
		grace = w.UntilDelaysEnd(w.Now(), grace, 0)
	}
	w.At(w.Now()+grace, func() {
		if a.Life() == stopped {
			a.overruns = append(a.overruns, overrun{w.Now(), grace})
			a.sendSignal(syscall.SIGKILL)
		}
	})
}

// An overrun is a stop whose grace period has run out.
type overrun struct{ at, grace time.Duration }

// GraceSpent returns the grace period after which a stop has become this ending of a server, or 0 if it is another.
func (w *Host) GraceSpent(id engine.NodeID, e life.Ending) time.Duration {
	for _, o := range w.actor(id).overruns {
		if e.How == life.ByKill && e.Began < o.at && o.at <= e.At {
			return o.grace
		}
	}
	return 0
}

// KeepGracePeriods lets those of all stops go on after the faults have ended. Otherwise a program that takes seconds to
// shut down is mostly killed, and a test of graceful stops has none.
func (w *Host) KeepGracePeriods() { w.fullGrace = true }
