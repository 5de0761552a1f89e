package whatif

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/timetable"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// An edit is one change of a run.
type edit struct {
	Do    string `json:"do"`    // list, remove, deliver, drop, crash, reboot, restart or timer
	After uint64 `json:"after"` // an event of the step after which it happens; 0 for the start

	Node  int    `json:"node"`  // that crashes, restarts, or whose next timer fires
	Event uint64 `json:"event"` // the sending of the message, or that of the fault
	Fault string `json:"fault"` // that is removed, as in [fault.Text]
}

// A deed is an edit in words, and what has come of it.
type deed struct {
	Text   string `json:"text"`
	Missed string `json:"missed,omitempty"` // why it has had no effect
	Event  uint64 `json:"event,omitempty"`  // with which it begins in the changed run, if it is a step

	Also []consequence `json:"also,omitempty"`
}

// errOutdated is for an edit that no run of this code can have offered.
var errOutdated = errors.New("the run has no such thing: the address is that of another file or of other code")

// change returns the run that an edit makes of the last one.
func (s *Session) change(ctx context.Context, e edit) (*variant, error) {
	before := s.runs[len(s.runs)-1]
	if e.Do == "remove" {
		return s.remove(ctx, before, e)
	}
	if e.Do == "list" {
		return s.list(ctx, before.Result)
	}
	if before.Config.Steps == nil {
		return nil, errors.New("the run has no list of steps, so only its faults can be removed")
	}
	l := newEditor(before)
	text, err := l.apply(e)
	if err != nil {
		return nil, err
	}
	v, err := s.follow(ctx, before.Config, l)
	if err != nil {
		return nil, err
	}

	taken := conduct.Of(v.World).Taken()
	i := slices.IndexFunc(taken, func(t steplist.Taken) bool { return t.ID == l.Added.ID })
	if i < 0 {
		missed := deed{Text: text, Missed: whyMissed(l.Added, l.Table, v.Result)}
		return &variant{Result: before.Result, unreached: before.unreached, deed: missed}, nil
	}
	v.deed = deed{
		Text: fmt.Sprint(text, " at ", moment(taken[i].Time)), Event: taken[i].Event,
		Also: consequences(before.Result, v.Result, asked{message: e.Event, steps: l.Table.Asked}),
	}
	return v, nil
}

// remove returns the run without one of the faults that the page has offered.
func (s *Session) remove(ctx context.Context, before *variant, e edit) (v *variant, err error) {
	removed, ok := findFault(s.faultsOf(ctx, len(s.runs)-1), e)
	if !ok {
		return nil, errOutdated
	}
	var experiments []runner.Config
	for _, f := range removed.singles() {
		if f.without != nil {
			experiments = append(experiments, *f.without)
		}
	}
	config := triage.Together(before.Result, experiments)
	if config.Steps == nil {
		v, err = s.followPlan(ctx, before.Result, config)
	} else {
		l := newEditor(before)
		for _, f := range removed.singles() {
			if f.without == nil {
				l.Remove(f.Event)
			}
		}
		v, err = s.follow(ctx, config, l)
	}
	if err != nil {
		return nil, err
	}
	v.deed = deed{Text: "without " + e.Fault, Also: consequences(before.Result, v.Result, asked{removed: removed.singles()})}
	return v, nil
}

// list returns another run that fails in the same way, and follows a short list of steps.
func (s *Session) list(ctx context.Context, r *runner.Result) (*variant, error) {
	if r.Verdict != checkers.Violated || r.Config.Steps != nil {
		return nil, errOutdated
	}
	const text = "shorten the failure to a list of steps"
	failed := *r // which gets a partner
	failed.Config.Record = false
	shrinker.Shrink{Scenario: s.scenario}.List(ctx, &failed)
	if failed.Listed() == &failed {
		return &variant{Result: r, deed: deed{Text: text, Missed: cmp.Or(failed.Unlisted(), "no list fails in this way")}}, nil
	}
	listed, err := s.record(ctx, failed.Listed().Config)
	return &variant{Result: listed, deed: deed{Text: text}}, err
}

// followPlan makes a changed run that has no list of steps. A choice that it can't keep with its message shows among the consequences.
func (s *Session) followPlan(ctx context.Context, before *runner.Result, config runner.Config) (*variant, error) {
	changed, err := timetable.FollowPlan(before, config, func(config runner.Config) (*runner.Result, error) { return s.record(ctx, config) })
	return &variant{Result: changed}, err
}

// follow makes the run of a changed timetable.
func (s *Session) follow(ctx context.Context, config runner.Config, l *editor) (*variant, error) {
	list := config.Steps
	timed, err := s.record(ctx, l.ApplyTo(config))
	if err != nil {
		return nil, err
	}

	// A file can't have a timetable, so the run that is shown, compared and saved is that of the steps which this one has taken.
	taken := conduct.Of(timed.World).Taken()
	steps := steplist.StepsOf(taken)
	for i := 1; i < len(steps); i++ {
		if taken[i].Time == taken[i-1].Time { // a list with fewer times fits changed code better
			steps[i].At = 0
		}
	}
	config.Steps = list.With(steps)
	listed, err := s.record(ctx, config)
	if err != nil {
		return nil, err
	}
	return &variant{Result: listed, unreached: unreachedOf(l.Table.Steps, listed)}, nil
}

// unreachedOf returns the crashes, restarts and operations among some steps that a run has not taken.
func unreachedOf(steps []steplist.Step, r *runner.Result) (unreached []steplist.Step) {
	times := make(map[int]time.Duration)
	for _, t := range conduct.Of(r.World).Taken() {
		times[t.ID] = t.Time
	}
	var last time.Duration // a step of a saved list may have no time of its own, and follow the one before it
	for _, step := range steps {
		at, isTaken := times[step.ID]
		if isTaken {
			last = at
		} else if step.IsScheduled() {
			step.At = max(step.At, steplist.Time(last))
			unreached = append(unreached, step)
		}
	}
	return unreached
}

func (s *Session) record(ctx context.Context, config runner.Config) (*runner.Result, error) {
	config.Record, config.EventLimit = true, s.runs[0].Config.EventLimit
	return executor.Run(ctx, s.scenario, config)
}

// whyMissed says why the run of a timetable has not taken a step.
func whyMissed(step steplist.Step, table *steplist.Timetable, r *runner.Result) string {
	allowed, _ := r.Freedoms()
	switch {
	case step.Do == steplist.Drop && !allowed.Loss:
		return "the test's Setup allows no loss of messages"
	case step.Again && !allowed.Duplicate:
		return "the test's Setup allows no duplicates"
	case step.Do.EndsNode() && !allowed.Crash && !allowed.Kill:
		return "the test's Setup allows no crashes"
	case len(r.World.Violations()) > 0 && !hasReached(r, table, step):
		return "the run has failed before it"
	case step.Do.EndsNode():
		return "it is down already, or the limits of the test's Setup forbid it"
	case step.Do == steplist.Deliver:
		return "it can't arrive at that point"
	}
	return "that is impossible at that point"
}

// hasReached reports whether a run has come as far in its timetable as a step.
func hasReached(r *runner.Result, table *steplist.Timetable, step steplist.Step) bool {
	end := conduct.Of(r.World).ListEnd()
	events, list := r.World.Trace().Events, table.Steps
	if !slices.ContainsFunc(events[:end], func(e sim.TraceEvent) bool { return e.Kind == sim.ViolationEvent }) {
		return true
	}
	later := list[slices.IndexFunc(list, func(s steplist.Step) bool { return s.ID == step.ID }):]
	return slices.ContainsFunc(conduct.Of(r.World).Taken(), func(t steplist.Taken) bool {
		return slices.ContainsFunc(later, func(s steplist.Step) bool { return s.ID == t.ID })
	})
}
