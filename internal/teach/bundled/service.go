package bundled

import (
	"fmt"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

// Service returns the scenario of a shop under load: gateways call the replicas of a catalog through all policies of
// package service.
func Service() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "service",
		Summary:  "a shop under load, with retries, breakers and bulkheads: it recovers when the faults have ended",
		Checkers: []string{"objectives", "always", "liveness"},
		Parameters: append(cluster.ClientParameters(runner.Nodes(5, 3, 12), 1, 3000),
			runner.Int("capacity", "how many requests the catalog can answer for 100 that come; at least 400 for bursts", 200, 150, 1000),
			runner.OneOf("breaker", "whether gateways have circuit breakers; only if the load is steady", "yes", "no"),
			runner.OneOf("shedding", "whether the catalog refuses requests that have waited for 100 ms, if the load is steady", "yes", "no"),
			runner.OneOf("load", "steady; half of the requests at the beginning of each second; for pages that gateways keep; or four times as many after the faults", "steady", "bursts", "cached", "growing"),
		),
		Mistakes: service.Mistakes().Mistakes(),
		Build:    buildService,
	})
}

// Times of the scenario. Together they are less than the shortest bound, since clients may have nothing to do.
const (
	serviceRecovers = 5 * time.Second // after the faults
	serviceMeasured = 3 * time.Second // after that
	servicePatience = time.Second     // of users
)

// A shop has gateways, which users call, and a catalog of several replicas.
type shop struct {
	rules    *service.Rules
	replicas []sim.NodeID
	pause    time.Duration // between two requests of users
	load     string
	breaker  bool
	pages    []string
	kept     time.Duration   // how long gateways keep them
	catalog  service.Options // of each replica
}

const gateways = 2

func newShop(values runner.Values, span, pause time.Duration, rules *service.Rules) *shop {
	s := &shop{rules: rules, pause: pause, load: values["load"], breaker: values["breaker"] == "yes" && values["load"] == "steady"}
	for id := gateways + 1; id <= values.Int("nodes"); id++ {
		s.replicas = append(s.replicas, sim.NodeID(id))
	}
	s.catalog = service.Options{Queue: 400, Rules: rules}
	replicas, number, capacity := len(s.replicas), 50, values.Int("capacity")
	switch s.load {
	case "steady":
		if values["shedding"] == "yes" {
			s.catalog.MaxWait = 100 * time.Millisecond
		}
	case "bursts":
		s.catalog.Queue, rules.RetryBudget, capacity = 0, 300, max(capacity, 400)
	case "growing":
		s.catalog.Scaling = service.Scaling{Every: 500 * time.Millisecond, Start: 500 * time.Millisecond}
	case "cached":
		number = 7 * replicas
		s.kept = span + serviceRecovers + time.Second // those that are kept from the start expire while answers are measured
	}
	for i := range number {
		s.pages = append(s.pages, fmt.Sprint("page ", i+1))
	}
	if s.load == "cached" { // each replica makes 7 pages a second, whatever the load is
		s.catalog.Queue = 7 // with more, replicas would make pages that nobody waits for any more, and never catch up
		s.catalog.Workers, s.catalog.Work = 1, network.Uniform(100*time.Millisecond, 180*time.Millisecond)
		return s
	}
	// Together, the replicas answer capacity requests for 100 that come. Each takes 20 to 40 ms on average.
	const shortest, longest = 20 * time.Millisecond, 40 * time.Millisecond
	s.catalog.Workers = int(shortest*time.Duration(capacity)/(100*pause))/replicas + 1
	mean := min(100*pause*time.Duration(s.catalog.Workers*replicas)/time.Duration(capacity), longest)
	s.catalog.Work = network.Uniform(mean/2, mean*3/2)
	if s.load == "growing" {
		s.catalog.Scaling.Least = s.catalog.Workers/2 + 1 // with fewer, a small burst would take seconds
		s.catalog.Workers = s.catalog.Workers/4 + 1       // at first
	}
	return s
}

// caller returns how a gateway calls the catalog.
func (s *shop) caller(env sim.Env, c *service.Client) service.Caller {
	timeout := 200 * time.Millisecond
	if s.load == "cached" {
		timeout = servicePatience
	}
	var callers []service.Caller
	for _, id := range s.replicas {
		callers = append(callers, service.Timeout(env, c.To(id), timeout))
	}
	call := service.Balance(env, service.TwoChoices, callers, service.Ejection{Failures: 5, For: time.Second}, s.rules)
	call = service.Retry(env, call, service.Retries{Tries: 5, First: 200 * time.Millisecond, Last: 400 * time.Millisecond}, s.rules)
	call = service.Bulkhead(call, max(100, int(500*time.Millisecond/s.pause)), s.rules)
	if s.breaker {
		call = service.Break(env, call, service.Breaks{Last: 40, Bad: 30, Pause: time.Second}, s.rules)
	}
	if s.load == "cached" {
		call = service.Cache(env, call, service.Caching{For: s.kept, Coalesce: true, Filled: s.pages}, s.rules)
	}
	return call
}

// next returns the mean time until the next request of one of some clients. Grows is when a growing load does.
func (s *shop) next(clients int, grows time.Duration) func(now time.Duration) time.Duration {
	mean := time.Duration(clients) * s.pause
	return func(now time.Duration) time.Duration {
		const burst = 20 * time.Millisecond
		switch {
		case s.load == "growing" && now < grows:
			return 4 * mean
		case s.load != "bursts":
			return mean
		case now%time.Second < burst:
			return 2 * mean / (time.Second / burst) // in this order, since a mean of minutes would overflow
		default:
			return 2 * mean
		}
	}
}

func buildService(w *sim.World, values runner.Values, planted string) runner.Setup {
	rules := service.Correct()
	rules.Check = w.Always
	cluster.Plant(w, service.Mistakes(), planted, rules)
	span := values.Duration("span")
	end := span + serviceRecovers + serviceMeasured
	s := newShop(values, span, end/time.Duration(values.Int("operations")), rules)
	var called []sim.NodeID
	for i := range gateways {
		called = append(called, w.AddNode(fmt.Sprint("gateway ", i+1), func() sim.Node {
			return service.NewServer(service.Options{Workers: 2000, Queue: 2000, Rules: rules, Calls: func(env sim.Env, c *service.Client) []service.Caller {
				return []service.Caller{s.caller(env, c)}
			}})
		}))
	}
	for i := range s.replicas {
		w.AddNode(fmt.Sprint("catalog ", i+1), func() sim.Node { return service.NewServer(s.catalog) })
	}
	promised := 900
	if s.load == "steady" { // a random burst can open a breaker for a third of the time
		promised = 500
	}
	return runner.Setup{
		Workload: runner.Workload{Client: func(c *runner.Client) {
			service.Load{
				Servers: called, Patience: servicePatience, Until: end, Pause: s.next(values.Int("clients"), span),
				Key: func(random func(int) int) string { return s.pages[random(len(s.pages))] },
			}.Run(c.Process)
		}},
		Kinds: []string{"Request", "Answer"},
		Core:  values.Int("nodes"),
		Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Objectives(w.History(), checkers.Objective{
				PerMille: promised, Within: servicePatience, From: span + serviceRecovers, To: end, Allowed: 20,
			}))
		},
	}
}
