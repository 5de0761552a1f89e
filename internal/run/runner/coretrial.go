package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

// After an action, as in any run, the faults end only on a core, with which the workload must finish. Only the action itself
// may need a server outside the core, as a backup does. So the faults of all servers end when the run waits for nothing else.
//
// Setup.Heal is called only once, unless there are groups. A run with such a function is therefore made again, with all servers
// healed from the start. Its workload has already finished with the core alone, so the repetition hides nothing.

// A coreTrial is what a run with actions notes during its recovery.
type coreTrial struct {
	tried          bool // the faults have ended during an action, or after one
	failsForAction bool // the run has ended while an action waited, perhaps for a server outside the core
}

// tryCore is called when the faults end in a run that has had an action.
func (r *run) tryCore() {
	w, began := r.world, r.world.Now()
	r.operator.tried = true
	if r.healsAll || !r.operator.busy() {
		return
	}
	w.Observe(engine.Violating, engine.ObserverFunc(func(e engine.Event) {
		if len(w.Violations()) == 0 {
			r.operator.failsForAction = r.isOfWaitingAction(e.Value.(*engine.Violation), w.Now()-began)
		}
	}))
	w.At(began, r.healForActions)
}

// isOfWaitingAction reports whether a violation that comes some time after the end of the faults says only that an action has
// waited in vain for a server outside the core.
func (r *run) isOfWaitingAction(v *engine.Violation, waited time.Duration) bool {
	const leastPatience = time.Second // of an action that asserts that it gets an answer
	if v.Checker == "liveness" {
		return r.waitsOnlyForActions()
	}
	handling := r.world.Handling()
	return handling != nil && r.operator.hasClient(handling.ID()) && waited >= leastPatience && len(r.core) < len(r.servers)
}

// waitsOnlyForActions reports whether all other clients have finished, while some servers still have faults.
func (r *run) waitsOnlyForActions() bool {
	isAwaited := func(id sim.NodeID) bool {
		return r.world.Awaits(id) && id != r.rest.waiter && !r.operator.hasClient(id)
	}
	return r.operator.busy() && len(r.core) < len(r.servers) && !slices.ContainsFunc(r.world.Clients(), isAwaited)
}

// healForActions ends the faults of all servers as soon as the run waits only for actions.
func (r *run) healForActions() {
	const interval = 100 * time.Millisecond
	w := r.world
	healsOnce := r.setup.Heal != nil && r.setup.Groups == nil
	switch {
	case healsOnce || !r.operator.busy() || len(r.core) == len(r.servers):
	case r.waitsOnlyForActions():
		r.core, r.coreGrew = r.servers, w.Now()
		r.heal(r.core)
	default:
		w.At(w.Now()+interval, r.healForActions)
	}
}

// adviceOnActions returns a line for the report of a run that hangs after an action, or "". Seedbed can't tell whether the
// action has changed the members.
func (r *run) adviceOnActions() string {
	if !r.operator.tried {
		return ""
	}
	if r.setup.Groups != nil {
		return audience.ForAuthor("\nThis run has had an action. If that changes the members, Setup.Groups must return the new ones.")
	}
	return audience.ForAuthor("\nThis run has had an action. If that changes the members, " +
		"set Setup.Groups, so that the faults end on a majority of the current members.")
}

// mayFailByAction reports whether a run may have failed only because an action needs a server outside its core.
func (s *series) mayFailByAction(r *Result) bool {
	return r.run != nil && r.run.operator.failsForAction && !s.latest.healsAll
}

func (s *series) healAll(*Result) (*Result, error) {
	s.latest.healsAll = true
	return s.again()
}
