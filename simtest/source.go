package simtest

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"seedbed.example/sim/choice"
)

// maxDrawn is the number of choices of a run that are drawn one by one. A generator that
// shrinks tries each several times, and each try is a run.
const maxDrawn = 1000

// bulkDomains are the domains with thousands of choices in a run, of which a single one
// hardly ever matters: the latencies of messages and disks.
var bulkDomains = []string{"network latency", "network latency of the copy", "disk latency"}

// A drawnSource answers each choice by calling draw when it is first made, and then
// remembers the answer. Choices in bulkDomains, those after the first maxDrawn, and the
// code's own random numbers are answered by one seed.
type drawnSource struct {
	rest   choice.Source
	draw   func(topic *choice.Topic, n uint64) uint64 // one of [0, n)
	values map[choice.Key]uint64                      // never iterated without sorting

	// spent, unless it is nil, reports whether nothing is left to draw for a topic. The seed then answers it too. Once
	// that is so it must stay so, or a run that is repeated would get other answers.
	spent func(topic *choice.Topic) bool
}

// newDrawnSource returns a source that answers bulk choices with a seed. For seed 0 they
// are benign, but the code's own random numbers never are.
func newDrawnSource(seed uint64, draw func(topic *choice.Topic, n uint64) uint64) *drawnSource {
	return &drawnSource{rest: modeOf(seed).Source(seed), draw: draw, values: make(map[choice.Key]uint64)}
}

// modeOf returns the mode in which a seed answers the choices that a [drawnSource] does not draw.
func modeOf(seed uint64) choice.Mode {
	if seed == 0 {
		return choice.Calm(0).Mode()
	}
	return choice.Mode{}
}

// Choose implements [choice.Source].
func (d *drawnSource) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if n <= 1 {
		return 0
	}
	if topic.Own() || slices.Contains(bulkDomains, topic.Domain) {
		return d.rest.Choose(topic, index, n)
	}
	key := choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}
	value, known := d.values[key]
	switch {
	case known:
		return min(value, n-1)
	case len(d.values) >= maxDrawn, d.spent != nil && d.spent(topic):
		return d.rest.Choose(topic, index, n)
	}
	value = d.draw(topic, n)
	d.values[key] = value
	return value
}

// overrides returns the answers that were drawn, sorted by key. With them and the seed
// the run can be repeated.
func (d *drawnSource) overrides() []choice.Override {
	var all []choice.Override
	for _, key := range slices.SortedFunc(maps.Keys(d.values), compareKeys) {
		all = append(all, choice.Override{Key: key, Value: d.values[key]})
	}
	return all
}

func compareKeys(a, b choice.Key) int {
	return cmp.Or(strings.Compare(a.Domain, b.Domain), strings.Compare(a.Subject, b.Subject), cmp.Compare(a.Index, b.Index))
}
