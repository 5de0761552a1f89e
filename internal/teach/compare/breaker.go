package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

// only makes calls for some keys, and does nothing for others.
func only(key string, next service.Caller) service.Caller {
	return func(c service.Call, done func(service.Status)) {
		if c.Key != key {
			done(service.OK)
			return
		}
		next(c, done)
	}
}

// either returns one of the keys, with equal probability.
func either(keys ...string) func(random func(n int) int) string {
	return func(random func(n int) int) string { return keys[random(len(keys))] }
}

func breakerExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "breaker", Question: "who is protected by failing fast?",
		Setup: `A shop has 50 workers and 400 visitors a second. Half of the pages need the reviews, which come
from another server. That one does not answer from 5 s to 15 s. The shop waits up to one second for reviews.
The figures are those of the pages without reviews.`,
		Patience: time.Second, Within: 300 * time.Millisecond, Key: "page", Events: []Event{{Name: "outage", From: 5 * time.Second, To: 15 * time.Second}}, Length: 30 * time.Second,
	}
	variant := func(name, summary string, breaker bool, change func(*service.Rules)) Variant {
		return Variant{Name: name, Summary: summary, Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID {
			rules := service.Correct()
			change(rules)
			reviews := w.AddNode("reviews", func() sim.Node {
				return service.NewServer(service.Options{Workers: 10, Queue: 1000, Work: network.Exponential(0, 10*time.Millisecond)})
			})
			shop := w.AddNode("shop", func() sim.Node {
				return service.NewServer(service.Options{Workers: set.of(breakerWorkers), Began: began, Queue: 200,
					Work: network.Constant(5 * time.Millisecond),
					Calls: func(env sim.Env, c *service.Client) []service.Caller {
						call := service.Timeout(env, c.To(reviews), time.Second)
						if breaker {
							call = service.Break(env, call,
								service.Breaks{Last: 20, Bad: 10, Pause: set.duration(breakerPause)}, rules)
						}
						return []service.Caller{only("page with reviews", call)}
					}})
			})
			w.Go("visitors", service.Load{
				Servers: []sim.NodeID{shop}, Pause: constantRate(set.of(breakerLoad)), Until: e.Length,
				Key: either("page", "page with reviews"),
			}.Run)
			pause(w, reviews, e.Events[0])
			return []sim.NodeID{shop}
		}}
	}
	nothing := func(*service.Rules) {}
	e.Variants = []Variant{
		variant("without", "the shop waits for each answer, up to a second", false, nothing),
		variant("breaker", "after 10 failures in 20 calls, no calls for 2 s; then one to try", true, nothing),
		variant("stampede", "like breaker, but after 2 s all calls are made again until 10 have failed", true, func(r *service.Rules) { r.Probes = 1 << 30 }),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Without a breaker all workers wait for reviews, and pages that need none fail too: %d%% are good during the outage, and %d%% with a breaker. If the breaker lets all calls through when it tries again, %d%% are good.",
			r[0].During[0], r[1].During[0], r[2].During[0])
	}
	return e
}
