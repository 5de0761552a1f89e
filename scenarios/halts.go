package scenarios

import (
	"slices"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// startTime is the virtual time in which a server that halts counts as not having started. It is shorter than
// [sim.DefaultRestartAfter].
const startTime = 100 * time.Millisecond

// start runs the beginning of the fault phase, and notes the servers that halt in it although their disks are sound.
// Machines are left to [sim.World.AwaitPrograms].
func (r *run) start(plan faults.Plan) bool {
	w := r.world
	if !w.RunUntil(min(r.origin+startTime, r.setup.Span)) {
		return false
	}
	failsEarly := func(e faults.Entry) bool {
		switch e.Fault.(type) {
		case faults.SyncFailure, faults.DiskFull, faults.DiskLimit, faults.ReadError, faults.WriteError, faults.Place:
			return e.At <= startTime
		}
		return false
	}
	if w.HasMachines() || slices.ContainsFunc(plan, failsEarly) {
		return true
	}
	for _, id := range r.servers {
		if w.HaltReason(id) != nil && !slices.Contains(r.setup.MayExit, id) {
			r.unstarted = append(r.unstarted, id)
		}
	}
	return true
}

// awaitStarts reports a server that has halted at its first start and never stays up, even if no client needs it.
func (r *run) awaitStarts(heal func()) {
	w := r.world
	halted := func(id sim.NodeID) bool { return w.HaltReason(id) != nil }
	if heal == nil || !slices.ContainsFunc(r.unstarted, halted) {
		return
	}
	heal()
	end := w.Now() + r.setup.Bound
	for _, id := range r.unstarted {
		// A server halts within startTime of each start, so it has recovered if it is up for twice as long.
		var reason error
		for up := 0; up < 3; {
			if !w.RunFor(startTime) || w.Context().Err() != nil {
				return
			}
			if up++; halted(id) {
				up, reason = 0, w.HaltReason(id)
			}
			if up == 0 && w.Now() > end {
				w.Violate("liveness", "a server keeps halting", "%s has halted at its first start, and still does so %v "+
					"after fault injection stopped: %v\nIf that is intended, list it in Setup.MayExit.",
					w.Name(id), r.setup.Bound, reason)
				return
			}
		}
	}
}

// awaitPrograms reports a program that exits with an error at every start, even if no client needs it. It may wait
// for any other server, so all of them are healed first.
func (r *run) awaitPrograms() {
	heal := func() { r.injector.Heal(r.servers) }
	// What Build has imposed on the servers outside the core remains.
	if r.setup.Heal != nil && len(r.core) < len(r.servers) {
		heal = nil
	}
	// A server is right to refuse damaged data. The world knows that of its programs by itself.
	damaged := func(id sim.NodeID) bool { return slices.Contains(r.injector.DamagedDisks(), id) }
	r.unstarted = slices.DeleteFunc(r.unstarted, damaged)
	r.awaitStarts(heal)
	r.awaitBackoff()
	r.world.AwaitPrograms(r.setup.Bound, heal, r.setup.MayExit...)
}
