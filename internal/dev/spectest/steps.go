package spectest

import (
	"slices"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// Scramble returns the steps of an observed run, with random ones deleted, moved and repeated, and with further crashes. It
// pays no heed to what the setup allows.
func Scramble(observed *runner.Result, seed uint64) *steplist.List {
	const longest, farthest = 300, 40
	draw := choice.NewStream(choice.Seed(seed), "test", "steps")
	steps := steplist.Timed(conduct.Of(observed.World).Taken())
	lastID := len(steps)
	steps = steps[:min(len(steps), longest)]
	insertAfter := func(i int, distance uint64, s steplist.Step) {
		steps = slices.Insert(steps, min(i+1+int(draw.N(distance)), len(steps)), s)
	}

	for range draw.N(1 + uint64(len(steps))/3) {
		i := int(draw.N(uint64(len(steps))))
		s := steps[i]
		switch draw.N(12) {
		case 0:
			lastID += 2
			within := []steplist.Phase{"", steplist.Before, steplist.During, steplist.After}[draw.N(4)]
			crash := steplist.Step{ID: lastID, Do: steplist.Crash, Node: s.Node, Within: within, N: 1 + int(draw.N(3))}
			insertAfter(i, 1, crash)
			insertAfter(i+1, farthest, steplist.Step{ID: lastID - 1, Do: steplist.Restart, Node: s.Node})
		case 1, 2:
			lastID++
			s.ID, s.Again, s.Draws = lastID, true, nil
			insertAfter(i, farthest, s)
		case 3, 4:
			steps[i].At = 0
		case 5, 6, 7:
			steps = slices.Delete(steps, i, i+1)
		default:
			steps = slices.Delete(steps, i, i+1)
			insertAfter(i, farthest, s)
		}
	}
	return &steplist.List{Steps: steps}
}
