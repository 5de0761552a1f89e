package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// This file has what package web needs of a run.

// RecordsRequests implements [surroundings.Driver]. A check of the history would not understand them.
func (c *checkResults) RecordsRequests() bool { return len(c.made) == 0 }

// RecordsRequests implements [surroundings.Driver]. Those of [Setup.Ready] are no part of the test.
func (r *run) RecordsRequests() bool {
	return !r.phases.pending && r.checkResults.RecordsRequests()
}

// requests are the reads of HTTP clients that have succeeded.
type requests map[Request]bool

// isProgress reports whether an operation that was answered shows progress. It must be called in their order.
func (succeeded *requests) isProgress(op *history.Operation) bool {
	request, ok := op.Input.(Request)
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

// Clients returns how many clients the workload has.
func (c *Client) Clients() int { return c.workload.Clients }

// Patience returns how long the system may take for an answer after the faults.
func (c *Client) Patience() time.Duration { return c.workload.run.patience.length() }

// MayBeLate reports whether the system passes if it recovers by itself after that time.
func (c *Client) MayBeLate() bool { return c.workload.run.claims.MayBeLate }

// AwaitCalm waits until the faults have ended, and then for what outlasts them: an action, and servers that shut down.
func (c *Client) AwaitCalm() {
	c.AwaitHeal()
	r := c.workload.run
	w := r.world
	calm := func() bool { return !r.operator.busy() && life.StopsEnd(w) <= w.Now() }
	c.process().Await("a pause until actions and stops have ended", calm)
}

// Unreliable returns the servers that faults may end.
func (c *Client) Unreliable() []sim.NodeID { return c.workload.run.cluster.crashable() }

// MayDraw reports whether the profile and the limits of the run allow a kind of fault that ends servers, even if none of
// them is fit for it.
func (c *Client) MayDraw(kind faultkind.ID) bool {
	r := c.workload.run
	profile, ok := faults.FindProfile(r.setup.profile())
	if !ok || !r.drawsPlan || len(r.cluster.crashable()) == 0 {
		return false
	}
	shape := r.planning.shape()
	for i := range shape.Versions {
		shape.Versions[i] = max(shape.Versions[i], 1)
	}
	return slices.Contains(profile.Kinds(shape), kind)
}

// HasInjected implements [surroundings.Driver].
func (c *checkResults) HasInjected(...faultkind.ID) bool { return false }

// HasInjected implements [surroundings.Driver].
func (r *run) HasInjected(kinds ...faultkind.ID) bool {
	injected := r.injector.Injected()
	return slices.ContainsFunc(kinds, func(kind faultkind.ID) bool { return injected[string(kind)] > 0 })
}

// ReadyMade says that the setup of a world is that of a ready workload, which attaches it to the world. Its clients pad
// what they write.
type ReadyMade struct {
	// These are the sizes that it has given the setup. They are only defaults.
	Span                time.Duration
	Clients, Operations int

	// Allowed has kinds of fault that profiles may draw as if [Setup.With] had them, but a test need not have them all.
	Allowed []faultkind.ID

	// Spared has the kinds that it has put into [Setup.Without] only because few systems survive them.
	Spared []faultkind.ID

	// AssumesSurvival says that the test has not stated which ends of a server its data survives.
	AssumesSurvival bool
}

// keepRequestedFaults lets [Setup.With] take precedence over the defaults of a ready workload.
func (s *Setup) keepRequestedFaults() {
	if len(s.ready.Spared) == 0 {
		return
	}
	s.Without = slices.DeleteFunc(slices.Clone(s.Without), func(name string) bool {
		kind := faultkind.ID(name)
		return slices.Contains(s.ready.Spared, kind) && s.requests(kind)
	})
}

func (s *Setup) readyMade() bool { return s.ready.Span != 0 }

// A Request is the input of an operation of an HTTP client. It is progress only if it succeeds.
type Request struct {
	Text string // such as "GET http://shop/orders/1"

	// Read identifies what a request asks for that changes nothing, and is 0 for any other. Clients poll, so only the
	// first success of each read is progress.
	Read uint64
}

func (r Request) String() string { return r.Text }
