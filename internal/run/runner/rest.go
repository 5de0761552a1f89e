package runner

import (
	"cmp"
	"time"

	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// When the clients have what they asked for, a service may still have a retry ahead that does the same again. So most runs
// go on for [Setup.Rest] before their last checks. They skip that time, unless they confirm another run: see skip.go,
// restfailure.go and restpass.go.

const (
	defaultRest = 15 * time.Minute

	// noRest is any negative length.
	noRest time.Duration = -1

	// restEvents is the most that a patient run spends on a rest that it expects to fail: 15 minutes of several pollers.
	restEvents = 150_000
)

// A rest is the last phase of a run.
type rest struct {
	*basis
	phases   *phases
	cluster  *cluster
	skipper  *skipper
	overtime *overtime

	restRecord
}

// A restRecord says how long the rest of a run was meant to be, and how it went.
type restRecord struct {
	decided  bool          // the next four fields are set
	length   time.Duration // 0 if the run has none
	whole    bool          // no [attempt.restLimit] has made it shorter
	thorough bool          // if the run fails whenever it skips time, a patient one waits for the whole rest
	sampled  bool          // if the run holds, it is made again with a rest that skips no time

	waiter sim.NodeID    // the client that looks again after the rest, or 0
	began  time.Duration // 0 until it has
	lasted time.Duration
	over   bool // it has ended without a violation
}

// isCutShort reports whether a patient run has used up its events before the end of its rest.
func (r *restRecord) isCutShort() bool { return r.over && r.lasted < r.length }

func (r *restRecord) isComplete() bool { return r.over && r.whole && !r.isCutShort() }

// decide returns how long the run rests, or 0. It must not be called before the clients have made their requests.
func (r *rest) decide() time.Duration {
	if !r.decided {
		r.decided = true
		r.draw()
	}
	return r.length
}

// planned returns [Setup.Rest] or its default, which is 0 for no rest.
func (r *rest) planned() time.Duration {
	if r.setup.Rest == 0 && r.cluster.isService() {
		return defaultRest
	}
	return min(max(r.setup.Rest, 0), sim.MaxTime/2)
}

// draw sets the length of the rest, if the run has one.
func (r *rest) draw() {
	if r.setup.Rest < 0 {
		watch.Examined(r.world).Omit("what retries, leases and jobs do after the clients have finished, since Setup.Rest is negative")
	}
	length := r.planned()
	if length == 0 || r.restLimit == noRest || !r.mayRest {
		return
	}

	// Setup.Check is called only once. In the other runs it sees what has been done by the time the clients finish.
	const none, thorough, answers = 0, 3, 4
	answer := choice.NewStream(r.source, "rest", "after the clients").N(answers)
	if answer == none && !r.mustRest {
		return
	}
	r.thorough = answer == thorough
	if ability.Any(r.world, ability.RunThreads) { // nothing else is frozen
		r.sampled = choice.NewStream(r.source, "rest", "without freezing").N(restsPerSample) == 1
	}

	limit := cmp.Or(r.restLimit, sim.MaxTime/2)
	if r.overtime.lasted > 0 {
		// The time since the end of the span counts as a part of the rest. Otherwise the two would add up, and things
		// would have to last for longer than the test has said.
		length = max(length-(r.world.Now()-r.overtime.began), 0)
	}
	limit = min(limit, r.drawLimitOfLifetime())
	r.length, r.whole = min(length, limit), length <= limit
}

// drawLimitOfLifetime lets some rests end just before any data may expire. After a whole rest, the lifetime would excuse data
// that was lost too early.
func (r *rest) drawLimitOfLifetime() time.Duration {
	const lastChecks = 2 * time.Second
	left := r.phases.origin + r.setup.Lifetime - lastChecks - r.world.Now()
	if r.setup.Lifetime == 0 || left <= 0 || choice.NewStream(r.source, "rest", "within the lifetime").N(2) == 0 {
		return sim.MaxTime
	}
	return left
}

// AwaitRest waits until the system has come to rest, and reports false at once in a run that does not go on. Meanwhile
// the client counts as finished. Only one may call it.
func (c *Client) AwaitRest() bool {
	r := c.workload.run
	if r.rest.decide() == 0 {
		return false
	}
	r.rest.waiter = c.ID()
	c.process().Await("a pause until the system has come to rest", func() bool { return r.rest.over })
	return true
}

// Rested returns for how long the run has gone on after its clients had finished.
func (r *Result) Rested() time.Duration { return r.rest.lasted }

// run lets the time of the rest pass, if the run has one, and reports whether that has ended without a violation.
func (r *rest) run() bool {
	w := r.world
	if r.phases.over() || r.decide() == 0 {
		return false
	}
	r.began = w.Now()
	if r.skipper.isHasty() {
		r.skipper.skipUntil(w.Now() + r.length)
	} else {
		lastEvent := w.Counts().Events + r.restEvents
		w.RunWhile(func() bool { return w.Counts().Events < lastEvent }, w.Now()+r.length)
	}
	r.lasted = w.Now() - r.began
	if r.phases.over() {
		return false
	}
	r.over = true
	if r.isComplete() {
		watch.Examined(w).Count("", evidence.Rested(r.planned()), 1)
	}
	return true
}
