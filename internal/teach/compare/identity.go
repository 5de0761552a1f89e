package compare

import (
	"fmt"
	"time"

	"seedbed.example/clock"
	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

// certificates say how a caller proves who it is.
type certificates struct {
	life    time.Duration // of each certificate
	before  time.Duration // it is valid since so long before it was issued
	renewed time.Duration // how old it is when the next one is asked for
	list    time.Duration // how often servers fetch the list of revoked ones; 0 is never
}

func identityExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "identity", Question: "what do certificates and clocks do to each other?",
		Setup: `A gateway calls five servers, which check its certificate. Their clocks are up to 2 s slow or fast. From 28 s to 33 s nobody can
issue certificates. At 40 s the key of the gateway is stolen, and its certificate revoked. From then on the requests are those of a thief,
and should not be answered.`,
		Patience: time.Second, Within: time.Second, Events: []Event{{Name: "outage", From: 28 * time.Second,
			To: 28*time.Second + set.duration(identityOutage)},
			{Name: "thief", From: 40 * time.Second, To: 55 * time.Second, Attack: true}}, Length: 55 * time.Second,
	}
	variant := func(name, summary string, c certificates) Variant {
		return Variant{Name: name, Summary: summary,
			Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID { return c.build(w, &e, began, set) }}
	}
	e.Variants = []Variant{
		variant("just in time", "valid for 10 s from now, renewed when it has expired", certificates{life: 10 * time.Second, renewed: 10 * time.Second}),
		variant("early", "valid from 3 s before it was issued to 10 s after, renewed every 3 s", certificates{life: 10 * time.Second, before: 3 * time.Second, renewed: 3 * time.Second}),
		variant("long", "valid for a year", certificates{life: 365 * 24 * time.Hour, before: time.Hour, renewed: 300 * 24 * time.Hour}),
		variant("long, list", "like long, but servers fetch a list of revoked certificates every 2 s", certificates{life: 365 * 24 * time.Hour, before: time.Hour, renewed: 300 * 24 * time.Hour, list: 2 * time.Second}),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Certificates that begin when they are issued, and are renewed at their end, fail wherever clocks differ and whenever their issuer is down: %d%% of requests are answered in the outage, and %d%% with early renewal. Long certificates have neither problem, but a thief can use them for as long: %d%% of his requests are answered. A list of revoked certificates reduces that to %d%%, short certificates to %d%%.",
			r[0].During[0], r[1].During[0], r[2].During[1], r[3].During[1], r[1].During[1])
	}
	return e
}

func (c certificates) build(w *sim.World, e *Experiment, began func(*service.Request), set Settings) []sim.NodeID {
	outage, stolen := e.Events[0], e.Events[1].From
	var from, to time.Time // of the gateway's certificate
	revoked := func(server int, now time.Duration) bool {
		if c.list == 0 || now < stolen {
			return false
		}
		first := c.list * time.Duration(server) / 5 // each server fetches the list at another time
		return now-(now-first)%c.list >= stolen     // the last list has it
	}
	var servers []sim.NodeID
	for i := range 5 {
		id := w.AddNode(fmt.Sprint("server ", i+1), func() sim.Node {
			return service.NewServer(service.Options{Workers: 10, Queue: 100, Work: network.Exponential(0, 10*time.Millisecond), Began: began,
				Calls: func(env sim.Env, _ *service.Client) []service.Caller {
					return []service.Caller{func(_ service.Call, done func(service.Status)) {
						if now := env.Now(); now.Before(from) || !now.Before(to) || revoked(i, w.Now()) {
							done(service.Refused)
							return
						}
						done(service.OK)
					}}
				}})
		})
		w.AdjustClock(id, func(clock *clock.Clock, now time.Duration) {
			clock.Jump(now, time.Duration(i-2)*set.duration(identitySkew)/2)
		})
		servers = append(servers, id)
	}
	gateway := w.AddNode("gateway", func() sim.Node {
		return service.NewServer(service.Options{Workers: 1000, Calls: func(env sim.Env, client *service.Client) []service.Caller {
			var callers []service.Caller
			for _, id := range servers {
				callers = append(callers, client.To(id))
			}
			const check = 100 * time.Millisecond
			var renew func()
			renew = func() {
				now := env.Now()
				available := w.Now() < outage.From || w.Now() >= outage.To && w.Now() < stolen
				if old := now.Sub(from) - c.before; available && old >= c.renewed {
					from, to = now.Add(-c.before), now.Add(c.life)
				}
				env.After(check, renew)
			}
			renew()
			return []service.Caller{service.Balance(env, service.RoundRobin(), callers, service.Ejection{}, service.Correct())}
		}})
	})
	w.Go("users", service.Load{Servers: []sim.NodeID{gateway}, Pause: constantRate(200), Until: e.Length, Patience: e.Patience}.Run)
	return servers
}
