package schedules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/delta"
)

// This file finds the iterations over maps on whose order a failure depends.
//
// The order of a map has no benign value towards which it could be shrunk: correct code must work with each, and a test may
// pass with any. So the run of the failure is repeated with other orders, until it passes, and then with fewer and fewer
// iterations that have another order.

// An iteration is a line that iterates over maps, as some calls reach it.
type iteration struct {
	text  string
	sites []uint32 // by which the runtime knows it
}

// An order says how the iterations of an experiment go. The words are those of the overlay.
type order struct {
	from  string // "slot": all begin at one, of which 0 is the order of insertion; "seed": as another seed draws them
	value uint64
}

// A reordering is an experiment. The zero value changes nothing.
type reordering struct {
	order
	iterations []iteration
}

// setting returns the entry for the environment of the test binary.
func (r reordering) setting() string {
	var b strings.Builder
	fmt.Fprintf(&b, "SEEDBED_INTERNAL_REORDER=%s %d", r.from, r.value)
	for _, it := range r.iterations {
		for _, site := range it.sites {
			fmt.Fprintf(&b, " %d", site)
		}
	}
	return b.String()
}

// neededIterations describes those of a recorded run on whose order its failure depends. The test has passed with other
// orders for them, and has not passed when one of a group that had to change together kept its own.
func (s *shrinker) neededIterations(d *describer, failed *result) (texts []string) {
	const mostRuns, mostGroups = 200, 4
	s.runsLeft = affordable(orderBudget, max(s.runCost(), processCost), 0, mostRuns)
	choices := failed.choices()
	all := d.iterations(failed.events)
	others := slices.Clone(all)

	// If a failure needs two orders at once, a change of either avoids it. So the search goes on among the others.
	for range mostGroups {
		group := s.groupToReorder(others, choices)
		if len(group) == 0 {
			break
		}
		others = slices.DeleteFunc(others, func(it iteration) bool { return it.among(group) })
	}
	for _, it := range all {
		if !it.among(others) {
			texts = append(texts, it.text)
		}
	}
	return texts
}

func (it iteration) among(list []iteration) bool {
	return slices.ContainsFunc(list, func(other iteration) bool { return other.text == it.text })
}

// groupToReorder returns as few of some iterations as must have another order for the test to pass with some choices. It
// returns nil if it finds none within the budget.
func (s *shrinker) groupToReorder(iterations []iteration, choices []Choice) []iteration {
	if len(iterations) == 0 {
		return nil
	}
	passing, found := s.passingOrder(iterations, choices)
	if !found {
		return nil
	}
	group, _ := delta.Minimize(iterations, s.width(), s.running, func(candidates [][]iteration) (int, bool) {
		var experiments []reordering
		for _, fewer := range candidates {
			experiments = append(experiments, reordering{passing, fewer})
		}
		return s.firstPassing(experiments, choices)
	})
	if !s.running() {
		return nil
	}
	return slices.Clone(group)
}

// passingOrder returns an order of some iterations with which the test passes.
func (s *shrinker) passingOrder(iterations []iteration, choices []Choice) (order, bool) {
	const slots = 8 // of a small map, which has no other orders than these
	var experiments []reordering
	try := func(from string, value uint64) {
		experiments = append(experiments, reordering{order{from, value}, iterations})
	}
	if s.passing != nil {
		try("seed", s.passing.Seed)
	}
	for slot := range uint64(slots) {
		try("slot", slot)
	}

	// A failure without choices has no other explanation, so it is worth more runs.
	seeds := uint64(4)
	if len(choices) == 0 {
		seeds = 32
	}
	for i := range seeds {
		try("seed", s.failed.Seed+1+i)
	}
	if i, ok := s.firstPassing(experiments, choices); ok {
		return experiments[i].order, true
	}
	return order{}, false
}

// firstPassing returns the first of some experiments in which the test passes.
func (s *shrinker) firstPassing(experiments []reordering, choices []Choice) (int, bool) {
	requests := make([]request, len(experiments))
	for i, experiment := range experiments {
		requests[i] = s.with(choices)
		requests[i].reordering = experiment
		requests[i].keep = 1 // the runtime looks at iterations only while it records
	}
	return s.firstThat(requests, (*result).passed)
}

// iterations returns those of a recorded run, in their order.
func (d *describer) iterations(events []event) (all []iteration) {
	const mostSites = 5000 // which fit into a variable of the environment
	sites := 0
	indexes := make(map[string]int)
	for _, e := range events {
		if e.kind != iterates || sites == mostSites {
			continue
		}
		sites++
		text := d.iterationText(e)
		i, known := indexes[text]
		if !known {
			i = len(all)
			indexes[text] = i
			all = append(all, iteration{text: text})
		}
		all[i].sites = append(all[i].sites, uint32(e.index))
	}
	return all
}

// iterationText says where an iteration is.
func (d *describer) iterationText(e event) string {
	const what = "\n      this iteration over a map has the order of this seed"
	place, ok := d.find(e.stack, ofUser)
	if !ok {
		place, _ = d.find(e.stack, outsideOfSync)
		return place.String() + what + ", in " + cmp.Or(d.names[e.goroutine], "a goroutine of the standard library")
	}
	return place.String() + d.source(place) + what + d.callers(e.stack, place)
}
