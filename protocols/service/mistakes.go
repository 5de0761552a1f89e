package service

import (
	"time"

	"seedbed.example/protocols/mistake"
)

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "service.retryStorm",
			Summary: "retries have no budget and no backoff: they multiply the load of a service that is overloaded, which stays so when the fault is over",
			Source:  "Bronson et al., Metastable failures in distributed systems, HotOS 2021",
			FoundBy: []string{"objectives"},
			Needs:   []mistake.Setting{{Parameter: "breaker", Value: "no"}, {Parameter: "capacity", Value: "150"}, {Parameter: "shedding", Value: "no"}},
			Plant: func(r *Rules) {
				r.RetryBudget = -1
				r.RetryWait = func(Random, time.Duration) time.Duration { return 0 }
			},
		},
		{
			ID:      "service.noJitter",
			Summary: "clients that failed together retry together, and fail again",
			Source:  "Brooker, Exponential backoff and jitter, AWS 2015",
			FoundBy: []string{"objectives"},
			Needs:   []mistake.Setting{{Parameter: "load", Value: "bursts"}},
			Plant: func(r *Rules) {
				r.RetryWait = func(_ Random, limit time.Duration) time.Duration { return limit }
			},
		},
		{
			ID:      "service.deadlineNotPassed",
			Summary: "servers have time limits of their own, and work for users who have left",
			Source:  "Site Reliability Engineering, chapter 22: deadline propagation",
			FoundBy: []string{"objectives"},
			Needs:   []mistake.Setting{{Parameter: "breaker", Value: "no"}, {Parameter: "capacity", Value: "150"}, {Parameter: "shedding", Value: "no"}},
			Plant: func(r *Rules) {
				r.Abandon = false
				r.Deadline = func(_, now time.Duration) time.Duration { return now + 5*time.Second }
			},
		},
		{
			ID:      "service.cacheExpiresTogether",
			Summary: "a cache keeps all pages for the same time: those that were fetched together expire together",
			Source:  "Nishtala et al., Scaling Memcache at Facebook, NSDI 2013",
			FoundBy: []string{"objectives"},
			Needs:   []mistake.Setting{{Parameter: "load", Value: "cached"}},
			Plant:   func(r *Rules) { r.Expiry = func(_ Random, d time.Duration) time.Duration { return d } },
		},
		{
			ID:      "service.scalesByAnswers",
			Summary: "a server has as many workers as its answers need: when it is overloaded, it answers no more, and stays too small",
			Source:  "Site Reliability Engineering, chapter 21: capacity in requests per second misleads",
			FoundBy: []string{"objectives"},
			Needs:   []mistake.Setting{{Parameter: "load", Value: "growing"}},
			Plant: func(r *Rules) {
				const each = 60 // answers of a worker in a second, as somebody has measured with smaller pages
				r.Workers = func(_, answers int) int { return answers/each + 1 }
			},
		},
		{
			ID:      "service.halfOpenStampede",
			Summary: "a half-open breaker lets all calls through, and overloads the service that has just recovered",
			Source:  "Nygard, Release It!, 2007",
			FoundBy: []string{"always"},
			Plant:   func(r *Rules) { r.Probes = 1 << 30 },
		},
		{
			ID:      "service.neverHalfOpens",
			Summary: "an open breaker does not try again: the outage goes on when the service has recovered",
			Source:  "Nygard, Release It!, 2007",
			FoundBy: []string{"objectives"},
			Plant:   func(r *Rules) { r.HalfOpens = false },
		},
		{
			ID:      "service.bulkheadLeak",
			Summary: "a call that times out keeps its place in the bulkhead, until there is none left",
			Source:  "Nygard, Release It!, 2007",
			FoundBy: []string{"objectives"},
			Plant:   func(r *Rules) { r.Release = func(s Status) bool { return s != TimedOut } },
		},
		{
			ID:      "service.lastReplicaEjected",
			Summary: "health checks eject all replicas when all are slow: a partial failure becomes an outage",
			Source:  "Amazon Builders' Library, Implementing health checks; Envoy's panic threshold",
			FoundBy: []string{"always"},
			Plant:   func(r *Rules) { r.MayEject = func(int, int) bool { return true } },
		},
	}
}
