package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A frontend is a server that does nothing but call others, with any number of workers.
func frontend(w *sim.World, name string, calls func(env sim.Env, c *service.Client) []service.Caller) sim.NodeID {
	return w.AddNode(name, func() sim.Node { return service.NewServer(service.Options{Workers: 1 << 30, Calls: calls}) })
}

// constantRate returns the load of n requests a second.
func constantRate(n int) func(time.Duration) time.Duration {
	return func(time.Duration) time.Duration { return time.Second / time.Duration(n) }
}

// pause stops a server for some time.
func pause(w *sim.World, id sim.NodeID, at Event) {
	w.At(at.From, func() { w.Pause(id) })
	w.At(at.To, func() { w.Resume(id) })
}

func retriesExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "retries", Question: "why does an outage outlive its cause?",
		Setup: `A server can answer 1,000 requests a second, and gets 700. At 5 s it pauses for one
second. Its caller gives up on an answer after 250 ms, and then tries again, or not. Users wait for up to 2 s. The network loses 3 of 100 answers.`,
		Patience: 2 * time.Second, Within: time.Second,
		Events: []Event{{Name: "pause", From: 5 * time.Second, To: 5*time.Second + set.duration(retriesPause)}},
		Length: 30 * time.Second,
	}
	variant := func(name, summary string, retries service.Retries, budget int, jitter bool) Variant {
		return Variant{Name: name, Summary: summary, Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID {
			rules := service.Correct()
			rules.Abandon = false // the server does not know that its caller has given up
			rules.RetryBudget = budget
			if !jitter {
				rules.RetryWait = func(_ service.Random, limit time.Duration) time.Duration { return limit }
			}
			server := w.AddNode("server", func() sim.Node {
				return service.NewServer(service.Options{Workers: 10, Queue: 2000, Work: network.Exponential(0, 10*time.Millisecond), Rules: rules, Began: began})
			})
			front := frontend(w, "frontend", func(env sim.Env, c *service.Client) []service.Caller {
				return []service.Caller{service.Retry(env,
					service.Timeout(env, c.To(server), set.duration(retriesTimeout)), retries, rules)}
			})
			w.Go("users", service.Load{Servers: []sim.NodeID{front}, Pause: constantRate(set.of(retriesLoad)),
				Patience: e.Patience, Until: e.Length}.Run)
			w.Network().Impose(network.Condition{From: []int{int(server)}, Loss: 3 * choice.Percent})
			pause(w, server, e.Events[0])
			return []sim.NodeID{server}
		}}
	}
	e.Variants = []Variant{
		variant("none", "no retries", service.Retries{Tries: 1}, 0, true),
		variant("three", "up to three retries, each as soon as the last try has failed", service.Retries{Tries: 4, First: 1, Last: 1}, -1, false),
		variant("jitter", "the same after random waits of up to 50, 100 and 200 ms", service.Retries{Tries: 4, First: 50 * time.Millisecond, Last: 200 * time.Millisecond}, -1, true),
		variant("budget", "like jitter, but at most 10 retries for 100 requests",
			service.Retries{Tries: 4, First: 50 * time.Millisecond, Last: 200 * time.Millisecond},
			set.of(retriesBudget), true),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Retries send the server %d requests for 100 of its users, more than it can answer: it %v, although the pause is over. Random waits (jitter) do not help: it %v. With a budget for retries it %v, and retries are still of use: before the pause, %d%% of the requests succeed, and %d%% without retries, since the network loses answers.",
			r[1].Requests, r[1].Recovery(), r[2].Recovery(), r[3].Recovery(), r[3].Before, r[0].Before)
	}
	return e
}
