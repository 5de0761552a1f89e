package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

// A rollout replaces the replicas of a service by those of a new version.
type rollout struct {
	together int  // how many replicas are replaced at the same time
	waits    bool // a new replica gets requests only when it is ready
	drains   bool // an old one gets no new requests for a second before it stops
	format   bool // the new version writes sessions that the old one can't read
	bad      bool // the new version fails for every other request
	canary   bool // after the first replica, the rollout waits for 5 s, and goes back if that one has failures
}

const (
	rolloutReplicas = 5
	startTime       = 2 * time.Second // until a new replica is ready
	drainTime       = time.Second
	stepTime        = 4 * time.Second // for one replica after the other
)

func rolloutExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "rollout", Question: "how does a deployment fail requests?",
		Setup: fmt.Sprintf(`A service has %d replicas, and gets 500 requests a second. From 5 s on, a new version replaces them one by one. A new
replica needs 2 s until it can answer.`, rolloutReplicas),
		Patience: time.Second, Within: 500 * time.Millisecond, Events: []Event{{Name: "deployment", From: 5 * time.Second, To: 25 * time.Second}}, Length: 35 * time.Second,
	}
	variant := func(name, summary string, r rollout) Variant {
		return Variant{Name: name, Summary: summary,
			Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID { return r.build(w, &e, began, set) }}
	}
	e.Variants = []Variant{
		variant("abrupt", "a replica is replaced while it works, and the new one gets requests at once", rollout{together: 1}),
		variant("readiness", "the new one gets requests when it is ready", rollout{together: 1, waits: true}),
		variant("draining", "like readiness, and the old one gets no new requests for a second before it stops", rollout{together: 1, waits: true, drains: true}),
		variant("three at once", "like draining, but three replicas are replaced at the same time", rollout{together: 3, waits: true, drains: true}),
		variant("two formats", "like draining, but the old version can't read the sessions that the new one writes", rollout{together: 1, waits: true, drains: true, format: true}),
		variant("bad version", "like draining, but the new version fails half of its requests", rollout{together: 1, waits: true, drains: true, bad: true}),
		variant("canary", "the same bad version, but it is removed if the first new replica fails requests in 5 s", rollout{together: 1, waits: true, drains: true, bad: true, canary: true}),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Without readiness checks and draining, a deployment fails %d%% of the requests, and with both %d%%. If three replicas are replaced at once, the others are overloaded: %d%% fail. If the old version can't read what the new one writes, %d%% fail until the deployment is over. A bad version fails %d%% of the requests for good, and with a canary %d%% during the deployment and %d%% after it.",
			100-r[0].During[0], 100-r[2].During[0], 100-r[3].During[0], 100-r[4].During[0], 100-r[5].After, 100-r[6].During[0], 100-r[6].After)
	}
	return e
}

// A starting server does not answer at first.
type starting struct {
	*service.Server
	env   sim.Env
	ready time.Duration
}

func (s *starting) Start(env sim.Env) {
	s.env = env
	if env.Elapsed() > 0 { // it is not the first
		s.ready = env.Elapsed() + startTime
	}
	s.Server.Start(env)
}

func (s *starting) Receive(from sim.NodeID, m sim.Message) {
	if s.env.Elapsed() >= s.ready {
		s.Server.Receive(from, m)
	}
}

func (r rollout) build(w *sim.World, e *Experiment, began func(*service.Request), set Settings) []sim.NodeID {
	version := make([]int, rolloutReplicas) // of each replica: 0 or 1
	open := make([]bool, rolloutReplicas)   // it gets requests
	sessions := make(map[string]int)        // the version that has written each
	failures := 0                           // of the new version
	handle := func(replica int) service.Caller {
		return func(c service.Call, done func(service.Status)) {
			v, turn := version[replica], c.Trace%2
			switch {
			case r.bad && v == 1 && turn == 0:
				failures++
				done(service.Refused)
			case r.format && v < sessions[c.Key]:
				done(service.Refused)
			default:
				sessions[c.Key] = v
				done(service.OK)
			}
		}
	}
	var replicas []sim.NodeID
	for i := range rolloutReplicas {
		open[i] = true
		replicas = append(replicas, w.AddNode(fmt.Sprint("replica ", i+1), func() sim.Node {
			return &starting{Server: service.NewServer(service.Options{Workers: 4, Queue: 100,
				Work: network.Exponential(0, set.duration(rolloutWork)), Began: began,
				Calls: func(sim.Env, *service.Client) []service.Caller { return []service.Caller{handle(i)} }})}
		}))
	}
	gateway := frontend(w, "gateway", func(env sim.Env, c *service.Client) []service.Caller {
		next := 0
		return []service.Caller{func(call service.Call, done func(service.Status)) {
			for next++; !open[next%rolloutReplicas]; next++ {
			}
			c.To(replicas[next%rolloutReplicas])(call, done)
		}}
	})
	w.Go("users", service.Load{Servers: []sim.NodeID{gateway}, Pause: constantRate(set.of(rolloutLoad)),
		Until: e.Length, Patience: e.Patience,
		Key: func(random func(int) int) string { return fmt.Sprint("session ", random(100)) }}.Run)

	replace := func(i, to int, at time.Duration) {
		if r.drains {
			w.At(at, func() { open[i] = false })
			at += drainTime
		}
		w.At(at, func() {
			open[i], version[i] = !r.waits, to
			w.Crash(replicas[i])
			w.Restart(replicas[i])
		})
		w.At(at+startTime, func() { open[i] = true })
	}
	start := e.Events[0].From
	replace(0, 1, start)
	rest := func() {
		for i := 1; i < rolloutReplicas; i++ {
			replace(i, 1, start+time.Duration((i+r.together-1)/r.together)*stepTime)
		}
	}
	if !r.canary {
		rest()
		return replicas
	}
	const watched = 5 * time.Second
	w.At(start+drainTime+startTime+watched, func() {
		if failures == 0 {
			start = w.Now()
			rest()
			return
		}
		replace(0, 0, w.Now())
	})
	return replicas
}
