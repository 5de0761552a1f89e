package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

func herdExperiment(set Settings) Experiment {
	const number = 200
	var pages []string
	for i := range number {
		pages = append(pages, fmt.Sprint("page ", i))
	}
	e := Experiment{
		ID: "herd", Question: "what happens when a cache expires or restarts?",
		Setup: fmt.Sprintf(`A cache has %d pages, keeps each for 10 s, and gets 2,000 requests a second. The server behind it can
make 100 pages a second. The cache is full at first, so its pages expire after 10 s. At 25 s it restarts, and is empty.`, number),
		Patience: time.Second, Within: 500 * time.Millisecond, Events: []Event{{Name: "expiry", From: 10 * time.Second, To: 11 * time.Second}, {Name: "restart", From: 25 * time.Second, To: 26 * time.Second}}, Length: 40 * time.Second,
	}
	variant := func(name, summary string, caching service.Caching, jitter bool) Variant {
		return Variant{Name: name, Summary: summary, Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID {
			rules := service.Correct()
			if !jitter {
				rules.Expiry = func(_ service.Random, d time.Duration) time.Duration { return d }
			}
			server := w.AddNode("server", func() sim.Node {
				return service.NewServer(service.Options{Workers: set.of(herdCapacity) / 10, Began: began, Queue: 1000,
					Work: network.Constant(100 * time.Millisecond)})
			})
			caching.Filled = pages
			cache := frontend(w, "cache", func(env sim.Env, c *service.Client) []service.Caller {
				defer func() { caching.Filled = nil }() // when it restarts
				return []service.Caller{service.Cache(env, c.To(server), caching, rules)}
			})
			w.Go("users", service.Load{Servers: []sim.NodeID{cache}, Pause: constantRate(set.of(herdLoad)),
				Until: e.Length,
				Key:   func(random func(int) int) string { return fmt.Sprint("page ", random(number)) }}.Run)
			w.At(e.Events[1].From, func() {
				w.Crash(cache)
				w.Restart(cache)
			})
			return []sim.NodeID{server}
		}}
	}
	e.Variants = []Variant{
		variant("plain", "each request for a missing page asks the server", service.Caching{For: 10 * time.Second}, false),
		variant("coalescing", "requests for the same missing page ask the server once", service.Caching{For: 10 * time.Second, Coalesce: true}, false),
		variant("jitter", "like coalescing, and pages expire after 5 to 10 s", service.Caching{For: 10 * time.Second, Coalesce: true}, true),
		variant("refresh", "like jitter, and a page in use is fetched again 2 s before it expires", service.Caching{For: 10 * time.Second, Coalesce: true, Refresh: 2 * time.Second}, true),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("If each request for a missing page asks the server, the server %v. If requests for the same page share one, %d%% of answers are good while the pages expire together, and %d%% if they expire at different times. After a restart the cache is empty, which neither helps against: %d%%.",
			r[0].Recovery(), r[1].During[0], r[2].During[0], r[2].During[1])
	}
	return e
}
