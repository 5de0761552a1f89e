package outbox

import (
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch describes the broker for the picture of the cluster.
func (b *Broker) sketch(s *sketch.Sketch) {
	var consumers []string
	for _, q := range b.queues {
		if len(q.pending) > 0 {
			consumers = append(consumers, narrate.Name(b.env, q.consumer))
		}
	}
	if consumers == nil {
		consumers = []string{"nobody"}
	}
	s.Field("received", "%s", prose.Count(b.next-1, "message"))
	s.Gauge("to deliver", b.Pending(), 0)
	s.List("waits for", consumers)
}
