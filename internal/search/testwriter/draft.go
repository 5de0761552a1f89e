package testwriter

import (
	"errors"
	"maps"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A detail is something that a test may have to state, and that the failure may do without.
type detail struct {
	sort  string // such as "parameter" or "wait"
	name  string // of a parameter, or of the topic of some draws
	index int    // of an override, an entry of the plan, or a step
}

// A recipe says how a test differs from the list of steps of the failure. Drafts share its memory, so it is never changed in place.
type recipe struct {
	omitted   map[detail]bool
	stretches []stretch // in the order of their steps, which don't overlap
	mustFail  bool      // the violation has to occur within the script, and not in the rest of the run
}

// without returns a recipe that lacks some more details.
func (r recipe) without(details []detail) recipe {
	omitted := make(map[detail]bool)
	maps.Copy(omitted, r.omitted)
	for _, d := range details {
		omitted[d] = true
	}
	r.omitted = omitted
	return r
}

// A draft is a test that has the failure.
type draft struct {
	recipe
	config     runner.Config
	transcript *transcript
	details    []detail // that it has
	result     *runner.Result
}

// The budgets count events, so that a busy computer writes the same test. Most failures need a small part of them.
const (
	eventsForDetails   = 150_000 // for each call of shorten
	eventsForStretches = 1_000_000
	eventsOfWorld      = 20 // what it costs to build the world of a run
)

// bestDraft returns the shortest test that it can find.
func (w *writer) bestDraft() (*draft, error) {
	best := w.try(recipe{}, false)
	if best == nil {
		return nil, errors.Join(w.ctx.Err(), errors.New("no test is written: no script that Seedbed can write fails in this way. "+keepTheFile))
	}
	best.mustFail = !best.transcript.hasEnded

	// The timers go first, while each of the other steps still waits for its exact time.
	best = w.shorten(best, func(d detail) bool { return d.sort == "timer" })
	best = w.shorten(best, func(d detail) bool { return d.sort != "timer" })
	best = w.fold(best)
	best = w.shorten(best, func(detail) bool { return true })
	if best.transcript.calls == 0 && len(best.config.Plan)+len(best.config.Overrides) > 0 {
		return nil, errors.New("no test is written: this failure needs only its plan of faults and its random choices, " +
			"so its script would be empty. " + keepTheFile)
	}

	recorded := w.try(best.recipe, true)
	if recorded == nil { // it was interrupted, or the code is not deterministic
		return best, w.ctx.Err()
	}
	recorded.transcript.annotate(recorded.result)
	return recorded, w.ctx.Err()
}

func (w *writer) running() bool { return w.events > 0 && w.ctx.Err() == nil }

// shorten leaves out all the selected details of a draft, or else each half of them, and so on.
func (w *writer) shorten(best *draft, isSelected func(detail) bool) *draft {
	w.events = eventsForDetails
	for before := -1; len(best.omitted) > before; { // one detail may be needed only as long as another is there
		before = len(best.omitted)
		selected := slices.DeleteFunc(slices.Clone(best.details), func(d detail) bool { return !isSelected(d) })
		for parts := [][]detail{selected}; len(parts) > 0 && len(selected) > 0 && w.running(); parts = parts[1:] {
			part := parts[0]
			shorter := w.try(best.without(part), false)
			if shorter != nil && shorter.transcript.calls <= best.transcript.calls {
				best = shorter
			} else if len(part) > 1 {
				parts = append(parts, part[:len(part)/2], part[len(part)/2:])
			}
		}
	}
	return best
}

// try makes the run of a recipe, as simtest.Fixture would. It returns nil unless that has the failure.
func (w *writer) try(r recipe, record bool) *draft {
	d := &draft{recipe: r}
	has := func(x detail) bool {
		if !r.omitted[x] {
			d.details = append(d.details, x)
		}
		return !r.omitted[x]
	}
	d.config = w.configWith(has)
	d.config.Record = record
	ofConfig := len(d.details)
	d.config.Plan = w.outline.withoutActions(d.config.Plan)
	d.config.Steps = new(steplist.List)
	d.config.Script = func(s *sim.Script) {
		d.details = d.details[:ofConfig] // a run may be repeated
		d.transcript = w.newTranscript(s, has)
		d.transcript.play(r.stretches)
		if r.mustFail { // the rest of the run is often far longer than the script
			d.transcript.giveUp()
		}
	}

	result, err := executor.Run(w.ctx, w.Scenario, d.config)
	w.events -= eventsOfWorld
	if err != nil {
		return nil
	}
	w.events -= int(result.Counts.Events)
	if d.transcript == nil || !w.hasFailure(result) {
		return nil
	}
	d.result = result
	return d
}

// hasFailure reports whether a run fails in the same way as the one that is written.
func (w *writer) hasFailure(run *runner.Result) bool {
	if run.Verdict != checkers.Violated || run.Refusal() != "" {
		return false
	}
	got, want := &run.Violations[0], &w.Failure.Violations[0]
	return got.SameKind(want) && shrinker.SymptomOf(got) == shrinker.SymptomOf(want)
}

// configWith returns the configuration of the failure, with the details of which has is true, and without those that have a secret.
func (w *writer) configWith(has func(detail) bool) runner.Config {
	given := w.Failure.Config
	config := runner.Config{
		Mistake: given.Mistake, Parameters: make(map[string]string), Plan: faults.Plan{}, Choices: choice.Calm(0).Mode(), Mixed: true,
		KeepLimits: true,
	}
	for _, name := range slices.Sorted(maps.Keys(given.Parameters)) {
		if hasSecret(name + "=" + given.Parameters[name]) {
			continue
		}
		if w.Stated[name] != "" || has(detail{sort: "parameter", name: name}) {
			config.Parameters[name] = given.Parameters[name]
		}
	}
	if has(detail{sort: "choices"}) {
		config.Choices, config.Seed = given.Choices, given.Seed
	}
	for i, override := range given.Overrides {
		if !hasSecret(override.Domain) && !hasSecret(override.Subject) && has(detail{sort: "override", index: i}) {
			config.Overrides = append(config.Overrides, override)
		}
	}
	for i, entry := range w.Failure.Plan {
		if hasSecret(entry.String()) || hasSecret(entryText(entry)) {
			continue
		}
		if !explain.IsPacing(entry) || has(detail{sort: "pace", index: i}) { // the shrinker has tried to do without the others
			config.Plan = append(config.Plan, entry)
		}
	}
	return config
}
