package store

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A ListedRun is the second run of a repro: the same failure as a short list of steps. It has the parameters and the
// choices of the first.
type ListedRun struct {
	Plan      faults.Plan     `json:"plan"`               // the faults that are no steps
	Without   []string        `json:"without,omitempty"`  // see [steplist.List]
	Punctual  []int           `json:"punctual,omitempty"` // see there too
	List      []steplist.Step `json:"list"`
	TraceHash sim.Hash        `json:"traceHash"`

	// Only says that there is no first run: the failure was never found with a plan, or no longer is.
	Only bool `json:"only,omitempty"`

	Unfinished bool `json:"unfinished,omitempty"` // see [steplist.List]
}

// listedRunOf describes a run that follows a list. For any other it returns nil.
func listedRunOf(r *runner.Result) *ListedRun {
	if r.Config.Steps == nil {
		return nil
	}
	list := r.Config.Steps
	return &ListedRun{
		Plan: r.Plan, Without: list.Without, Punctual: list.Punctual, List: list.Steps, TraceHash: r.Hash,
		Unfinished: list.Unfinished,
	}
}

// addKinds gives the steps the kinds that their envelopes have had in the run of the list. L may be nil.
func (l *ListedRun) addKinds(r *runner.Result) {
	if l == nil {
		return
	}
	kinds := make(map[int]string)
	for _, taken := range conduct.Of(r.World).Taken() {
		kinds[taken.ID] = taken.Inner
	}
	l.List = slices.Clone(l.List)
	for i := range l.List {
		l.List[i].Kind = kinds[l.List[i].ID]
	}
}

// ApplyTo returns the run, given the configuration of the first.
func (l *ListedRun) ApplyTo(c runner.Config) runner.Config {
	c.Plan = append(faults.Plan{}, l.Plan...) // a nil plan would be drawn
	c.Steps = &steplist.List{Steps: l.List, Without: l.Without, Punctual: l.Punctual, Unfinished: l.Unfinished}
	return c
}

func (l *ListedRun) check() error {
	switch {
	case l == nil:
		return nil
	case l.Plan == nil:
		return errors.New(`steps: missing field "plan": want an array of faults, which may be empty`)
	case l.List == nil:
		return errors.New(`steps: missing field "list": want an array of steps, which may be empty`)
	}
	for _, kind := range l.Without {
		if !slices.Contains(steplist.Implicit, kind) {
			return fmt.Errorf("steps: without: %q: want some of %s", kind, strings.Join(steplist.Implicit, ", "))
		}
	}
	for _, node := range l.Punctual {
		if node < 1 {
			return fmt.Errorf("steps: punctual: %d: want the number of a node, from 1", node)
		}
	}
	used := make(map[int]bool)
	for i, step := range l.List {
		if err := step.Check(); err != nil {
			return fmt.Errorf("steps: entry %d of the list: %w", i+1, err)
		}
		if err := checkUse(step); err != nil {
			return fmt.Errorf("steps: entry %d of the list: %w", i+1, err)
		}
		if used[step.ID] {
			return fmt.Errorf("steps: entry %d of the list: id: %d: want one that no other step has", i+1, step.ID)
		}
		used[step.ID] = true
	}
	return nil
}
