package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/checkname"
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
	*basis
	rest     *rest
	operator *operator
	core     *core

	tried          bool // the faults have ended during an action, or after one
	failsForAction bool // the run has ended while an action waited, perhaps for a server outside the core
}

// begin is called when the faults end in a run that has had an action.
func (t *coreTrial) begin() {
	w, began := t.world, t.world.Now()
	t.tried = true
	if t.healsAll || !t.operator.busy() {
		return
	}
	w.Observe(engine.Violating, engine.ObserverFunc(func(e engine.Event) {
		if len(w.Violations()) == 0 {
			t.failsForAction = t.isOfWaitingAction(e.Value.(*engine.Violation), w.Now()-began)
		}
	}))
	w.At(began, t.healForActions)
}

// noteGivenUp is called when the run is ended early, because it seems to loop.
func (t *coreTrial) noteGivenUp() { t.failsForAction = t.waitsOnlyForActions() }

// isOfWaitingAction reports whether a violation that comes some time after the end of the faults says only that an action has
// waited in vain for a server outside the core.
func (t *coreTrial) isOfWaitingAction(v *engine.Violation, waited time.Duration) bool {
	const leastPatience = time.Second // of an action that asserts that it gets an answer
	if checkname.Is(v.Checker, checkname.Liveness) {
		return t.waitsOnlyForActions()
	}
	handling := t.world.Handling()
	return handling != nil && t.operator.hasClient(handling.ID()) && waited >= leastPatience && len(t.core.healed) < len(t.servers)
}

// waitsOnlyForActions reports whether all other clients have finished, while some servers still have faults.
func (t *coreTrial) waitsOnlyForActions() bool {
	isAwaited := func(id sim.NodeID) bool {
		return t.world.Awaits(id) && id != t.rest.waiter && !t.operator.hasClient(id)
	}
	return t.operator.busy() && len(t.core.healed) < len(t.servers) && !slices.ContainsFunc(t.world.Clients(), isAwaited)
}

// healForActions ends the faults of all servers as soon as the run waits only for actions.
func (t *coreTrial) healForActions() {
	const interval = 100 * time.Millisecond
	w := t.world
	healsOnce := t.setup.Heal != nil && t.setup.Groups == nil
	switch {
	case healsOnce || !t.operator.busy() || len(t.core.healed) == len(t.servers):
	case t.waitsOnlyForActions():
		t.core.grow(t.servers)
	default:
		w.At(w.Now()+interval, t.healForActions)
	}
}

// advice returns a line for the report of a run that hangs after an action, or "". Seedbed can't tell whether the
// action has changed the members.
func (t *coreTrial) advice() string {
	if !t.tried {
		return ""
	}
	if t.setup.Groups != nil {
		return audience.ForAuthor("\nThis run has had an action. If that changes the members, Setup.Groups must return the new ones.")
	}
	return audience.ForAuthor("\nThis run has had an action. If that changes the members, " +
		"set Setup.Groups, so that the faults end on a majority of the current members.")
}

// mayFailByAction reports whether a run may have failed only because an action needs a server outside its core.
func (s *series) mayFailByAction(r *Result) bool {
	return r.run != nil && r.run.coreTrial.failsForAction && !s.latest.healsAll
}

func (s *series) healAll(*Result) (*Result, error) {
	s.latest.healsAll = true
	return s.again()
}
