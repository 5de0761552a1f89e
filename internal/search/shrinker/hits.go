package shrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/envelope"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A target says which operations of servers a fault with a rate can hit.
type target struct {
	rate       choice.Rate
	domain     string // of the choices that decide whether it does
	operations []opkind.ID
	node       sim.NodeID // 0 for any
	kinds      []string   // of messages; nil for any
}

// targetOf returns the target of a fault whose single effects a [faults.Place] can name. Segments of TCP have no places.
func targetOf(fault faults.Fault) (_ target, ok bool) {
	messages := []opkind.ID{opkind.Message, opkind.Incoming}
	switch f := fault.(type) {
	case faults.Loss:
		return target{rate: f.Rate, domain: "network loss", operations: messages, kinds: f.Kinds}, true
	case faults.Duplicate:
		return target{rate: f.Rate, domain: "network duplicate", operations: messages, kinds: f.Kinds}, true
	case faults.Delay: // even at a rate of 100%, a choice says by how much
		return target{domain: delayDomain, operations: messages, kinds: f.Kinds}, true
	case faults.SyncFailure:
		return target{rate: f.Rate, domain: "disk sync failure", operations: []opkind.ID{opkind.Sync}, node: f.Node}, true
	case faults.WriteError:
		return target{rate: f.Rate, domain: "disk write failure", operations: []opkind.ID{opkind.Write}, node: f.Node}, true
	case faults.ReadError:
		return target{rate: f.Rate, domain: "disk read failure", operations: []opkind.ID{opkind.Read}, node: f.Node}, true
	}
	return target{}, false
}

const delayDomain = "network delay"

// hitsOf repeats the best run, and returns an entry for each operation that an entry with a rate hits in it.
func (sh *shrinker) hitsOf(entry faults.Entry) (runner.Config, faults.Plan) {
	t, ok := targetOf(entry.Fault)
	if !ok || !sh.best.Choices.Benign {
		return sh.best, nil
	}
	var finder *hitFinder
	origin := sh.measurement().origin
	config, watched := sh.best, *sh.Scenario
	config.Decisions = new(choicelog.Recorder)
	watched.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		world := (*engine.World)(w)
		if surroundings.Of(world).IsAuxiliary { // this world only serves that of the run
			return sh.Scenario.Build(w, values, mistake)
		}
		// A run with machines may be made several times, and only the last one counts.
		finder = &hitFinder{
			entry: entry, origin: origin, target: t, recorder: config.Decisions, passes: make(map[faults.Place]int),
		}
		watch.AtOperations(world, finder.watch)
		return sh.Scenario.Build(w, values, mistake)
	}
	executor := sh.executor()
	executor.Scenario = &watched
	_, err := executor.Try(sh.ctx, config)
	sh.shrunk.Runs++
	if err != nil {
		return sh.best, nil
	}
	return withPlacedDelays(sh.best, entry.Fault), finder.hits
}

// A hitFinder watches the operations of one run.
type hitFinder struct {
	entry    faults.Entry
	origin   time.Duration // of its times
	target   target
	recorder *choicelog.Recorder
	passes   map[faults.Place]int // so far; Times is 0 in the keys
	hits     faults.Plan
}

func (f *hitFinder) watch(p *engine.Operation) {
	t, e := &f.target, &f.entry
	now := p.Now - f.origin
	if now < 0 || !slices.Contains(t.operations, p.Op) || t.node != 0 && int(t.node) != p.Node {
		return
	}
	in, _ := p.Where()
	place := faults.Place{Node: sim.NodeID(p.Node), Operation: string(p.Op), In: in, Then: string(faults.KindOf(e.Fault))}
	f.passes[place]++
	place.Times = f.passes[place]

	active := now >= e.At && (e.For == 0 || now < e.At+e.For)
	kind := envelope.Kind{Type: in}
	if len(p.Kind) > len(in) {
		kind.Inner = p.Kind[len(in+"(") : len(p.Kind)-len(")")]
	}
	if !active || len(t.kinds) > 0 && !slices.ContainsFunc(t.kinds, kind.Is) {
		return
	}
	before := len(f.recorder.Decisions())
	p.Done = append(p.Done, func(time.Duration) {
		chosen := func(d choicelog.Decision) bool { return d.Domain == t.domain && d.Value != 0 }
		if t.rate == choice.Always || slices.ContainsFunc(f.recorder.Decisions()[before:], chosen) {
			f.hits = append(f.hits, faults.Entry{Fault: place})
		}
	})
}

// withPlacedDelays returns a configuration whose choices give the same delays under a [faults.Place] as they did under a
// fault, if that is a [faults.Delay]. A place delays by a share of one second.
func withPlacedDelays(config runner.Config, fault faults.Fault) runner.Config {
	f, ok := fault.(faults.Delay)
	if !ok {
		return config
	}
	spared := uint64(choice.Always - f.Rate) // so many of the lowest answers mean no delay
	config.Overrides = slices.Clone(config.Overrides)
	for i, o := range config.Overrides {
		if o.Domain != delayDomain || o.Value < spared {
			continue
		}
		delay := uint64(f.By) * (o.Value - spared + 1) / uint64(f.Rate)
		shares := delay * uint64(choice.Always) / uint64(time.Second)
		config.Overrides[i].Value = max(shares, 1) - 1
	}
	return config
}
