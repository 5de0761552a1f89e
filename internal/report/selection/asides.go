package selection

import (
	"slices"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/report/steps"
)

// Some parts of the run of a service are the same in each: the probes of its readiness, the starts of its programs, and the
// last checks. They are only counted, unless the violation is about them.

// linesOfStart is how many actions of a start are shown at most.
const linesOfStart = 4

// withoutAsides returns the actions that may be shown.
func withoutAsides(actions []*steps.Action, focus *Focus) []*steps.Action {
	asides := make(map[*steps.Task]bool)
	isAbout := aboutness(actions, focus)
	// Without a subject, nothing tells the check that has failed from the others.
	hasSubject := focus.Subject != "" && slices.ContainsFunc(actions, isAbout)
	gotReady := slices.ContainsFunc(actions, func(a *steps.Action) bool { return !a.Task.Early && a.Task.OfClient })
	// What a job does to the thing of a probe need not have its name.
	aboutProbe := slices.ContainsFunc(actions, func(a *steps.Action) bool { return a.Task.Early && isAbout(a) })
	lastRequest := lastOfClient(actions)
	for _, a := range actions {
		t := a.Task
		if a != t.Actions[0] || a.Kind == steps.Starts || focus.Proves(t) {
			continue
		}
		isLastCheck := focus.Calm > 0 && a.At >= focus.Calm && t.OfClient && (t != lastRequest || focus.Asserter != t.Node)
		switch {
		case t.Early && gotReady && (t.OfClient || !aboutProbe):
			asides[t] = !slices.ContainsFunc(t.Actions, isAbout) && !slices.ContainsFunc(t.Actions, endsProgram)
		case isLastCheck && hasSubject:
			// A change may name the subject by its ID alone.
			matters := func(a *steps.Action) bool { return isAbout(a) || endsProgram(a) || a.Troubled() || a.Changes() }
			asides[t] = !slices.ContainsFunc(t.Actions, matters)
		}
	}
	return slices.DeleteFunc(slices.Clone(actions), func(a *steps.Action) bool { return asides[a.Task] && !freesLocks(a) })
}

func lastOfClient(actions []*steps.Action) *steps.Task {
	for _, a := range slices.Backward(actions) {
		if a.Task.OfClient {
			return a.Task
		}
	}
	return nil
}

// aboutness returns a function that reports whether an action has the subject of a violation. The other values of its
// message count only if no action has that, since a list in the message may have any thing.
func aboutness(actions []*steps.Action, focus *Focus) func(*steps.Action) bool {
	hasSubject := func(a *steps.Action) bool { return indexOfWord(a.Content(), focus.Subject) >= 0 }
	if slices.ContainsFunc(actions, hasSubject) {
		return hasSubject
	}
	return func(a *steps.Action) bool { return focus.Mentions(a.Content()) }
}

func endsProgram(a *steps.Action) bool {
	return a.Kind == steps.Exits || a.Kind == steps.Crashes || a.Kind == steps.IsSignaled
}

// freesLocks reports whether an action ends the session of a database, so that others can take its locks.
func freesLocks(a *steps.Action) bool { return a.Statement != nil && a.Statement.Frees }

// foldStarts takes the weight from all but the heaviest actions of each start. One that fails is told in full.
func foldStarts(actions []*steps.Action, weights map[*steps.Action]int) {
	ofStart := make(map[*steps.Task][]*steps.Action)
	for _, a := range actions {
		t := a.Task
		fails := t.Actions[len(t.Actions)-1].Kind == steps.Exits
		isDetail := a.Kind == steps.UsesDisk || a.Kind == steps.Prints
		if t.Actions[0].Kind != steps.Starts || fails || !isDetail || weights[a] >= decisive {
			continue
		}
		telling := weights[a] >= strong || a.Troubled() || a.Kind == steps.Prints && looksLikeError(a.Text)
		if !telling && len(t.Actions) > 1+linesOfStart {
			weights[a] = -slight
		}
		ofStart[t] = append(ofStart[t], a)
	}
	for _, details := range ofStart {
		sorted.StableFunc(details, func(a, b *steps.Action) int { return weights[b] - weights[a] })
		for _, a := range details[min(len(details), linesOfStart):] {
			weights[a] = -slight
		}
	}
}
