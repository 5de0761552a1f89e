package delivery

import (
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	atLeastOnce := []mistake.Setting{{Parameter: "guarantee", Value: AtLeastOnce.String()}}
	return mistake.List[Rules]{
		{
			ID:      "delivery.ackBeforeSync",
			Summary: "the broker answers before its log is durable: a power failure loses records that producers don't send again",
			Source:  "NATS JetStream, whose default was to sync every two minutes: https://jepsen.io/analyses/nats-2.12.1",
			FoundBy: []string{"effects", "invariants"},
			Needs:   atLeastOnce,
			Plant:   func(r *Rules) { r.SyncFirst = false },
		},
		{
			ID:      "delivery.newProducerID",
			Summary: "a producer has a new id after each restart: the broker doesn't recognize what it sends again, and stores it twice",
			Source:  "KIP-98, where an id lasts for a session unless it is transactional; https://github.com/confluentinc/librdkafka/issues/4953",
			FoundBy: []string{"effects"},
			Plant: func(r *Rules) {
				r.ProducerID = func(p *sim.Process) uint64 { return uint64(p.Now().UnixNano())<<8 | uint64(p.ID()) }
			},
		},
		{
			ID:      "delivery.gapAccepted",
			Summary: "the broker stores a record although an earlier one is missing: the earlier one counts as stored too, and is lost",
			Source:  "after KIP-98, where a gap is an error; Pulsar dropped such records: https://github.com/apache/pulsar/issues/5218",
			FoundBy: []string{"effects"},
			Plant:   func(r *Rules) { r.Next = func(sequence, last uint64) bool { return sequence > last } },
		},
		{
			ID:      "delivery.noFence",
			Summary: "the broker accepts commits of an old generation: after a rebalance, two consumers process the same records",
			Source:  "Kafka, KIP-447: https://github.com/apache/kafka/pull/7897",
			FoundBy: []string{"effects"},
			Needs:   []mistake.Setting{{Parameter: "guarantee", Value: AtMostOnce.String()}},
			Plant:   func(r *Rules) { r.Fence = func(_, _ uint64) bool { return true } },
		},
		{
			ID:      "delivery.commitFirst",
			Summary: "a consumer commits the offset before the effects of the records: a crash in between loses them",
			Source:  "automatic commits of Kafka clients: https://github.com/twmb/franz-go/issues/57",
			FoundBy: []string{"effects", "invariants"},
			Needs:   atLeastOnce,
			Plant:   func(r *Rules) { r.EffectFirst = false },
		},
	}
}
