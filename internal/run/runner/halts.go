package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/guests"
	"seedbed.example/sim"
)

// awaitPrograms reports a node that halts, or a program that exits with an error, at every start, even if no client needs
// it. It may wait for any other server, so all of them are healed first.
func (r *recovery) awaitPrograms() {
	heal := func() { r.injector.Heal(r.servers) }
	// What Build has imposed on the servers outside the core remains.
	if r.setup.Heal != nil && len(r.core.healed) < len(r.servers) {
		heal = nil
	}
	r.awaitNodes(heal)
	r.awaitLastExit(heal)
	guests.Of(r.world).AwaitPrograms(r.claims.Bound, heal, r.claims.MayExit...)
}

// awaitNodes runs the world until the nodes that have halted stay up, and reports one that keeps halting instead.
func (r *recovery) awaitNodes(heal func()) {
	w := r.world
	// A node is right to refuse damaged data. A mere error of its disk has ended with the faults, and excuses nothing.
	doubtful := func(id sim.NodeID) bool {
		return life.Of(w, id).MayKeepHalting() && !life.Of(w, id).HasDamagedDisk() && !slices.Contains(r.setup.MayExit, id)
	}
	if heal == nil || !slices.ContainsFunc(r.servers, doubtful) {
		return
	}
	heal()
	healed, bound := w.Now(), min(r.patience.length(), sim.MaxTime/4)

	const interval = 100 * time.Millisecond
	end := min(healed+2*bound+engine.DefaultRestartAfter, sim.MaxTime)
	for w.Now() < end && !r.phases.over() && slices.ContainsFunc(r.servers, doubtful) {
		w.RunFor(interval)
		for _, id := range r.servers {
			reason := w.HaltReason(id)
			if reason == nil || r.phases.over() || !doubtful(id) || lastEnding(w, id).At <= healed+bound {
				continue
			}
			w.Violate(checkname.Liveness, "a server keeps halting", "%s keeps halting, even %v after fault injection stopped: %v%s",
				w.Name(id), bound, reason, audience.ForAuthor("\nIf that is intended, list it in Setup.MayExit."))
		}
	}
}

// lastEnding returns that of a server which has halted.
func lastEnding(w *engine.World, id sim.NodeID) life.Ending {
	endings := life.Of(w, id).Endings()
	return endings[len(endings)-1]
}

// awaitLastExit runs the world while programs keep exiting, as they may until a server that they need has ended its backoff, or
// until a lock has expired. What is left of the bound then belongs to [guests.Supervisor.AwaitPrograms].
func (r *recovery) awaitLastExit(heal func()) {
	w := r.world
	// A program whose starts hang exits only as often as its probe ends them.
	lately := max(r.claims.Bound, guests.Of(w).ProbeDelay())
	exitedLately := func(id sim.NodeID) bool {
		return !slices.Contains(r.claims.MayExit, id) && slices.ContainsFunc(life.Of(w, id).Endings(), func(e life.Ending) bool {
			return e.Err != nil && e.At > w.Now()-lately
		})
	}
	keepExiting := func() bool { return !r.phases.over() && slices.ContainsFunc(r.servers, exitedLately) }
	if !ability.Any(w, ability.Connect|ability.RunThreads) || !keepExiting() {
		return
	}
	end := r.phases.faultsEnd + r.patience.length() - r.claims.Bound
	for w.Now() < end && keepExiting() {
		w.RunFor(min(r.claims.Bound, end-w.Now()))
	}
	if heal == nil || !keepExiting() {
		return
	}

	late := r.patience.atDeadline()
	if late == nil {
		return
	}
	heal()
	began := w.Now()
	for late.GoesOn() && keepExiting() {
		w.RunFor(late.stride())
	}
	r.patience.noteRecovery(w.Now() - began - lately)
}
