package steps

import (
	"slices"
	"time"

	"seedbed.example/sim"
)

// longestStart is when a program that has been busy with its files ever since is taken to have started.
const longestStart = 2 * time.Second

// gatherStarts makes one task of each start. A program that opens a database reads, writes and logs in many turns, each of
// which would be a step.
func (s *Service) gatherStarts() {
	starting := make(map[sim.NodeID]*Task)
	lastBusy := make(map[sim.NodeID]time.Duration)
	gathered := make(map[*Task]*Task)
	for _, a := range s.Actions {
		start := starting[a.Node]
		switch {
		case a.Kind == Starts:
			starting[a.Node] = a.Task
		case start == nil:
		case a.Kind == Answers, a.Kind == Crashes, a.Kind == Exits, a.Kind == IsSignaled,
			a.At-lastBusy[a.Node] > Slow, a.At-start.Head.At > longestStart:
			delete(starting, a.Node)
		case a == a.Task.Actions[0] && isHousekeeping(a.Task):
			gathered[a.Task] = start
		}
		lastBusy[a.Node] = a.At
	}

	s.Tasks = slices.DeleteFunc(s.Tasks, func(t *Task) bool { return gathered[t] != nil })
	for _, t := range s.Tasks {
		t.Actions = t.Actions[:0]
	}
	for _, a := range s.Actions {
		if gathered[a.Task] != nil {
			a.Task = gathered[a.Task]
		}
		a.Task.Actions = append(a.Task.Actions, a)
	}
}

// isHousekeeping reports whether a node only uses its disk and prints in a task, and for no request.
func isHousekeeping(t *Task) bool {
	isOther := func(a *Action) bool { return a.Kind != UsesDisk && a.Kind != Prints }
	return t.Head == nil && !t.OfClient && len(t.During) == 0 && !slices.ContainsFunc(t.Actions, isOther)
}
