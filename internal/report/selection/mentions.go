package selection

import (
	"regexp"
	"slices"

	"seedbed.example/internal/report/steps"
)

// This file chooses the steps that a reader has asked for by a text. It folds and cuts nothing.

// Mentioner returns a function that reports whether a line has a text. A number at either end of the text must be whole,
// so that "job-1" does not find "job-12".
func Mentioner(text string) func(line string) bool {
	pattern := regexp.QuoteMeta(text)
	pattern = regexp.MustCompile(`^\d`).ReplaceAllString(pattern, `(^|\D)$0`)
	pattern = regexp.MustCompile(`\d$`).ReplaceAllString(pattern, `$0(\D|$$)`)
	matcher, err := regexp.Compile(pattern)
	if err != nil { // the text is not UTF-8, and so no line of a report has it
		return func(string) bool { return false }
	}
	return matcher.MatchString
}

// Matching returns the story of the steps that match, with the steps whose messages have led to them. It also has the
// crashes and restarts of their nodes.
func (n Nodes) Matching(match func(*steps.Step) bool) *Story {
	n.Cited = nil
	shown := n.withSenders(match)
	story := new(Story)
	for _, s := range n.Steps {
		isOutage := s.Trigger == steps.OnCrash || s.Trigger == steps.OnRestart
		if shown[s] || isOutage && slices.ContainsFunc(n.Steps, func(other *steps.Step) bool { return shown[other] && other.Node == s.Node }) {
			story.Steps = append(story.Steps, s)
		}
	}
	return story
}

// Matching is like [Service] for the actions that match. It also shows the requests that have set them off, the lost and late
// packets of those, and when the servers go down and restart.
func Matching(service *steps.Service, match func(*steps.Action) bool) *Shown {
	chosen := make(map[*steps.Action]bool)
	for _, a := range service.Actions {
		chosen[a] = chosen[a] || endsProgram(a) || a.Kind == steps.Starts && a.At > 0
		if !match(a) {
			continue
		}
		chosen[a], chosen[a.Task.Head] = true, true
		for _, t := range a.Task.During {
			chosen[t.Head] = true
		}
	}
	s := new(Shown)
	for _, a := range service.Actions {
		isOutcome := a.Kind == steps.Answers || a.Kind == steps.Returns || a.Kind == steps.Misses
		if chosen[a] || isOutcome && a.Task.Head != nil && chosen[a.Task.Head] {
			s.Actions = append(s.Actions, a)
		}
	}
	return s
}
