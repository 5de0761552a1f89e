package runner

import (
	"time"

	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// follow calls send for each of the client's requests in the script, at its time. Waiting leaves no trace, so a further
// request changes nothing before its time.
func (c *Client) follow(send func(i int)) {
	l, i := c.workload, 0
	l.script.Followed = true
	for _, r := range l.script.Requests {
		if r.Client != c.Number {
			continue
		}
		if wait := r.At - l.world.Now(); wait > 0 {
			c.Sleep(wait)
		}
		c.Step(i + 1)
		c.request, r.Begun, r.Before = r, true, l.world.History().Len()
		r.After = -1 // the run may end first
		send(i)
		c.request, r.After = nil, l.world.History().Len()
		i++
	}
}

// followScript is the whole code of a client that uses a store, in a run with a script.
func (c *storeClient) followScript() {
	chooser, prefers := c.store.(interface{ Prefer(sim.NodeID) })
	c.workload.script.Prefers = prefers
	c.follow(func(int) {
		in := c.request.Input.(history.Input)
		if in.F == history.CAS {
			in.Old = c.read[in.Key]
		}
		if prefers && c.request.Server != 0 {
			chooser.Prefer(sim.NodeID(c.request.Server))
		}
		c.do(in)
	})
	// Without a pause these reads would race with the healing, and could do what the script is meant to do.
	c.AwaitHeal()
	c.Sleep(200 * time.Millisecond)
	c.readKeys()
}

// scriptedDraws returns the stream with the answers that a request has for a purpose, or nil if it has none.
func scriptedDraws(r *steer.Request, purpose string) *choice.Stream {
	if r == nil || r.Draws[purpose] == nil {
		return nil
	}
	return choice.NewStream(answers(r.Draws[purpose]), "script", purpose)
}

// answers are those to the first choices of a stream. The others are benign.
type answers []uint64

// Choose implements [choice.Source].
func (a answers) Choose(_ *choice.Topic, index, n uint64) uint64 {
	if index >= uint64(len(a)) || n == 0 {
		return 0
	}
	return min(a[index], n-1)
}
