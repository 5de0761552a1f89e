package schedules

import (
	"math/bits"
	"slices"
)

// suspendOnce looks for one suspension of the process that can replace some choices. A failure that needs many late
// goroutines may have been found with a pause for each, or with many choices that have only put a suspension at the
// right moment.
func (s *shrinker) suspendOnce(choices []Choice) (one []Choice, found bool) {
	if !makesManyLate(choices) {
		return nil, false
	}
	var candidates [][]Choice
	for _, c := range choices {
		if c.pause() > 0 {
			c.answer = longestSuspension
			candidates = append(candidates, []Choice{c})
		}
	}
	candidates = nearEnds(candidates)
	if i, ok := s.try(candidates); ok {
		return candidates[i], true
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
