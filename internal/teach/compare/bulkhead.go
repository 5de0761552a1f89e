package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

func bulkheadExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "bulkhead", Question: "how does a slow neighbour take me down?",
		Setup: `A gateway with 100 workers passes requests on to two services, 200 a second to each. From 5 s to
15 s, service B needs 3 s for an answer instead of 20 ms. The figures are those of service A.`,
		Patience: 5 * time.Second, Within: 500 * time.Millisecond, Events: []Event{{Name: "slow answers", From: 5 * time.Second, To: 15 * time.Second}}, Length: 30 * time.Second, Key: "A",
	}
	variant := func(name, summary string, limit int) Variant {
		return Variant{Name: name, Summary: summary, Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID {
			rules := service.Correct()
			start := func() sim.Node {
				return service.NewServer(service.Options{Workers: 1000, Work: network.Constant(20 * time.Millisecond)})
			}
			a, b := w.AddNode("A", start), w.AddNode("B", start)
			gateway := w.AddNode("gateway", func() sim.Node {
				return service.NewServer(service.Options{Workers: 100, Began: began, Queue: 200, Calls: func(env sim.Env, c *service.Client) []service.Caller {
					toA, toB := c.To(a), c.To(b)
					if limit > 0 {
						toA, toB = service.Bulkhead(toA, limit, rules), service.Bulkhead(toB, limit, rules)
					}
					return []service.Caller{only("A", toA), only("B", toB)}
				}})
			})
			w.Go("users", service.Load{
				Servers: []sim.NodeID{gateway}, Pause: constantRate(400), Until: e.Length, Patience: e.Patience, Key: either("A", "B"),
			}.Run)
			slow(w, b, e.Events[0], set.duration(bulkheadDelay))
			return []sim.NodeID{gateway}
		}}
	}
	e.Variants = []Variant{
		variant("shared", "all workers serve both services", 0),
		variant("own", "at most 50 workers for each service", set.of(bulkheadLimit)),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Requests for the slow service occupy all workers, and only %d%% of the requests for A are answered in time. With a limit for each service, A is not affected: %d%%.", r[0].During[0], r[1].During[0])
	}
	return e
}

// slow makes all answers of a server late for some time.
func slow(w *sim.World, id sim.NodeID, at Event, by time.Duration) {
	var handle network.Handle
	latency := network.Constant(by)
	w.At(at.From, func() {
		handle = w.Network().Impose(network.Condition{From: []int{int(id)}, Latency: &latency})
	})
	w.At(at.To, func() { w.Network().Remove(handle) })
}
