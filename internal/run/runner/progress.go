package runner

import (
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A progress says how far the clients have come, and whether the run still waits for anybody.
type progress struct {
	*basis
	phases *phases
	rest   *rest

	noted time.Duration // when a client last called [Client.Progressed], or finished an operation of [Client.Each]

	allNoted []time.Duration // those times after the faults, if the run measures its recovery
}

// note records that a client has progressed at a time, or that it waits until then of its own accord.
func (p *progress) note(at time.Duration) {
	p.noted = at
	if p.claims.MayBeLate && p.phases.recovered {
		p.allNoted = append(p.allNoted, at)
	}
}

// moments returns the times of all progress after the faults, and perhaps some earlier ones.
func (p *progress) moments() []time.Duration {
	moments := slices.Clone(p.allNoted)
	p.eachAnswer(func(at time.Duration) { moments = append(moments, at) })
	return moments
}

// missing returns what [Setup.Missing] says, as the end of a sentence, or "".
func (p *progress) missing() (text string) {
	if p.setup.Missing == nil || !p.clientsFinished() {
		return ""
	}
	p.world.CatchPanic("Setup.Missing", func() { text = strings.TrimSpace(p.setup.Missing()) })
	if text == "" {
		return ""
	}
	return ": " + text
}

// lastAnswer returns when the last operation was answered, or a client progressed without one.
func (p *progress) lastAnswer() (last time.Duration) {
	last = p.noted
	p.eachAnswer(func(at time.Duration) { last = max(last, at) })
	return last
}

// eachAnswer calls f with the time of each answer that shows progress.
func (p *progress) eachAnswer(f func(at time.Duration)) {
	var succeeded requests
	for _, op := range p.world.History().Operations() {
		if op.Outcome != history.Unknown && succeeded.isProgress(&op) {
			f(op.Return)
		}
	}
}

// done reports whether all clients have finished, and then the servers.
func (p *progress) done() (finished bool) {
	if !p.clientsFinished() || p.phases.over() {
		return false
	}
	if p.setup.Done == nil {
		return true
	}
	p.world.CatchPanic("Setup.Done or Missing", func() { finished = p.setup.Done() })
	return finished
}

// clientsFinished is [sim.World.ClientsFinished], apart from a client that waits for the rest.
func (p *progress) clientsFinished() bool {
	w := p.world
	return !slices.ContainsFunc(w.Clients(), func(id sim.NodeID) bool {
		return w.Awaits(id) && (id != p.rest.waiter || p.rest.over)
	})
}
