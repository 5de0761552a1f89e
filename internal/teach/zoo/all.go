package zoo

import (
	"context"
	"errors"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/mistake"
)

// Planted is a mistake and its scenario.
type Planted struct {
	scenario *runner.Scenario
	mistake  mistake.Mistake
}

// A Result is that of [Survey.FindAll], as JSON.
type Result struct {
	Verdict  checkers.Verdict `json:"verdict"`
	Mistakes []entry          `json:"mistakes"`
}

type entry struct {
	*Finding
	Open  bool   `json:"open"`
	Tried uint64 `json:"triedRuns"`
}

// Select returns the mistakes with these IDs, or all if there are no IDs.
func Select(of []*runner.Scenario, ids []string) ([]Planted, error) {
	var all []Planted
	var known []string
	for _, s := range of {
		for _, m := range s.Mistakes {
			all = append(all, Planted{s, m})
			known = append(known, m.ID)
		}
	}
	if len(ids) == 0 {
		return all, nil
	}
	var found []Planted
	for _, id := range ids {
		i := slices.Index(known, id)
		if i < 0 {
			return nil, &runner.UnknownError{What: "mistake", Name: id, Known: known}
		}
		found = append(found, all[i])
	}
	return found, nil
}

// FindAll hunts for one mistake after another, and passes each finding to done. If ctx is canceled, it returns the
// results so far, and the verdict is not "holds".
func (s Survey) FindAll(ctx context.Context, mistakes []Planted, done func(*Finding)) (*Result, error) {
	result := &Result{Verdict: checkers.Holds, Mistakes: []entry{}}
	for _, p := range mistakes {
		found, err := s.Find(ctx, p.scenario, p.mistake)
		canceled := errors.Is(err, context.Canceled)
		if err != nil && !canceled {
			return nil, err
		}
		if !canceled || found.Hunts > 0 {
			result.Mistakes = append(result.Mistakes, entry{found, found.Missed(), found.TotalRuns()})
			result.Verdict = worse(result.Verdict, found.Verdict())
			done(found)
		}
		if canceled {
			result.Verdict = worse(result.Verdict, checkers.Unknown)
			break
		}
	}
	return result, nil
}

// worse returns the worse verdict: violated, then unknown, then holds.
func worse(a, b checkers.Verdict) checkers.Verdict {
	for _, v := range []checkers.Verdict{checkers.Violated, checkers.Unknown} {
		if a == v || b == v {
			return v
		}
	}
	return a
}
