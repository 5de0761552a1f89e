package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

func deadlinesExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "deadlines", Question: "how much work is done for callers who have left?",
		Setup: `Each request goes through three servers: shop, stock and database. Users wait for 500 ms. The
database can answer 500 requests a second. It gets 300, and 800 from 5 s to 10 s.`,
		Patience: 500 * time.Millisecond, Within: 500 * time.Millisecond, Events: []Event{{Name: "overload", From: 5 * time.Second, To: 10 * time.Second}}, Length: 30 * time.Second,
	}
	variant := func(name, summary string, passed bool, shed time.Duration) Variant {
		return Variant{Name: name, Summary: summary, Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID {
			rules := service.Correct()
			if !passed {
				rules.Abandon = false
				rules.Deadline = func(_, now time.Duration) time.Duration { return now + 5*time.Second }
			}
			database := w.AddNode("database", func() sim.Node {
				return service.NewServer(service.Options{Workers: 10, Queue: 5000, Work: network.Exponential(0, 20*time.Millisecond), MaxWait: shed, Rules: rules, Began: began})
			})
			hop := func(name string, next sim.NodeID) sim.NodeID {
				return w.AddNode(name, func() sim.Node {
					return service.NewServer(service.Options{Workers: 5000, Queue: 5000, Work: network.Constant(time.Millisecond), Rules: rules,
						Calls: func(_ sim.Env, c *service.Client) []service.Caller { return []service.Caller{c.To(next)} }})
				})
			}
			shop := hop("shop", hop("stock", database))
			rate := func(now time.Duration) time.Duration {
				if now >= e.Events[0].From && now < e.Events[0].To {
					return time.Second / time.Duration(set.of(deadlinesLoad))
				}
				return time.Second / 300
			}
			w.Go("users", service.Load{Servers: []sim.NodeID{shop}, Pause: rate, Until: e.Length, Patience: e.Patience}.Run)
			return []sim.NodeID{database}
		}}
	}
	e.Variants = []Variant{
		variant("fixed timeouts", "each server waits for up to 5 s, whatever its caller does", false, 0),
		variant("deadlines", "each request says how much longer its caller waits, and no server begins it later", true, 0),
		variant("load shedding", "also, the database refuses requests that have waited for 100 ms", true,
			set.duration(deadlinesShedding)),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("With fixed timeouts, the database begins to work on %d requests of users who have left, and the system %v. If requests carry their deadline, it begins %d, and %v. During the overload most requests still fail, unless the database refuses those that have waited too long: %d%% are good then, instead of %d%%.",
			r[0].Wasted, r[0].Recovery(), r[1].Wasted, r[1].Recovery(), r[2].During[0], r[1].During[0])
	}
	return e
}
