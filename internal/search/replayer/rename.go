package replayer

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim/choice"
)

// A renamer guesses what the names of a saved run are called today.
type renamer struct {
	survey *survey
	saved  runner.Config
	recurs func(*runner.Result) bool

	left   int             // runs that it may still make
	tried  map[string]bool // the renamings so far
	best   renaming        // with which most of the saved run applies
	misfit int             // the faults and choices that still don't

	found *runner.Result // the run with best, if that has the failure
	err   error
}

// fit makes the saved run with other names until it fails. If nothing but names has changed, that is the same run as before.
func (r *renamer) fit(ctx context.Context) {
	r.tried, r.misfit = make(map[string]bool), math.MaxInt
	r.best = r.mostSimilar()
	r.try(ctx, r.best)

	// A right name takes the run further, to names that no run has had before. So each gets a second chance.
	for range 2 {
		for _, old := range r.survey.gone(r.saved) {
			for _, text := range r.survey.successors(old) {
				r.try(ctx, r.bestWith(old, text))
			}
		}
	}

	// Many faults apply to any name, and then only the failure shows that all names are right.
	for run := range r.left {
		r.try(ctx, r.guess(run))
	}
}

// mostSimilar gives each name the first of its successors that no other one has got.
func (r *renamer) mostSimilar() renaming {
	similar, taken := make(renaming), make(map[name]bool)
	for _, old := range r.survey.gone(r.saved) {
		texts := r.survey.successors(old)
		if len(texts) == 0 {
			continue
		}
		free := slices.IndexFunc(texts, func(text string) bool { return !taken[name{old.of, text}] })
		similar[old] = texts[max(free, 0)]
		taken[name{old.of, similar[old]}] = true
	}
	return similar
}

// bestWith returns the best renaming with another replacement for one name.
func (r *renamer) bestWith(old name, text string) renaming {
	other := maps.Clone(r.best)
	other[old] = text
	return other
}

func (r *renamer) try(ctx context.Context, names renaming) {
	// A name may have turned up since, which only seemed to be gone because earlier faults did not apply.
	maps.DeleteFunc(names, func(n name, _ string) bool { return r.survey.seen[n] })
	key := fmt.Sprint(names) // which sorts a map
	if len(names) == 0 || r.tried[key] || r.left == 0 || r.found != nil || r.err != nil {
		return
	}
	r.tried[key] = true
	r.left--
	result, err := r.survey.run(ctx, names.apply(r.saved))
	if err != nil {
		r.err = fatal(ctx, err)
		return
	}
	misfit := len(result.NotInjected()) + len(result.UnusedOverrides())
	if r.recurs(result) {
		r.found = result
	}
	if misfit < r.misfit || r.found != nil {
		r.best, r.misfit = names, misfit
	}
}

// One in so many runs of a search has the best renaming, and the others have any.
const runsPerBestGuess = 4

// guess returns the renaming for a run of a search.
func (r *renamer) guess(run int) renaming {
	draw := choice.NewStream(choice.Seed(run), "renewal", "names")
	names := maps.Clone(r.best)
	if len(names) == 0 || draw.N(runsPerBestGuess) == 0 {
		return names
	}
	for _, old := range r.survey.gone(r.saved) {
		if old.of == ofRandom {
			continue
		}
		texts := append(r.survey.successors(old), old.text) // it may only be rare
		names[old] = texts[draw.N(uint64(len(texts)))]
	}
	return names
}

// describe lists the replacements of the best renaming.
func (r *renamer) describe() string {
	var parts []string
	for _, old := range namesIn(r.saved) {
		if text, ok := r.best[old]; ok && text != old.text {
			parts = append(parts, fmt.Sprintf("%q for %q", text, old.text))
		}
	}
	return prose.FirstFew(parts, 3)
}

// fatal returns the error of a varied run if it ends the search. Any other one says that this variation does not fit the
// world.
func fatal(ctx context.Context, err error) error {
	if _, stuck := errors.AsType[*executor.StuckError](err); stuck {
		return err
	}
	return ctx.Err()
}
