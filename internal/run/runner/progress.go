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
	var succeeded requests
	for _, op := range p.world.History().Operations() {
		if op.Outcome != history.Unknown && succeeded.isProgress(&op) {
			last = max(last, op.Return)
		}
	}
	return last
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
