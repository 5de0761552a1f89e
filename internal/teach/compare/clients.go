package compare

import (
	"fmt"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// clients is a workload of one client next to each replica.
type clients struct {
	deployment Deployment
	deadline   time.Duration // a client waits this long for an answer
	pace       time.Duration // mean pause between two operations of a client
	from       time.Duration // time of the first operations
	until      time.Duration // time of the last operations
}

// sharedKeys are read and written by all clients.
var sharedKeys = []string{"a", "b", "c"}

// start adds the clients to the world.
func (c *clients) start(w *sim.World) {
	for i, near := range c.deployment.Replicas {
		w.Go(fmt.Sprintf("client %d", i+1), func(p *sim.Process) { c.client(p, i+1, near) })
	}
}

// client reads and writes shared keys. Every other write goes to a key that no
// other operation writes, so that the value must still be there at the end.
func (c *clients) client(p *sim.Process, number int, near sim.NodeID) {
	store := c.deployment.Open(p, near, c.deadline)
	key, pause := p.Rand("key"), p.Rand("pause")
	p.Sleep(c.from)
	for n := 1; ; n++ {
		p.Sleep(pause.Between(c.pace/2, c.pace*3/2))
		if p.Elapsed() >= c.until {
			return
		}
		value := fmt.Sprintf("%d.%d", number, n)
		in := history.Input{F: history.Read, Key: sharedKeys[key.N(uint64(len(sharedKeys)))]}
		switch n % 4 {
		case 0:
			in = history.Input{F: history.Write, Key: in.Key, Value: value}
		case 2:
			in = history.Input{F: history.Write, Key: value, Value: value}
		}
		do(p, store, in)
	}
}

// do executes one operation and records it in the history.
func do(p *sim.Process, store Store, in history.Input) {
	op := p.Invoke(in)
	if out, err := store.Do(in); err != nil {
		op.Unknown()
	} else {
		op.OK(out)
	}
}

// writtenOnce reports whether in is a write to a key that no other operation
// writes.
func writtenOnce(in history.Input) bool { return in.F == history.Write && in.Key == in.Value }
