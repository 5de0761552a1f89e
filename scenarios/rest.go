package scenarios

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/feature"
	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// When the clients have what they asked for, a service may still have a retry ahead that does the same again. So most runs
// go on for [Setup.Rest] before their last checks. They skip that time, unless they repeat a failure: see skip.go and
// restfailure.go.

const (
	defaultRest = 15 * time.Minute

	// noRest is any negative length.
	noRest time.Duration = -1

	// restEvents is the most that a patient run spends on a rest that it expects to fail: 15 minutes of several pollers.
	restEvents = 150_000
)

// A rest is the last phase of a run.
type rest struct {
	decided  bool
	length   time.Duration // 0 if the run has none
	thorough bool          // see [restFailure.waitForAll]

	waiter    sim.NodeID    // the client that looks again after it, or 0
	began     time.Duration // 0 until it has
	lasted    time.Duration
	mayExpire bool // see [friendClient.SuspectExpiry]
	over      bool // it has ended without a violation
}

// restLength returns how long the run rests, or 0. It must not be called before the clients have made their requests.
func (r *run) restLength() time.Duration {
	if !r.rest.decided {
		r.rest.decided = true
		r.rest.length = r.drawRest()
	}
	return r.rest.length
}

func (r *run) drawRest() time.Duration {
	w := friend.Of(r.world)
	around := w.Surroundings()
	length := r.setup.Rest
	if length == 0 && r.isService() {
		length = defaultRest
	}
	if length < 0 {
		w.Omit("what retries, leases and jobs do after the clients have finished, since Setup.Rest is negative")
	}
	length = min(cmp.Or(around.Rest, length), sim.MaxTime/2)

	ofSearch := r.features.Has(feature.Rest) && !around.Control && around.Script == nil && r.steps == nil
	if length <= 0 || !ofSearch {
		return 0
	}
	// Setup.Check is called only once. In the other runs it sees what has been done by the time the clients finish.
	const none, thorough, answers = 0, 3, 4
	answer := choice.NewStream(r.source, "rest", "after the clients").N(answers)
	if answer == none {
		return 0
	}
	r.rest.thorough = answer == thorough
	return length
}

// AwaitRest waits until the system has come to rest, and reports false at once in a run that does not go on. Meanwhile
// the client counts as finished. Only one may call it.
func (c friendClient) AwaitRest() bool {
	r := c.workload.run
	if r.restLength() == 0 {
		return false
	}
	r.rest.waiter = c.ID()
	friend.Of(r.world).Await(c.Process, "a pause until the system has come to rest", func() bool { return r.rest.over })
	return true
}

// SuspectExpiry says that the violation which the client is about to report is none if things expire by themselves.
func (c friendClient) SuspectExpiry() { c.workload.run.rest.mayExpire = true }

// clientsFinished is [sim.World.ClientsFinished], apart from a client that waits for the rest.
func (r *run) clientsFinished() bool {
	w := r.world
	if r.rest.waiter == 0 || r.rest.over {
		return w.ClientsFinished()
	}
	return !slices.ContainsFunc(w.Clients(), func(id sim.NodeID) bool { return id != r.rest.waiter && !w.Finished(id) })
}

// comeToRest runs the rest, if the run has one, and then the client that has waited for it.
func (r *run) comeToRest() {
	w := r.world
	if r.over() || r.restLength() == 0 {
		return
	}
	r.rest.began = w.Now()
	if r.isHasty() {
		r.skipUntil(w.Now() + r.rest.length)
	} else {
		lastEvent := w.Counts().Events + friend.Of(w).Surroundings().RestEvents
		w.RunWhile(func() bool { return w.Counts().Events < lastEvent }, w.Now()+r.rest.length)
	}
	r.rest.lasted = w.Now() - r.rest.began
	if r.over() {
		return
	}
	r.rest.over = true
	if r.rest.lasted >= r.rest.length && r.isHasty() {
		friend.Of(w).Count("", evidence.Rested(r.rest.length), 1)
	}
	if r.rest.waiter != 0 {
		friend.Of(w).Notify()
		r.await(w.Now(), w.ClientsFinished, r.lastAnswer)
	}
}
