package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

func balancingExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "balancing", Question: "what does one slow replica cost?",
		Setup: `Four gateways send 1,600 requests a second to ten replicas, each of which can answer 400. From 5 s
to 15 s, the first replica answers only 100.`,
		Patience: time.Second, Within: 100 * time.Millisecond, Events: []Event{{Name: "slow replica", From: 5 * time.Second, To: 15 * time.Second}}, Length: 25 * time.Second,
	}
	variant := func(name, summary string, pick func() service.Choice, ejection service.Ejection) Variant {
		return Variant{Name: name, Summary: summary, Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID {
			rules := service.Correct()
			var replicas, gateways []sim.NodeID
			for i := range 10 {
				replicas = append(replicas, w.AddNode(fmt.Sprint("replica ", i+1), func() sim.Node {
					return service.NewServer(service.Options{Workers: 4, Began: began, Queue: 100, Work: network.Exponential(0, 10*time.Millisecond)})
				}))
			}
			for i := range 4 {
				gateways = append(gateways, frontend(w, fmt.Sprint("gateway ", i+1), func(env sim.Env, c *service.Client) []service.Caller {
					var callers []service.Caller
					for _, id := range replicas {
						callers = append(callers, service.Timeout(env, c.To(id), time.Second))
					}
					return []service.Caller{service.Balance(env, pick(), callers, ejection, rules)}
				}))
			}
			w.Go("users", service.Load{Servers: gateways, Pause: constantRate(set.of(balancingLoad)), Until: e.Length,
				Patience: e.Patience}.Run)
			resize := func(workers int) func() { return func() { w.Node(replicas[0]).(*service.Server).Resize(workers) } }
			w.At(e.Events[0].From, resize(set.of(balancingCapacity)/100))
			w.At(e.Events[0].To, resize(4))
			return replicas
		}}
	}
	same := func(c service.Choice) func() service.Choice { return func() service.Choice { return c } }
	e.Variants = []Variant{
		variant("round robin", "each replica in turn", service.RoundRobin, service.Ejection{}),
		variant("least requests", "the replica with the fewest open requests of this gateway", same(service.LeastRequests), service.Ejection{}),
		variant("two choices", "two random replicas, and of these the one with fewer open requests", same(service.TwoChoices), service.Ejection{}),
		variant("ejection", "each in turn, but not for 5 s after 5 failures in a row", service.RoundRobin, service.Ejection{Failures: 5, For: 5 * time.Second}),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Round robin sends the slow replica a tenth of all requests, and %d%% of all answers are late or missing. With least requests it is %d%%, with two choices %d%%, and with ejection after failures %d%%.",
			100-r[0].During[0], 100-r[1].During[0], 100-r[2].During[0], 100-r[3].During[0])
	}
	return e
}
