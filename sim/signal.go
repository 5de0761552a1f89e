package sim

import (
	"fmt"
	"os"
	"syscall"
	"time"
)

// Signal sends a signal, such as [os.Interrupt] or [syscall.SIGHUP], to the program of a machine. The program gets it
// through package os/signal. Otherwise it has the effect that it has on a Go program on Linux. A program that dies of a
// signal is started again after [Options.RestartAfter]; use [World.Stop] to keep it down.
//
// Signal has no effect if the program is not running. It panics if the node is a server but no machine.
func (w *World) Signal(id NodeID, signal os.Signal) {
	const last = 64
	a := w.actor(id)
	number, ok := signal.(syscall.Signal)
	switch {
	case !ok || number < 1 || number > last:
		panic(fmt.Sprintf("sim: Signal(%v, %v): want a syscall.Signal from 1 to %d", id, signal, last))
	case a.state == up && a.program != nil:
		a.sendSignal(number)
	case a.state == up && a.newNode != nil:
		panic(fmt.Sprintf("sim: Signal(%v, %v): %s has no program: want a machine", id, signal, a.name))
	}
}

func (a *actor) sendSignal(signal syscall.Signal) {
	w := a.world
	w.markFault()
	w.hash.add(uint64(w.now)^hashText("signal"), uint64(a.id)<<48|uint64(signal)<<8|3)
	cause := w.cause
	w.cause = w.trace.add(w.now, FaultEvent, cause, a.id, 0, "signal", "gets "+signalName(signal))
	a.program.signal(int(signal))
	w.cause = cause
}

// signalName returns the name of one of the signals that supervisors send, and the description of any other.
func signalName(signal syscall.Signal) string {
	names := map[syscall.Signal]string{1: "SIGHUP", 2: "SIGINT", 3: "SIGQUIT", 9: "SIGKILL", 15: "SIGTERM"}
	if name := names[signal]; name != "" {
		return name
	}
	return fmt.Sprintf("signal %d (%v)", int(signal), signal)
}

// stopping says whether [World.Stop] has asked a program to end, and what comes after that.
type stopping uint8

const (
	notStopping stopping = iota
	staysDown
	startsAgain
)

// Stop stops the program of a machine as a supervisor does: it sends SIGTERM, and SIGKILL if the program still runs
// after grace, or at the time of [World.EndDelays]. It does not wait for that. The program may exit with any code, and
// is down until [World.Restart]. Its kernel stays up, so no data is lost.
//
// Stopping a node that is down cancels its restart. A node that is no machine crashes instead.
func (w *World) Stop(id NodeID, grace time.Duration) { w.stop(id, grace, w.fullGrace) }

// stop is [World.Stop]. If full is set, the grace period may go on after the delays have ended.
func (w *World) stop(id NodeID, grace time.Duration, full bool) {
	a := w.actor(id)
	switch {
	case a.cached:
		w.Kill(id)
		return
	case !a.isMachine():
		w.Crash(id)
		return
	case a.state == down:
		a.exits++
		return
	case a.stopping == notStopping:
		a.sendSignal(syscall.SIGTERM)
	}
	a.stopping = staysDown
	life := a.life()
	grace = min(grace, MaxTime)
	if full {
		a.stopEnds = w.now + grace
	} else {
		grace = w.untilDelaysEnd(w.now, grace, 0)
	}
	w.At(w.now+grace, func() {
		if a.life() == life {
			a.overruns = append(a.overruns, overrun{w.now, grace})
			a.sendSignal(syscall.SIGKILL)
		}
	})
}

// An overrun is a stop whose grace period has run out.
type overrun struct{ at, grace time.Duration }

// GraceSpent returns the grace period after which a stop has become this ending of a server, or 0 if it is another.
func (w friendWorld) GraceSpent(id NodeID, e Ending) time.Duration {
	for _, o := range w.actor(id).overruns {
		if e.How == endedByKill && e.Began < o.at && o.at <= e.At {
			return o.grace
		}
	}
	return 0
}

// KeepGracePeriods lets those of all stops go on after the faults have ended. Otherwise a program that takes seconds to
// shut down is mostly killed, and a test of graceful stops has none.
func (w friendWorld) KeepGracePeriods() { w.fullGrace = true }

// StopsEnd returns when the last stop with a full grace period has ended, or will at the latest.
func (w friendWorld) StopsEnd() (end time.Duration) {
	for _, a := range w.actors[1:] {
		end = max(end, a.stopEnds)
	}
	return end
}

// stopped is called after the event in which a program has ended that was asked to.
func (a *actor) stopped(event uint64, next stopping) {
	a.haltReason = nil
	if t := a.world.trace; t != nil {
		t.Events[event-1].Name = "stop"
	}
	if next == startsAgain {
		a.world.boot(a)
	}
}
