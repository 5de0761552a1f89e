package schedules

import (
	"math/bits"
	"slices"
)

// suspendOnce looks for one suspension of the process that can replace some choices. A failure that needs many late
// goroutines may have been found with a pause for each, or with many choices that have only put a suspension at the
// right moment.
func (s *shrinker) suspendOnce(choices []Choice) (one []Choice, found bool) {
	if !s.running() || !makesManyLate(choices) {
		return nil, false
	}
	natural, err := s.naturalRun()
	if err != nil {
		return nil, false
	}
	s.runsLeft--
	s.took += natural.took

	type point struct{ goroutine, index uint64 }
	points := make(map[point]bool)
	for _, c := range choices {
		if c.pause() > 0 {
			points[point{c.goroutine, c.index}] = true
		}
	}
	var stacks [][]uint64
	for _, e := range s.failed.events {
		if e.kind == delay && points[point{e.goroutine, e.index}] && !hasStack(stacks, e) {
			stacks = append(stacks, e.stack)
		}
	}

	// The candidates are the points of the natural order that have a pause, and then others with the same stacks.
	var atPoints, atPlaces [][]Choice
	for _, e := range natural.events {
		candidate := []Choice{{goroutine: e.goroutine, index: e.index, kind: delay, answer: longestSuspension}}
		switch {
		case e.kind != zero+delay:
		case points[point{e.goroutine, e.index}]:
			atPoints = append(atPoints, candidate)
		case hasStack(stacks, e):
			atPlaces = append(atPlaces, candidate)
		}
	}
	candidates := slices.Concat(nearEnds(atPoints), nearEnds(atPlaces))
	for some := range slices.Chunk(candidates, s.width()) {
		if i, ok := s.try(some); ok {
			return some[i], true
		}
	}
	return nil, false
}

// nearEnds returns a sample of candidates that is dense at both ends. Before a burst of goroutines the first points make
// most of them late, and in a pool only the last jobs are still unfinished at a deadline.
func nearEnds(candidates [][]Choice) (sample [][]Choice) {
	for i, candidate := range candidates {
		distance := min(i+1, len(candidates)-i)
		if bits.OnesCount(uint(distance)) == 1 {
			sample = append(sample, candidate)
		}
	}
	return sample
}

// hasStack reports whether the stack of an event is among some.
func hasStack(stacks [][]uint64, e event) bool {
	return slices.ContainsFunc(stacks, func(stack []uint64) bool { return slices.Equal(stack, e.stack) })
}

// makesManyLate reports whether there are several choices, and they make more goroutines late than a report should list.
func makesManyLate(choices []Choice) bool {
	const fewPauses = 2
	pauses := 0
	for _, c := range choices {
		if c.pause() > 0 {
			pauses++
		}
	}
	return pauses > fewPauses || len(choices) > 1 && slices.ContainsFunc(choices, Choice.suspends)
}
