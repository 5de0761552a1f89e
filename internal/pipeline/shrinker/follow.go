package shrinker

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/choicelog"
	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/internal/runner"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// Choices about messages and disks are counted from the start of the run, and some faults count events too. "The 21st
// sync fails" seems to need the twenty operations that sync before it. The reductions in this file count from a later
// point instead, so that the choice or fault stays with its event when those operations are removed.

// followCounts removes the operations that are needed only because something counts their events.
func (sh *shrinker) followCounts() {
	for len(sh.measurement().operations()) > 1 {
		before := sh.state
		removed := sh.countFromLater() && sh.removeOperations(sh.measurement().choices)
		if !removed && !sh.removeOperationsBeforeCounts() {
			sh.restore(before) // an entry that begins at a round time is easier to read
			return
		}
		sh.minimize()
	}
}

// isCounted reports whether the index of a choice counts events that operations cause.
func isCounted(key choice.Key) bool {
	return runspec.IsNetwork(key.Domain) || strings.HasPrefix(key.Domain, "disk ") || key.Domain == "buggify"
}

// An anchor names a counted choice as the n-th of its topic since an operation was drawn.
type anchor struct {
	domain, subject string
	operation       choice.Key // the zero value before the first one
	n               int
}

// An anchoring gives anchors to the choices of one run, in the order in which they are made.
type anchoring struct {
	clients    map[string]int      // as in [measurement]
	operations map[choice.Key]bool // those that choices can be anchored to

	latest   choice.Key         // of all operations
	latestOf map[int]choice.Key // by the node of the client
	counts   map[anchor]int     // n is 0 in the keys
}

func newAnchoring(clients map[string]int, operations map[choice.Key]bool) *anchoring {
	return &anchoring{
		clients: clients, operations: operations, latestOf: make(map[int]choice.Key), counts: make(map[anchor]int),
	}
}

// next notes that a choice is made, and returns its anchor if it is a counted one.
func (a *anchoring) next(key choice.Key) (_ anchor, counted bool) {
	if a.operations[key] {
		a.latest = key
		a.latestOf[a.clients[key.Subject]] = key
	}
	if !isCounted(key) {
		return anchor{}, false
	}
	since := anchor{domain: key.Domain, subject: key.Subject, operation: a.latest}
	if flow, ok := runspec.ParseFlow(key); ok { // the messages of a client belong to its own operation
		for _, node := range []int{flow.To, flow.From} {
			if own, isClient := a.latestOf[node]; isClient {
				since.operation = own
			}
		}
	}
	a.counts[since]++
	since.n = a.counts[since]
	return since, true
}

// A follower answers the choices of one candidate: counted ones by their anchors, and the others by their keys.
type follower struct {
	following fingerprint // of the run that the anchors are from
	keyed     []choice.Override
	base      choice.Source // of the run that is saved
	byKey     choice.Source
	byAnchor  map[anchor]uint64
	anchoring *anchoring

	answered map[choice.Key]uint64 // a run with machines may be made twice, and must get the same answers
	used     []choice.Override     // the answers that differ from those of base
}

// Choose implements [choice.Source].
func (f *follower) Choose(topic *choice.Topic, index, n uint64) uint64 {
	key := choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}
	if value, ok := f.answered[key]; ok {
		return value
	}
	value := f.byKey.Choose(topic, index, n)
	if at, counted := f.anchoring.next(key); counted {
		value = min(f.byAnchor[at], max(n, 1)-1)
	}
	f.answered[key] = value
	if value != f.base.Choose(topic, index, n) {
		f.used = append(f.used, choice.Override{Key: key, Value: value})
	}
	return value
}

// resolved returns a configuration that has run with a follower as one with overrides, and any other as it is.
func resolved(config runner.Config) runner.Config {
	if f, ok := config.Source.(*follower); ok {
		config.Source, config.Overrides = nil, f.used
	}
	return config
}

// removeOperationsBeforeCounts removes operations of clients, while the counted choices follow their events.
func (sh *shrinker) removeOperationsBeforeCounts() bool {
	m := sh.measurement()
	operations := m.operations()
	sent := make(map[choice.Key]bool)
	for _, o := range operations {
		sent[o.Key] = true
	}
	others := slices.DeleteFunc(slices.Clone(m.choices), func(o choice.Override) bool {
		return sent[o.Key] || isCounted(o.Key)
	})
	byAnchor := anchoredAnswers(m.decisions, newAnchoring(m.clients, sent))
	if len(byAnchor) == 0 {
		return false
	}
	following := sh.fingerprint(&sh.best)
	return ddmin(sh, operations, func(remaining []choice.Override) runner.Config {
		keyed := slices.Concat(others, remaining)
		config := sh.best
		config.Choices, config.Overrides = sh.calm(), nil
		base := config.Choices.Source(config.Seed)
		config.Source = &follower{
			following: following, keyed: keyed, base: base, byKey: choicelog.WithOverrides(base, keyed), byAnchor: byAnchor,
			anchoring: newAnchoring(m.clients, sent), answered: make(map[choice.Key]uint64),
		}
		return config
	})
}

// anchoredAnswers returns the answers to counted choices that are not benign.
func anchoredAnswers(decisions []choicelog.Decision, a *anchoring) map[anchor]uint64 {
	answers := make(map[anchor]uint64)
	seen := make(map[choice.Key]bool)
	for _, d := range decisions {
		if seen[d.Key] {
			continue
		}
		seen[d.Key] = true
		at, counted := a.next(d.Key)
		if counted && d.Value != 0 {
			answers[at] = d.Value
		}
	}
	return answers
}

// countFromLater lets the faults that wait for the n-th event begin just before that one. It reports whether there
// were any.
func (sh *shrinker) countFromLater() (changed bool) {
	struck := sh.measurement().struck
	for i, at := range struck {
		if at == 0 || timesOf(sh.best.Plan[i].Fault) < 2 {
			continue
		}
		var candidates []runner.Config
		for _, entry := range shortlyBefore(sh.best.Plan[i], at) {
			config := sh.best
			config.Plan = slices.Clone(config.Plan)
			config.Plan[i] = entry
			candidates = append(candidates, config)
		}
		_, ok := sh.try(candidates)
		changed = changed || ok
	}
	return changed
}

// shortlyBefore returns variants of an entry that begin before the time at which it has struck, and count few events.
// The handler in which that happened may have begun earlier, and may have had several such events.
func shortlyBefore(e faults.Entry, struck time.Duration) (variants []faults.Entry) {
	const mostTimes = 3
	for _, earlier := range []time.Duration{0, time.Millisecond, 10 * time.Millisecond} {
		later := e
		later.At = struck.Truncate(time.Millisecond) - earlier
		if later.At <= e.At {
			break
		}
		if e.For > 0 {
			later.For = max(e.At+e.For-later.At, time.Millisecond)
		}
		for times := 1; times <= min(mostTimes, timesOf(e.Fault)-1); times++ {
			later.Fault = withTimes(e.Fault, times)
			variants = append(variants, later)
		}
	}
	return variants
}

// timesOf returns for which event a fault waits, or 0 if it counts none.
func timesOf(f faults.Fault) int {
	times := reflect.ValueOf(f).FieldByName("Times")
	if !times.IsValid() {
		return 0
	}
	return int(times.Int())
}

func withTimes(f faults.Fault, times int) faults.Fault {
	changed := reflect.New(reflect.TypeOf(f)).Elem()
	changed.Set(reflect.ValueOf(f))
	changed.FieldByName("Times").SetInt(int64(times))
	return changed.Interface().(faults.Fault)
}
