package selection

import (
	"slices"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/report/steps"
)

// How much the story of a service shows.
const (
	mostHeads      = 100 // requests, starts and crashes; only a run that could not be shrunk has more
	headsOfLongRun = 30  // of such a run; more would only hide the few that matter
	serviceLines   = 70  // what these leave of it is for other actions,
	leastDetails   = 25  // but no less than this
	mostIncidental = 10  // of those, actions for which nothing speaks
	alike          = 8   // similar actions, after which further ones weigh less
	lastWords      = 5   // lines of output before an exit or a panic
)

// Shown is what is printed of a service. Each of its actions is shown, hidden, or counted as a repetition.
type Shown struct {
	Actions, Hidden []*steps.Action // in the order in which they happened
	Tasks           map[*steps.Task]Repeat
	Repeats         map[*steps.Action]Repeat
	ToldBy          map[*steps.Task]*steps.Task // for a repetition, the task that counts it
	Alarms          []*steps.Action             // of a stall: the lines of output with which its report begins
}

// Service chooses what to print of a failing run. Passing are similar runs without a violation.
func Service(failing *steps.Service, focus *Focus, passing []*steps.Service) *Shown {
	s := &Shown{
		Tasks: make(map[*steps.Task]Repeat), Repeats: make(map[*steps.Action]Repeat), ToldBy: make(map[*steps.Task]*steps.Task),
	}
	beats := heartbeats(failing.Actions)
	distinct := make(map[*steps.Action]bool)
	for _, t := range s.foldTasks(failing, focus, beats) {
		for _, a := range s.foldActions(t) {
			distinct[a] = true
		}
	}
	actions := slices.DeleteFunc(slices.Clone(failing.Actions), func(a *steps.Action) bool { return !distinct[a] })
	candidates := withoutAsides(actions, focus)
	candidates = slices.DeleteFunc(candidates, isProbing)
	if focus.Load {
		candidates = slices.DeleteFunc(candidates, func(a *steps.Action) bool { return a.Task.OfClient || !isLandmark(a) })
	}
	weights := weigh(candidates, focus, passing, beats)
	if focus.Stalled {
		s.Alarms = alarmsOf(failing, passing)
		weighAlarms(candidates, s.Alarms, focus, weights)
	}
	chosen := chooseActions(candidates, weights)
	for _, a := range actions {
		ends := a.Kind == steps.Answers || a.Kind == steps.Returns // the line of its head tells it too
		switch {
		case chosen[a], ends && chosen[a.Task.Head]:
			s.Actions = append(s.Actions, a)
		case !ends:
			s.Hidden = append(s.Hidden, a)
		}
	}
	return s
}

// isProbing reports whether an action belongs to the request of a liveness probe, of which there is one every few seconds.
// What matters is only what the probe says when it restarts its server.
func isProbing(a *steps.Action) bool { return a.Task.OfProbe && a.Kind != steps.Prints }

// isLandmark reports whether an action is shown whatever it says.
func isLandmark(a *steps.Action) bool {
	switch a.Kind {
	case steps.Exits, steps.Crashes, steps.IsSignaled:
		return true
	case steps.Starts:
		return a.At > 0
	}
	return a == a.Task.Head && (!a.Task.Early || a.Changes())
}

// chooseActions takes the heaviest actions for which there is room, and of equal ones the latest.
func chooseActions(actions []*steps.Action, weights map[*steps.Action]int) map[*steps.Action]bool {
	ranked := slices.Clone(actions)
	slices.Reverse(ranked)
	sorted.StableFunc(ranked, func(a, b *steps.Action) int { return weights[b] - weights[a] })
	chosen := make(map[*steps.Action]bool)
	choose := func(a *steps.Action) {
		chosen[a] = true
		if a.Task.Head != nil {
			chosen[a.Task.Head] = true
		}
	}
	landmarks := slices.DeleteFunc(slices.Clone(ranked), func(a *steps.Action) bool { return !isLandmark(a) })
	for i, a := range landmarks {
		isRoom := len(landmarks) <= mostHeads || i < headsOfLongRun
		if isRoom || weights[a] >= decisive && i < mostHeads {
			choose(a)
		}
	}
	room := max(serviceLines, len(chosen)+leastDetails)
	for _, a := range ranked {
		if weights[a] == 0 {
			room = min(room, len(chosen)+mostIncidental)
		}
		if weights[a] < 0 || len(chosen) >= room {
			break
		}
		if a.Kind != steps.Starts && a.Kind != steps.Answers && a.Kind != steps.Returns {
			choose(a)
		}
	}
	return chosen
}
