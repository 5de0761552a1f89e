package selection

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// Numbers of steps.
const (
	shortStory = 40  // has room for steps without effect
	longStory  = 300 // is cut
	cutPart    = 25  // is left of its beginning and of its landmarks, and twice as much of its end
)

// Nodes describes a run of nodes whose steps are to be chosen.
type Nodes struct {
	Steps    []*steps.Step     // up to the violation
	ListEnd  uint64            // the last event of the part that follows a minimized list, 0 if there is none
	Free     steplist.Freedoms // of that list
	Punctual []int             // the nodes that it must not pause
	Cited    []*steps.Step     // by the violation
	// Stall is set if the violation is that the run made no progress between these times.
	Stall *Stall
	// Landmark reports whether a step is worth keeping in a story that is cut.
	Landmark func(*steps.Step) bool
	// OnlyLandmarks says that no single step explains the run, so that a cut leaves nothing else.
	OnlyLandmarks bool

	// Whole says that the story is not cut, however long it is. That is for a run which can't be reduced to a list of steps,
	// so that nothing has shown which of them don't matter.
	Whole bool

	// Wordy says that the steps have proved to be very long, so that fewer of them make a story too long.
	Wordy bool
}

// A Stall is a period without progress.
type Stall struct{ From, To time.Duration }

// A Story has the steps that are printed. Each of the others is in one of its counts, except for the first starts of
// nodes that only set them up.
type Story struct {
	Steps    []*steps.Step
	Folds    map[*steps.Step]Fold // by the step that stands for the others
	Routines []Routine            // of a run that has stalled
	Gaps     map[*steps.Step]int  // how many steps were cut just before one

	Idle, Repeated, Cut int
}

// Choose applies these rules:
//
//   - Repetitions are folded: see [Nodes.periodic], [Nodes.forced] and [Nodes.routines].
//   - Any other step that has an effect is printed, and so is the sender of each message that a printed step receives.
//   - A step that only receives, sends or may have changed something unseen is printed if it is in the list, or if the
//     story stays short. To ignore a message can be the bug.
//   - A story that is still too long is cut, unless it must be whole.
func (n Nodes) Choose() *Story {
	if count(n.Steps, func(s *steps.Step) bool { return n.isListed(s) && hasEffect(s) }) > longStory {
		n.ListEnd = 0 // the list is far from minimal, so it says little about which steps matter
	}
	story := &Story{Folds: make(map[*steps.Step]Fold)}
	n.Cited = slices.Concat(n.Cited, n.startsBeforeDamage())
	shapes := shapesOf(n.Steps)
	repeated := make(stepSet)
	series := slices.Concat(n.periodic(shapes, repeated), n.forced(shapes, repeated))
	if n.Stall != nil {
		story.Routines = n.routines(shapes, repeated)
	}
	shown := n.withSenders(func(s *steps.Step) bool { return !repeated[s] && (hasEffect(s) || mayMatter(s)) })
	if len(shown) > shortStory {
		shown = n.withSenders(func(s *steps.Step) bool {
			return !repeated[s] && (hasEffect(s) || mayMatter(s) && n.isListed(s))
		})
	}
	for _, s := range n.Steps {
		switch {
		case shown[s]:
			story.Steps = append(story.Steps, s)
		case s.Trigger == steps.OnStart:
		case hasEffect(s):
			story.Repeated++
		default:
			story.Idle++
		}
	}
	for _, alike := range series {
		story.addFolds(alike, shown)
	}
	unlisted := count(story.Steps, func(s *steps.Step) bool { return !n.isListed(s) })
	if !n.Whole && (len(story.Steps) > longStory || n.Wordy && unlisted > 4*cutPart) {
		n.cut(story)
	}
	return story
}

// startsBeforeDamage returns the first starts that have written to a disk which the first crash of their node damages.
func (n Nodes) startsBeforeDamage() (found []*steps.Step) {
	starts := make(map[sim.NodeID]*steps.Step)
	for _, s := range n.Steps {
		switch {
		case s.Trigger == steps.OnStart && s.Writes:
			starts[s.Node] = s
		case s.Trigger == steps.OnCrash:
			if s.DiskFault && starts[s.Node] != nil {
				found = append(found, starts[s.Node])
			}
			delete(starts, s.Node)
		}
	}
	return found
}

type stepSet map[*steps.Step]bool

func count(all []*steps.Step, match func(*steps.Step) bool) (n int) {
	for _, s := range all {
		if match(s) {
			n++
		}
	}
	return n
}

func (n Nodes) isListed(s *steps.Step) bool { return s.Order <= n.ListEnd }

// hasEffect reports whether a step does more than to receive and send.
func hasEffect(s *steps.Step) bool {
	switch {
	case s.Trigger == steps.OnStart: // its state is printed before the steps
		return isEventful(s) || s.Has(sim.NoteEvent) && !s.Drawn || s.Printed != ""
	case s.Trigger == steps.OnCrash || s.Trigger == steps.OnRestart:
		return true
	case s.Trigger == steps.OnDelivery && isOpaque(s):
		return true
	}
	reports := slices.ContainsFunc(s.Acts, func(act steps.Act) bool { return act.Report != nil })
	return reports || isEventful(s) || s.Has(sim.NoteEvent) || !sketch.Equal(s.Before, s.After) || s.Writes
}

// isOpaque reports whether the state of a step's node can't be seen, as that of a process is in its variables.
func isOpaque(s *steps.Step) bool { return len(s.After.Fields()) == 0 }

// isEventful reports whether a step does something that no heartbeat does.
func isEventful(s *steps.Step) bool {
	reports := slices.ContainsFunc(s.Acts, func(act steps.Act) bool { return act.Report != nil && act.Report.Callback == "" })
	return reports || s.Interrupted || s.Halts || s.Trigger == steps.OnCall ||
		s.Has(sim.RoleEvent, sim.InvokeEvent, sim.ReturnEvent, sim.FaultEvent, sim.ViolationEvent) || s.DiskFault
}

// mayMatter reports whether a step without effect receives, sends or prints, or is a timer of a node whose state can't be seen.
func mayMatter(s *steps.Step) bool {
	isOwnTimer := s.Trigger == steps.OnTimer && s.Timer.Name != engine.WorkloadWait
	return s.Trigger == steps.OnDelivery || s.Has(sim.SendEvent) || s.Printed != "" || isOwnTimer && isOpaque(s)
}

// withSenders returns the steps that match or are cited, and those whose messages have led to them.
func (n Nodes) withSenders(match func(*steps.Step) bool) stepSet {
	// Messages that answer each other forever would bring back all that was folded.
	const longestChain = 8
	shown := make(stepSet)
	show := func(s *steps.Step) {
		for range longestChain {
			shown[s] = true
			// A timer may do what a message has asked for.
			if s.Origin == nil || s.Trigger != steps.OnDelivery && s.Origin.Trigger != steps.OnDelivery {
				return
			}
			s = s.Origin
		}
	}
	for _, s := range n.Steps {
		if match(s) {
			show(s)
		}
	}
	for _, s := range n.Cited {
		show(s)
	}
	return shown
}

// cut keeps the beginning and the end of a story, and between them the last landmarks and what the violation cites.
func (n Nodes) cut(story *Story) {
	all := story.Steps
	kept := n.withSenders(func(*steps.Step) bool { return false })
	landmarks := 0
	for i, s := range slices.Backward(all) {
		switch {
		case !n.OnlyLandmarks && (i < cutPart || i >= len(all)-2*cutPart):
			kept[s] = true
		case landmarks < cutPart && n.Landmark(s):
			kept[s] = true
			landmarks++
		}
	}
	story.Steps, story.Gaps = nil, make(map[*steps.Step]int)
	gap := 0
	for _, s := range all {
		if !kept[s] {
			gap++
			continue
		}
		story.Steps = append(story.Steps, s)
		if !n.OnlyLandmarks {
			story.Gaps[s], gap = gap, 0
		}
	}
	story.Cut = len(all) - len(story.Steps)
}
