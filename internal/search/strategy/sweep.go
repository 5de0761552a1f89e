package strategy

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

// A Coverage is how far a sweep has come.
type Coverage struct {
	Places int    `json:"places"` // code locations that the first run reached, and at which a fault applies
	Tried  int    `json:"tried"`  // those of them at which each fault has happened
	Runs   uint64 `json:"runs"`   // of the whole sweep
}

// String returns a sentence without its period.
func (c *Coverage) String() string {
	switch {
	case c.Tried < c.Places && c.Tried == 1:
		return "1 of " + prose.LargeCount(c.Places, "place") + " was tried"
	case c.Tried < c.Places:
		return fmt.Sprintf("%d of %s were tried", c.Tried, prose.LargeCount(c.Places, "place"))
	case c.Places == 0:
		return "no place was tried"
	case c.Places == 1:
		return "the only place was tried"
	default:
		return "all " + prose.LargeCount(c.Places, "place") + " were tried"
	}
}

// sweep makes the run of the first seed without faults, and then again with each fault at each of its places: see
// [faults.Profile.Sweep]. All runs have that seed, so each is like the first until its fault begins.
type sweep struct {
	base   runner.Config
	passes int

	first  *executor.Outcome // nil until the first run has ended
	survey uint64            // 1 if a run before that has only shown which actions there are
	places [][]faults.Plan   // the plans for each place of that run
	chosen bool              // all runs are
	Coverage

	place, plan int               // of the next outcome
	incomplete  bool              // a fault at that place has not happened
	missed      []faults.Plan     // whose place was not reached
	kinds       map[string]uint64 // runs, by their fault
}

func newSweep(h *Options) (Search, error) {
	s := &sweep{base: h.Config, passes: cmp.Or(h.Depth, runspec.DefaultPasses), kinds: make(map[string]uint64)}
	s.base.Seed, s.base.Plan = h.From, append(faults.Plan{}, h.Config.Plan...) // never nil: that would draw a plan
	return s, nil
}

func (s *sweep) Generation() iter.Seq[runner.Config] {
	config := s.base
	if s.first == nil {
		config.Sweep = s.passes
		return slices.Values([]runner.Config{config})
	}
	if s.chosen || s.first.Verdict != checkers.Holds {
		return nil
	}
	s.chosen = true
	if s.first.Terms != nil { // otherwise the one seed would decide for all runs whether they rest, for example
		config.Overrides = slices.Concat(s.first.Terms.Answers, config.Overrides)
	}
	return func(yield func(runner.Config) bool) {
		for _, config.Plan = range slices.Concat(s.places...) {
			if !yield(config) {
				return
			}
		}
	}
}

func (s *sweep) Learn(o *executor.Outcome) {
	if s.first == nil {
		actions := s.actions(o)
		if len(actions) > 0 && o.Verdict == checkers.Holds { // begin again, with them
			s.base.Plan = slices.Concat(s.base.Plan, actions)
			s.base.Plan.Sort()
			s.survey, s.Runs = 1, 2
			return
		}
		s.first = o
		s.places = slices.Concat(o.Places, s.alternatives())
		s.Places, s.Runs = len(s.places), s.survey+uint64(1+len(slices.Concat(s.places...)))
		return
	}
	if o.Unreached && o.Verdict != checkers.Violated {
		s.incomplete, s.missed = true, append(s.missed, o.Config.Plan)
	}
	if s.place < len(s.first.Places) {
		s.kinds[runspec.Aimed(o.Config.Plan).Then]++
	} else {
		s.kinds[string(faultkind.Buggify)]++
	}
	s.plan++
	if s.plan == len(s.places[s.place]) {
		if !s.incomplete {
			s.Tried++
		}
		s.place, s.plan, s.incomplete = s.place+1, 0, false
	}
}

// actions returns entries for those of Setup.Actions that the profile allows, and that the plan lacks. Each comes twice: early,
// so that clients go on after it, and at the end, so that they overwrite nothing that it has lost.
func (s *sweep) actions(o *executor.Outcome) (plan faults.Plan) {
	if o.Terms == nil {
		return nil
	}
	allowed, names, span := o.Terms.Allowance(), o.Terms.Shape.Actions, o.Terms.Shape.Span
	for i, name := range names {
		action := faults.Action{Name: name}
		planned := slices.ContainsFunc(s.base.Plan, func(e faults.Entry) bool { return e.Fault == action })
		if planned || !allowed.Allows(action) {
			continue
		}
		offset := span / time.Duration(len(names)) * time.Duration(i)
		plan = append(plan,
			faults.Entry{At: span/4 + offset/4, Fault: action},
			faults.Entry{At: span - span/20 + offset/20, Fault: action})
	}
	return plan
}

// skippedActions returns the quoted names of those that the first run has not completed.
func (s *sweep) skippedActions() (names []string) {
	for _, request := range s.first.Tally.Evidence.Unused() {
		if request.Field == evidence.SetupActions {
			names = append(names, request.Name)
		}
	}
	return names
}

// alternatives returns a place for each of Setup.Alternatives that the profile allows. In its only run, the code takes
// the alternative at the highest rate that a profile gives it.
func (s *sweep) alternatives() (places [][]faults.Plan) {
	terms := s.first.Terms
	if terms == nil {
		return nil
	}
	allowed := terms.Allowance()
	for _, name := range terms.Shape.Alternatives {
		fault := faults.Buggify{Name: name, Rate: 50 * choice.Percent}
		if allowed.Allows(fault) {
			plan := slices.Concat(faults.Plan{{Fault: fault}}, s.base.Plan)
			places = append(places, []faults.Plan{plan})
		}
	}
	return places
}

// Figures returns the number of runs with each kind of fault.
func (s *sweep) Figures() []Figure {
	var all []Figure
	for _, kind := range sorted.Keys(s.kinds) {
		all = append(all, Figure{kind, s.kinds[kind]})
	}
	return all
}

// CoverageOf returns how far a search has come if it is a sweep, and otherwise nil.
func CoverageOf(search Search) *Coverage {
	if s, ok := search.(*sweep); ok {
		return new(s.Coverage)
	}
	return nil
}

func (s *sweep) conclude(bool) (c Conclusion) {
	switch {
	case s.first == nil:
		c.Doubt = reason.New(reason.Incomplete, "the sweep was ended before it had carried out the actions")
	case s.first.Verdict != checkers.Holds:
		c.Doubt = reason.New(reason.Untested, "the run without faults does not hold, so no place was tried")
	case s.Places == 0:
		c.Doubt = reason.New(reason.Untested,
			"the sweep found no place to try: no server used its disk or the network in the fault phase, "+
				"or the profile and Setup.Without leave no fault for that")
	case len(s.skippedActions()) > 0:
		c.Doubt = reason.Newf(reason.Untested, "the sweep has not carried out the action %s. See whether the profile and "+
			"Setup.Without allow actions, or make Setup.Span long enough for all of them", strings.Join(s.skippedActions(), " or "))
	case len(s.missed) > 0:
		c.Doubt = reason.Newf(reason.NotRepeatable,
			"%s did not come to the place of the fault, so the runs depend on something outside of "+
				"their world. The first was to %v", prose.Count(len(s.missed), "run"), runspec.Aimed(s.missed[0]))
	case s.Tried < s.Places:
		c.Doubt = reason.Newf(reason.Incomplete, "the sweep was ended early: %v. It needs %s", &s.Coverage,
			prose.LargeCount(s.Runs, "run"))
	}
	return c
}
