package scenarios

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/runner"
)

// This file has what the clients of a [Feed] do after the faults.

// round is how long their subscriptions last at first.
const round = time.Second

// A vigil is the wait of a subscriber for values that are due.
type vigil struct {
	client *runner.Client
	began  time.Duration

	wait      *runner.Wait
	extension *runner.Extension // nil until the deadline has passed
}

func beginVigil(c *Client) *vigil {
	client, now := (*runner.Client)(c), worldOf(c).Now()
	return &vigil{client: client, began: now, wait: client.BeginWait(now + client.Patience())}
}

func worldOf(c *Client) *engine.World { return (*engine.Process)(c.Process).Actor().World() }

func (v *vigil) length() time.Duration { return worldOf((*Client)(v.client)).Now() - v.began }

// goesOn reports whether the values may still come. The client then counts as making progress, since it judges the wait itself.
func (v *vigil) goesOn() bool {
	v.client.Progressed()
	if v.length() < v.client.Patience() {
		return true
	}
	if v.extension == nil {
		v.extension = v.wait.AtDeadline()
	}
	return v.extension != nil && v.extension.GoesOn()
}

// readToEnd subscribes until the subscriber has all values that were acknowledged before, or until they must be lost.
func (r *feedRun) readToEnd(c *Client, s *subscriber) {
	s.isReading = true
	r.awaitLaterValue(c, s)

	isMissing := func(value string) bool { return !s.has(value) }
	for v := beginVigil(c); slices.ContainsFunc(r.acknowledged[:s.due], isMissing); {
		if !v.goesOn() {
			return
		}
		// Longer subscriptions cost less, but the run must see progress in time.
		known := len(s.seen)
		r.subscribe(c, s, max(round, min(v.length()/4, v.client.Patience()/2)))
		if len(s.seen) > known {
			v.wait.Pass()
			v = beginVigil(c)
		}
	}
}

// awaitLaterValue publishes values and subscribes until it gets one of them, which shows that the feed works at all. Until then
// only news counts as progress, so the run may violate liveness.
func (r *feedRun) awaitLaterValue(c *Client, s *subscriber) {
	const mostLater = 5
	var later []string
	for !slices.ContainsFunc(later, s.has) {
		if len(later) < mostLater {
			value := fmt.Sprintf("c%d-last%d", r.world.Client(c.ID()), s.published)
			before := len(r.acknowledged)
			if !r.publish(c, s, value) {
				c.Sleep(round / 4)
				continue
			}
			if len(later) == 0 {
				s.due = before
			}
			later = append(later, value)
		}
		r.subscribe(c, s, round)
	}
}

// A liveCheck tests whether a subscription that is open gets new values. The first client that has read to the end watches,
// and the second one publishes.
type liveCheck struct {
	arrived int // how many clients have read to the end

	open   int           // how many subscriptions the watcher has begun
	served int           // in how many of them the publisher has had its turn
	value  string        // that was acknowledged in the last of those turns, or ""
	sent   time.Duration // when that was

	until time.Duration // when the latest subscription is to end
	over  bool          // it has made its last subscription
}

func (r *feedRun) checkLiveDelivery(c *Client, s *subscriber) {
	client, w := (*runner.Client)(c), worldOf(c)
	r.live.arrived++
	w.Notify()
	switch {
	case r.clients == 1:
		watch.Examined(w).Omit("whether an open subscription gets new values, which takes two clients")
	case r.live.arrived == 1:
		r.watchLive(c, s)
	case r.live.arrived == 2:
		r.publishLive(c, s)
		return
	default:
		return
	}

	// A retry that comes due later may deliver a value again.
	if r.ExactlyOnce && client.AwaitRest() {
		r.subscribe(c, s, round)
	}
}

// watchLive makes longer and longer subscriptions, until one of them gets the value that is published during it.
func (r *feedRun) watchLive(c *Client, s *subscriber) {
	live, process, w := &r.live, (*engine.Process)(c.Process), worldOf(c)
	defer func() {
		live.over = true
		w.Notify()
	}()
	process.Await("a pause until another client has read to the end", func() bool { return live.arrived > 1 })

	patience := (*runner.Client)(c).Patience()
	for lasts, v := round, beginVigil(c); ; lasts *= 4 {
		began := w.Now()
		live.open++
		live.until = began + lasts
		w.Notify()
		r.subscribe(c, s, lasts)
		ended := w.Now()
		live.until = ended
		process.Await("a pause until another client has published", func() bool { return live.served == live.open })

		// One that returns early polls, and a real subscriber would call it again.
		polls := ended-began < lasts*3/4
		if polls || live.value != "" && s.has(live.value) {
			return
		}
		if lasts <= patience+round || v.goesOn() {
			continue
		}
		if live.value == "" || ended-live.sent < patience {
			watch.Examined(w).Omit("whether an open subscription gets new values, in runs where publishing has failed or was slow")
			return
		}
		w.Violate(checkname.Liveness, "no live delivery", "%q was published while %s was subscribed, and that subscription has "+
			"not got it in %v. A subscriber that stays connected would wait for ever",
			live.value, w.Name(c.ID()), (ended - live.sent).Round(time.Second))
		return
	}
}

// publishLive publishes a value soon after the beginning of each of the watcher's subscriptions.
func (r *feedRun) publishLive(c *Client, s *subscriber) {
	live, process, w := &r.live, (*engine.Process)(c.Process), worldOf(c)
	patience := (*runner.Client)(c).Patience()
	for {
		process.Await("a pause until another client subscribes", func() bool { return live.over || live.served < live.open })
		if live.over {
			return
		}
		c.Sleep(round / 4)
		live.value = fmt.Sprintf("c%d-live%d", r.world.Client(c.ID()), live.open)
		if !r.publish(c, s, live.value) {
			live.value = ""
		}
		live.served, live.sent = live.open, w.Now()
		w.Notify()

		// The watcher judges its own wait, and can't say so during a subscription. One that overstays is no progress.
		for turn := live.open; live.open == turn && w.Now() < live.until; c.Sleep(min(round, patience) / 2) {
			c.Progressed()
		}
	}
}
