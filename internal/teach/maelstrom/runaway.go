package maelstrom

import (
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/host"
)

// Real nodes that send or compute without end are held back by their CPU, and Maelstrom's test ends on time. Simulated
// ones would take hours. Their runs end as unknown.

// mostMessages limits those between servers in one second.
const mostMessages = 100_000

func (c *cluster) flood(last *message) {
	host.Of((*engine.World)(c.world)).Unsupported("flood", "the nodes have sent %s within one second, more than Maelstrom could "+
		"carry. Look for replies that are answered again, or retries without a pause. The last was %s -> %s %s",
		prose.LargeCount(mostMessages, "message"), last.src, last.dest, clip(last.String(), longestText))
}

// watchForLoops ends the run if a goroutine keeps working without a pause. The runtime lets such a one sleep for a
// moment again and again, so it shows as many events that are no messages. Before is their number so far, and streak
// that of the last periods which all had many.
func (c *cluster) watchForLoops(before, streak int64) {
	const period, many, enough = 10 * time.Millisecond, 100, 4000
	w := c.world
	w.At(w.Now()+period, func() {
		counts := w.Counts()
		events := int64(counts.Events) - int64(counts.Messages-counts.Dropped)
		if streak += events - before; events-before < many {
			streak = 0
		}
		for i := 0; streak >= enough && i < len(c.nodes); i++ {
			if in := w.Waiting(c.addresses[c.nodes[i]]); strings.Contains(in, "a busy loop") {
				host.Of((*engine.World)(w)).Unsupported("loop", "%s computes without a pause, so the run would take hours. It is in %s",
					c.nodes[i], strings.TrimSpace(in))
				return
			}
		}
		c.watchForLoops(events, streak%enough)
	})
}
