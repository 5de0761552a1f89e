// Package testwriter writes a failure of nodes as a Go test, whose script has the steps of the failure.
//
// A list of steps knows each message by its cause, and keeps all times and random numbers. A script knows a message by what
// it is, and should state little else. So the writer plays the list through the methods of a script, notes each call as a line
// of Go, and then finds out by experiment which details the failure can do without.
package testwriter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Request says what is written, and where.
type Request struct {
	Scenario  *runner.Scenario
	Failure   *runner.Result // a recorded run
	Neighbors []explain.Neighbor

	Path       string // of the new file
	ImportPath string // of the package in its directory, or "" if that is not known

	// These say where the world comes from. Without a Test, it is a bundled scenario.
	Test  string // the full name of the test that has failed
	Call  int    // how many calls of simtest.Run that test has made before
	World any    // the function that it has passed to Run

	// These come from the options of that test, which the search near the new one has to respect.
	Stated  map[string]string // its parameters
	Ignores bool              // it has known failures
}

// Write creates the file, and returns the name of its test. It never replaces a file.
func Write(ctx context.Context, r Request) (test string, err error) {
	switch {
	case !strings.HasSuffix(r.Path, "_test.go"):
		return "", fmt.Errorf("%s: want the name of a new file that ends in _test.go", r.Path)
	case r.Failure.Verdict != checkers.Violated:
		return "", errors.New("this run does not fail, so there is nothing to write")
	case r.Failure.Inventory().Machines:
		return "", errors.New("only a failure of nodes can be written as a test: keep the repro file of one with machines or programs")
	case hasSecret(r.Test):
		return "", errors.New("the name of the test has a secret, which the new file would have to state: rename the test")
	}
	pkg, err := readPackage(filepath.Dir(r.Path), r.Test)
	if err != nil {
		return "", err
	}
	w := &writer{Request: r, ctx: ctx, pkg: pkg, explanation: explain.Run(r.Failure, r.Neighbors...)}
	if r.Failure.Config.Steps != nil {
		w.outline = newOutline(r.Failure, r.Neighbors, w.explanation)
	}
	draft, err := w.bestDraft()
	if err != nil {
		return "", err
	}
	test, source, err := w.format(draft)
	if err != nil {
		return "", err
	}

	file, err := os.OpenFile(r.Path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return "", fmt.Errorf("%w: want the name of a new file", err)
	}
	_, err = file.Write(source)
	return test, errors.Join(err, file.Close())
}

type writer struct {
	Request
	ctx         context.Context
	pkg         *goPackage
	explanation *explain.Explanation
	outline     *outline // nil unless the failure has a list of steps
	events      uint64   // of its runs so far
}

// A detail is something that a test may have to state, besides its steps.
type detail struct {
	sort  string // such as "parameter" or "wait"
	name  string // of a parameter, or of the topic of some draws
	index int    // of an override, an entry of the plan, or a step
}

// A draft is a test that lacks some details.
type draft struct {
	config     runner.Config
	transcript *transcript // nil if the test has only a plan
	details    []detail    // that it has
	result     *runner.Result
}

// bestDraft returns the shortest test that it can find. If no script has the failure, that has the plan of the faults instead.
func (w *writer) bestDraft() (*draft, error) {
	for _, run := range []*runner.Result{w.Failure, w.Failure.Planned()} {
		best := w.try(run, nil, false)
		if best == nil {
			continue
		}
		return w.shorten(run, best), w.ctx.Err()
	}
	return nil, errors.Join(w.ctx.Err(), errors.New("no test that Seedbed can write fails in this way: keep the repro file"))
}

// mostEvents is the budget for shortening a test. Those of failures that have been shrunk need a small part of it.
const mostEvents = 300_000

// shorten leaves out all details of a draft, or else each half of them, and so on.
func (w *writer) shorten(run *runner.Result, best *draft) *draft {
	omitted := make(map[detail]bool)
	for before := -1; len(omitted) > before; { // one detail may be needed only as long as another is there
		before = len(omitted)
		for parts := [][]detail{best.details}; len(parts) > 0 && w.events < mostEvents && w.ctx.Err() == nil; parts = parts[1:] {
			part, more := parts[0], maps.Clone(omitted)
			for _, d := range part {
				more[d] = true
			}
			shorter := w.try(run, more, false)
			if shorter != nil {
				best, omitted = shorter, more
			} else if len(part) > 1 {
				parts = append(parts, part[:len(part)/2], part[len(part)/2:])
			}
		}
	}
	if best.transcript == nil {
		return best
	}
	recorded := w.try(run, omitted, true)
	if recorded == nil { // it was interrupted, or the code is not deterministic
		return best
	}
	recorded.transcript.annotate(recorded.result)
	return recorded
}

// try makes the run of a draft, as simtest.Fixture would. It returns nil unless that has the failure.
func (w *writer) try(run *runner.Result, omitted map[detail]bool, record bool) *draft {
	d := new(draft)
	has := func(x detail) bool {
		if !omitted[x] {
			d.details = append(d.details, x)
		}
		return !omitted[x]
	}
	d.config = w.configWith(run, has)
	d.config.Record = record
	ofConfig := len(d.details)
	if run.Config.Steps != nil {
		d.config.Plan = w.outline.withoutActions(d.config.Plan)
		d.config.Steps = new(steplist.List)
		d.config.Script = func(s *sim.Script) {
			d.details = d.details[:ofConfig] // a run may be repeated
			d.transcript = w.newTranscript(s, has)
			d.transcript.play()
		}
	}

	result, err := executor.Run(w.ctx, w.Scenario, d.config)
	if err != nil {
		return nil
	}
	w.events += result.Counts.Events
	if result.Verdict != checkers.Violated || result.Refusal() != "" || !result.Violations[0].SameKind(&w.Failure.Violations[0]) {
		return nil
	}
	d.result = result
	return d
}

// configWith returns the configuration of a run, with the details of which has is true, and without those that have a secret.
func (w *writer) configWith(run *runner.Result, has func(detail) bool) runner.Config {
	given := run.Config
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
	for i, entry := range run.Plan {
		if hasSecret(entry.String()) || hasSecret(entryText(entry)) {
			continue
		}
		if !explain.IsPacing(entry) || has(detail{sort: "pace", index: i}) { // the shrinker has tried to do without the others
			config.Plan = append(config.Plan, entry)
		}
	}
	return config
}
