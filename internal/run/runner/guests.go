package runner

import (
	"maps"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/surroundings"
)

// This file lets real code have runs made again, for causes that the runner does not know.

// causesOfGuests returns the row of the table of causes that stands for all those of one stage.
func causesOfGuests(stage guests.Stage) cause {
	return cause{
		applies: func(s *series, r *Result) bool { return s.causeOfGuests(stage, r) != nil },
		repeat: func(s *series, r *Result) (*Result, error) {
			return s.repeatForGuests(s.causeOfGuests(stage, r), r)
		},
	}
}

// causeOfGuests returns the first cause of a stage that applies to a run, or nil.
func (s *series) causeOfGuests(stage guests.Stage, r *Result) *guests.Cause {
	if stage == guests.Confirming && !s.counts(r) {
		return nil
	}
	for _, c := range guests.Of(r.World).Causes() {
		isSpent := c.Most > 0 && s.dealtWith[c] >= c.Most
		if c.Stage == stage && !isSpent && c.Applies(guestRun{r}) {
			return c
		}
	}
	return nil
}

func (s *series) repeatForGuests(c *guests.Cause, r *Result) (*Result, error) {
	if s.dealtWith == nil {
		s.dealtWith = make(map[*guests.Cause]int)
	}
	s.dealtWith[c]++
	again, err := c.Repeat(guestSeries{s}, guestRun{r})
	if err != nil {
		return nil, err
	}
	return s.adopt(again.(guestRun).result)
}

// forgetConfirmations is called when a run with a failure of its own takes the place of one that has been confirmed.
func (r *repairs) forgetConfirmations() {
	maps.DeleteFunc(r.dealtWith, func(c *guests.Cause, _ int) bool { return c.Stage == guests.Confirming })
}

// A guestSeries implements [guests.Series].
type guestSeries struct{ *series }

func (s guestSeries) Again(around surroundings.Run) (guests.Run, error) {
	s.latest.around = around
	result, err := s.again()
	return guestRun{result}, err
}

func (s guestSeries) Confirm(around surroundings.Run) (guests.Run, error) {
	repeated := s.latest
	repeated.around = around
	result, err := s.aside(repeated, untilSettled)
	if err != nil {
		return nil, err
	}
	result.repeats = true
	return guestRun{result}, nil
}

// A guestRun implements [guests.Run].
type guestRun struct{ result *Result }

func (r guestRun) World() *engine.World { return r.result.World }

func (r guestRun) Surroundings() surroundings.Run { return r.result.attempt.around }

func (r guestRun) Outcome() guests.Outcome {
	if r.result.Verdict != checkers.Violated {
		return guests.Outcome{Holds: r.result.Verdict == checkers.Holds}
	}
	first := &r.result.Violations[0]
	kind := guests.FailureKind{Scenario: r.result.Scenario, Checker: first.Checker, Kind: first.Kind}
	return guests.Outcome{Failed: true, Kind: kind}
}

func (r guestRun) SetUnrepeated(failed guests.Run, why string) {
	setNotRepeatable(r.result, failed.(guestRun).result, why)
}

// failsOnlyOnce reports whether a run has failed and its repetition holds, and no shortcut of real code explains that.
func failsOnlyOnce(first, second *Result) bool {
	return guests.FailsOnlyOnce(guestRun{first}, guestRun{second})
}

// setNotRepeatable keeps a run that holds from hiding the failure that it was meant to repeat.
func setNotRepeatable(again, failed *Result, why string) {
	v := &failed.Violations[0]
	text := why + " The failure was: " + redact.Text(v.Checker+": "+v.Message)
	again.SetUnknown(reason.New(reason.NotRepeatable, text))
}

// Inventory lists the real code of the run. It is empty if another process has made the run.
func (r *Result) Inventory() guests.Inventory {
	if r.World == nil {
		return guests.Inventory{}
	}
	return guests.Of(r.World).Inventory()
}
