package outbox

import "seedbed.example/internal/base/sketch"

// sketch describes the broker for the picture of the cluster.
func (b *Broker) sketch(s *sketch.Sketch) {
	waiting := 0
	for _, q := range b.queues {
		waiting += len(q.pending)
	}
	s.Gauge("queued", waiting, 0)
}
