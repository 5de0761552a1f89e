package stepshrinker

import (
	"slices"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
)

// When its list has ended, a run goes on by itself. The report prints that tail too, up to the violation. So a list that
// leaves the work to its tail is no shorter.

// A playback is what a run has done with a list.
type playback struct {
	taken []steplist.Taken // while the list was played
	tail  []steplist.Taken // afterwards, up to the violation; only with [steplist.Trial.NotesTail]
}

func playbackOf(r *runner.Result) playback {
	all := conduct.Of(r.World).Taken()
	listEnd := slices.IndexFunc(all, func(t steplist.Taken) bool { return t.InTail })
	if listEnd < 0 {
		return playback{taken: all}
	}
	violatedAt := explain.ViolatedAt(r)
	tail := slices.DeleteFunc(slices.Clone(all[listEnd:]), func(t steplist.Taken) bool { return t.Time > violatedAt })
	return playback{taken: all[:listEnd], tail: tail}
}

// follows reports whether the run has taken exactly the steps of a list.
func (p playback) follows(steps []steplist.Step) bool {
	return slices.EqualFunc(steps, p.taken, func(s steplist.Step, t steplist.Taken) bool {
		// A crash that the test or the plan injects is no request of the list, so each run gives it a new ID.
		isSameCrash := s.Do.EndsNode() && s.Do == t.Do && s.Node == t.Node
		return s.ID == t.ID || isSameCrash
	})
}

// printedOfTail estimates how many steps of the tail a report has. It folds those that repeat, such as heartbeats.
func (p playback) printedOfTail() (printed int) {
	const mostAlike = 3
	type class struct {
		node, from int
		name       string
	}
	alike := make(map[class]int)
	for _, t := range p.tail {
		c := class{t.Node, t.From, t.Name}
		alike[c]++
		if alike[c] <= mostAlike {
			printed++
		}
	}
	return printed
}
