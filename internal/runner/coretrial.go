package runner

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/engine"
	"seedbed.example/internal/watch"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// After an action, as in any run, the faults end only on a core. But an action may need a server outside the core, as a backup
// does. It may also have changed which servers are needed, which only Setup.Groups would tell. So if the core keeps the
// clients waiting, the run fails only if the core is known to be enough. Otherwise it is made again, with all servers healed.

// A coreTrial is what a run with actions notes during its recovery.
type coreTrial struct {
	suspect suspicion
	tried   bool // the faults have ended after an action
}

// A suspicion says whether the action may be the reason for the violation of a run.
type suspicion int

const (
	notTheAction   suspicion = iota
	maybeTheQuorum           // the actions have ended, and a control can show that the core is enough
	maybeTheAction           // no control can tell
)

// tryCore is called when the faults end in a run that has had an action.
func (r *run) tryCore() {
	w, began := r.world, r.world.Now()
	r.operator.tried = true
	if r.healsAll {
		watch.Examined(w).Omit("whether the core makes progress alone, in runs where an action may have needed another server " +
			"or changed the members; Setup.Groups can say which servers are needed")
		return
	}
	w.Observe(engine.Violating, engine.ObserverFunc(func(e engine.Event) {
		if len(w.Violations()) == 0 {
			r.operator.suspect = r.suspicionOf(e.Value.(*engine.Violation), w.Now()-began)
		}
	}))
	if r.isolatesAt > 0 {
		w.At(r.isolatesAt, r.isolateRest)
	}
	if r.operator.busy() {
		w.At(began, r.healForActions)
	}
}

// suspicionOf judges a violation that comes some time after the end of the faults.
func (r *run) suspicionOf(v *engine.Violation, waited time.Duration) suspicion {
	const leastPatience = time.Second // of a client that asserts that it gets an answer
	handling := r.world.Handling()
	switch {
	case len(r.core) == len(r.servers) || r.catchingUp:
		return notTheAction
	case v.Checker != "liveness" && (handling == nil || handling.Client == 0 || waited < leastPatience):
		return notTheAction
	case r.operator.busy():
		return maybeTheAction
	case r.setup.Groups != nil && !r.workloadFinished(): // Setup.Done may wait for work that an action has left to any server
		return notTheAction
	case v.Checker == "liveness":
		return maybeTheQuorum
	}
	return maybeTheAction
}

// workloadFinished reports whether all clients have finished, apart from those of actions.
func (r *run) workloadFinished() bool {
	return !slices.ContainsFunc(r.world.Clients(), func(id sim.NodeID) bool {
		acts := slices.ContainsFunc(r.operator.desks, func(d *desk) bool { return d.client == id })
		return r.world.Awaits(id) && id != r.rest.waiter && !acts
	})
}

// healForActions ends the faults of all servers as soon as the run waits only for actions, which saves making it again.
func (r *run) healForActions() {
	const interval = 100 * time.Millisecond
	w := r.world
	healsOnce := r.setup.Heal != nil && r.setup.Groups == nil
	switch {
	case healsOnce || !r.operator.busy() || len(r.core) == len(r.servers):
	case r.workloadFinished():
		r.core, r.coreGrew = r.servers, w.Now()
		r.heal(r.core)
	default:
		w.At(w.Now()+interval, r.healForActions)
	}
}

// isolateRest cuts off the servers outside the core completely, and gives the core the whole bound again.
func (r *run) isolateRest() {
	for _, id := range except(r.servers, r.core...) {
		r.world.Network().Impose(network.Condition{From: []int{int(id)}, Cut: true})
		r.world.Network().Impose(network.Condition{To: []int{int(id)}, Cut: true})
	}
	r.coreGrew = r.world.Now()
}

// mayFailByAction reports whether a run may have failed only because an action needs a server outside its core.
func (s *series) mayFailByAction(r *Result) bool {
	if r.run == nil || s.coreSuffices || s.latest.healsAll {
		return false
	}
	gaveUp := r.run.gaveUp != "" && r.run.operator.tried && len(r.run.core) < len(r.run.servers)
	return gaveUp || r.run.operator.suspect != notTheAction
}

// controlCore returns the failed run if its core finishes as soon as the other servers are out of the way. One of those has
// then held it up, as a leader does that can send but not receive.
func (s *series) controlCore(failed *Result) (*Result, error) {
	if failed.run.operator.suspect == maybeTheQuorum {
		isolating := s.latest.unread()
		isolating.isolatesAt = failed.World.Violations()[0].At - 1
		control, err := s.aside(isolating, untilSettled)
		if err != nil {
			return nil, err
		}
		if control.run.catchingUp || control.run.checked || control.Verdict == checkers.Holds { // so it has got past the recovery
			s.coreSuffices = true
			return failed, nil
		}
	}
	s.latest.healsAll = true
	return s.again()
}
