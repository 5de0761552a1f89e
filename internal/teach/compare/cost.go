package compare

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/service"
	"seedbed.example/sim"
)

// A fleet is how many servers there are, where, and when.
type fleet struct {
	regions int
	workers int                         // in each region, at first
	scale   func(busy, answers int) int // see [service.Rules.Workers]; nil if the number is fixed
}

const (
	eachWorker = 50 // requests a second
	peakLoad   = 1000
	lowLoad    = 200
)

func costExperiment(set Settings) Experiment {
	e := Experiment{
		ID: "cost", Question: "what does reliability cost?",
		Setup: fmt.Sprintf(`A day, in 80 seconds: the load rises from %d requests a second to %d, and falls again. A worker answers %d a second, and
takes 3 s to start. Noon is at 40 s. From 45 s to 55 s, the first region is down.`, lowLoad, peakLoad, eachWorker),
		Patience: time.Second, Within: 500 * time.Millisecond, Events: []Event{{Name: "noon", From: 30 * time.Second, To: 45 * time.Second}, {Name: "outage", From: 45 * time.Second, To: 55 * time.Second}}, Length: 80 * time.Second, Costs: true,
	}
	variant := func(name, summary string, f fleet) Variant {
		return Variant{Name: name, Summary: summary,
			Build: func(w *sim.World, began func(*service.Request)) []sim.NodeID { return f.build(w, &e, began, set) }}
	}
	const peak = peakLoad * 5 / 4 / eachWorker
	byBusy := func(busy, _ int) int { return max(busy*100/set.of(costBusy), 4) }
	byAnswers := func(_, answers int) int { return max(answers*5/4/eachWorker, 4) }
	e.Variants = []Variant{
		variant("mean", "always enough for the mean load, and a quarter more", fleet{regions: 1, workers: peak * 6 / 10}),
		variant("peak", "always enough for the highest load, and a quarter more", fleet{regions: 1, workers: peak}),
		variant("busy", "scaled so that 60% of the workers are busy", fleet{regions: 1, workers: 5, scale: byBusy}),
		variant("answers", "scaled to the number of answers in the last second, and a quarter more", fleet{regions: 1, workers: 5, scale: byAnswers}),
		variant("two regions", "each has enough workers for the highest load", fleet{regions: 2, workers: peak}),
		variant("three regions", "each has enough workers for half of it", fleet{regions: 3, workers: peak/2 + 1}),
	}
	e.Lesson = func(r []Result) string {
		return fmt.Sprintf("Enough workers for the mean load are too few at noon: %d%% of the answers are good. To follow the load needs %d workers on average instead of %d, but only with the right signal: an overloaded service answers no more than before, so one that scales by its answers grows too slowly (%d%% good answers after the outage, instead of %d%%). Only other regions survive the loss of one: three that can bear half of the load need %d workers in all, two that can bear all of it %d.",
			r[0].During[0], r[2].Workers, r[1].Workers, r[3].After, r[2].After, r[5].Workers, r[4].Workers)
	}
	return e
}

func (f fleet) build(w *sim.World, e *Experiment, began func(*service.Request), set Settings) []sim.NodeID {
	rules, scaling := service.Correct(), service.Scaling{}
	if f.scale != nil {
		rules.Workers, scaling = f.scale, service.Scaling{Every: time.Second, Start: set.duration(costStart)}
	}
	var regions []sim.NodeID
	for i := range f.regions {
		regions = append(regions, w.AddNode(fmt.Sprint("region ", i+1), func() sim.Node {
			return service.NewServer(service.Options{Workers: f.workers, Queue: 1000, Work: network.Exponential(0, time.Second/eachWorker), MaxWait: 400 * time.Millisecond, Scaling: scaling, Rules: rules, Began: began})
		}))
	}
	up := func(i int) bool { return w.Up(regions[i]) }
	gateway := frontend(w, "gateway", func(env sim.Env, c *service.Client) []service.Caller {
		next := 0
		return []service.Caller{func(call service.Call, done func(service.Status)) {
			next++
			for range f.regions {
				if up(next % f.regions) {
					break
				}
				next++
			}
			c.To(regions[next%f.regions])(call, done)
		}}
	})
	load := func(now time.Duration) time.Duration {
		half := e.Length / 2
		fromPeak := now - half
		if fromPeak < 0 {
			fromPeak = -fromPeak
		}
		return time.Second / (peakLoad - (peakLoad-lowLoad)*fromPeak/half)
	}
	w.Go("users", service.Load{Servers: []sim.NodeID{gateway}, Pause: load, Until: e.Length, Patience: e.Patience}.Run)
	w.At(e.Events[1].From, func() { w.Crash(regions[0]) })
	w.At(e.Events[1].To, func() { w.Restart(regions[0]) })
	return regions
}
