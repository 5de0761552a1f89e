package replayer

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
)

// This file fits the times of a list of steps to code whose timeouts and periods have changed.

// retimings are the first guesses. Each is tried alone, since other guesses would disturb the order that it keeps, and since
// a long list gets only a few runs.
var retimings = []func(*steplist.List){
	func(list *steplist.List) { narrowTimeouts(list, 90) },
	func(list *steplist.List) { narrowTimeouts(list, 80) },
	func(list *steplist.List) { narrowTimeouts(list, 50) },
	func(list *steplist.List) { // only the order of the steps matters
		removeWaits(list)
		scaleTimes(list, 0)
	},
	func(list *steplist.List) { // so do the distances between them
		removeWaits(list)
		list.Guess.Relative = true
	},
}

// drawScale draws a percentage for the times at which steps are taken.
func drawScale(draw *choice.Stream) uint64 {
	scales := []uint64{0, 0, 50, 100, 100, 100, 200, 400}
	return scales[draw.N(uint64(len(scales)))]
}

// scaleTimes changes the times of a list to a percentage.
func scaleTimes(list *steplist.List, percent uint64) {
	list.Steps = slices.Clone(list.Steps)
	for i := range list.Steps {
		step := &list.Steps[i]
		step.At = steplist.Time(steplist.Scale(time.Duration(step.At), percent))
	}
}

// narrowTimeouts reduces the times and the random durations of a list to a percentage. If the code has narrowed their range,
// the longest would otherwise wrap around and become the shortest, and a failure often needs some timeouts to be long.
func narrowTimeouts(list *steplist.List, percent uint64) {
	list.Without, list.Punctual = nil, nil // the first timeouts are not in the list, so nodes may have to wait for each other
	scaleTimes(list, percent)
	for i := range list.Steps {
		list.Steps[i].Draws = steplist.ScaleDurations(list.Steps[i].Draws, percent)
	}
}

// removeWaits deletes the steps in which a list only waits.
func removeWaits(list *steplist.List) {
	waits := waitsOf(list.Steps)
	list.Steps = slices.DeleteFunc(slices.Clone(list.Steps), func(s steplist.Step) bool { return waits[s.ID] })
}

// waitsOf returns the IDs of the steps in which a list only waits: a timer fires again and again, and no other step comes of
// it. A list has as many of those as fitted between two other steps, so after a change of timeouts they put the later
// step out of place. Without them, a run adds as many as it needs.
func waitsOf(list []steplist.Step) map[int]bool {
	const shortestWait = 8 // fewer may be what the failure needs, such as elections that raise a term
	steps := make(map[int]steplist.Step)
	for _, s := range list {
		steps[s.ID] = s
	}
	isRepetition := func(s steplist.Step) bool {
		cause := steps[s.By]
		return s.Do == steplist.Timer && cause.Do == steplist.Timer && cause.Name == s.Name
	}
	hasEffect := make(map[int]bool)
	for i, s := range list {
		hasEffect[s.By] = hasEffect[s.By] || !isRepetition(s)
		if s.Within != "" && i > 0 { // a crash interrupts the step before it
			hasEffect[list[i-1].ID] = true
		}
	}

	waits := make(map[int]bool)
	for _, s := range list {
		if isRepetition(s) && !hasEffect[s.ID] {
			waits[s.ID] = true
		}
	}
	if len(waits) < shortestWait {
		return nil
	}
	return waits
}
