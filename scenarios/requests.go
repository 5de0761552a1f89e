package scenarios

import (
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
)

// This file has what package web needs of a run.

// RecordsRequests implements [surroundings.Driver]. A check of the history would not understand them.
func (c *checkResults) RecordsRequests() bool { return len(c.found) == 0 }

// RecordsRequests implements [surroundings.Driver]. Those of [Setup.Ready] are no part of the test.
func (r *run) RecordsRequests() bool {
	return !r.readiness.pending && r.checkResults.RecordsRequests()
}

// requests are the reads of HTTP clients that have succeeded.
type requests map[friend.Request]bool

// isProgress reports whether an operation that was answered shows progress. It must be called in their order.
func (succeeded *requests) isProgress(op *history.Operation) bool {
	request, ok := op.Input.(friend.Request)
	if !ok {
		return true
	}
	if op.Outcome != history.OK || (*succeeded)[request] {
		return false
	}
	if request.Read == 0 {
		return true
	}
	if *succeeded == nil {
		*succeeded = make(requests)
	}
	(*succeeded)[request] = true
	return true
}

// A friendClient has the methods of a [Client] that only packages of this module call: see [friend.Of].
type friendClient struct{ *Client }

type clientDoor = friend.Door[friendClient]

func (friendClient) For(c *Client) friendClient { return friendClient{c} }

// Clients returns how many clients the workload has.
func (c friendClient) Clients() int { return c.workload.Clients }

// Patience returns how long the system may take for an answer after the faults.
func (c friendClient) Patience() time.Duration { return c.workload.run.patience() }

// AwaitCalm waits until the faults have ended, and then for what outlasts them: an action, and servers that shut down.
func (c friendClient) AwaitCalm() {
	c.AwaitHeal()
	r := c.workload.run
	w := friend.Of(r.world)
	calm := func() bool { return !r.operator.busy && w.StopsEnd() <= w.Now() }
	w.Await(c.Process, "a pause until actions and stops have ended", calm)
}

// Unreliable returns the servers that faults may end.
func (c friendClient) Unreliable() []sim.NodeID { return c.workload.run.crashable() }

// MayDraw reports whether the profile and the limits of the run allow a kind of fault that ends servers, even if none of
// them is fit for it.
func (c friendClient) MayDraw(kind string) bool {
	r := c.workload.run
	profile, ok := faults.FindProfile(r.setup.Faults)
	if !ok || !r.drawsPlan || len(r.crashable()) == 0 {
		return false
	}
	shape := r.shape()
	for i := range shape.Versions {
		shape.Versions[i] = max(shape.Versions[i], 1)
	}
	return slices.Contains(profile.Kinds(shape), kind)
}

// HasInjected implements [surroundings.Driver].
func (c *checkResults) HasInjected(...string) bool { return false }

// HasInjected implements [surroundings.Driver].
func (r *run) HasInjected(kinds ...string) bool {
	injected := r.injector.Injected()
	return slices.ContainsFunc(kinds, func(kind string) bool { return injected[kind] > 0 })
}

// Allow lets profiles draw some kinds of fault as if [Setup.With] had them, but a test need not have them all.
func (s friendSetup) Allow(kinds ...string) { s.allowed = slices.Concat(s.allowed, kinds) }

// SetReadyMade says that the setup is that of a ready workload: its clients pad what they write, and its present sizes are
// only defaults.
func (s friendSetup) SetReadyMade() {
	s.readySpan, s.readyClients, s.readyOperations = s.Span, s.Workload.Clients, s.Workload.Operations
}

func (s *Setup) readyMade() bool { return s.readySpan != 0 }
