package triage_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/dev/savedfailures"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/search/triage"
)

func TestStepsThatMentionAText(t *testing.T) {
	saved := savedfailures.Open(t, "../explore/testdata/repros/raft.staleLeaderRead.repro.json")
	config := saved.Repro.Reported()
	config.Record = true
	r, err := saved.Scenario.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	steps := func(e *explain.Explanation) []explain.Line {
		return slices.DeleteFunc(e.Lines, func(l explain.Line) bool { return l.Step == 0 })
	}
	const sought = "RequestVote"
	whole, found := steps(explain.Run(r)), steps(explain.Mentioning(sought, r))
	for _, l := range whole {
		isFound := slices.ContainsFunc(found, func(other explain.Line) bool { return other.Step == l.Step && other.Event == l.Event })
		if strings.Contains(l.Text, sought) && !isFound {
			t.Errorf("step %d is missing, or has another number: %s", l.Step, l.Text)
		}
	}
	isCause := func(l explain.Line) bool { return !strings.Contains(l.Text, sought) }
	if len(found) > len(whole)/2 || !slices.ContainsFunc(found, isCause) {
		t.Errorf("want a few of the %d steps, with their causes, and got\n%s", len(whole), explain.Mentioning(sought, r).Story())
	}
	neighbors := triage.Neighbors(t.Context(), saved.Scenario, r)
	if got, want := explain.Mentioning(sought, r, neighbors...).Needs, explain.Run(r, neighbors...).Needs; got.String() != want.String() {
		t.Errorf("the steps of the needed faults are missing:\n%v\nwant\n%v", got, want)
	}
	story := explain.Mentioning("no such (text", r).Story()
	if !strings.HasPrefix(story, `No step before the violation mentions "no such (text".`) {
		t.Errorf("got\n%s", story)
	}
}
