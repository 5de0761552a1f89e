package simtest

import (
	"cmp"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
)

// runSaved runs the saved failures of a test, each in the world that its draws give today. It reports whether rapid is to
// search afterwards.
func (s *drawnSearch) runSaved() (goesOn bool) {
	t, p := s.t, s.property
	t.Helper()
	files := saved(t)
	fails, leftOut := p.runSaved(t, files)
	selected := filterOf(p.test)
	switch {
	case p.brokenSetup || t.Skipped() || requested(t).File != "" || requested(t).WhatIf:
		return false
	case fails || t.Failed(): // rapid needs a test that has not failed yet
		p.noteNoNewSeeds(t)
		return false
	case len(selected.seeds()) == 0 && !selected.wantsHunt(baseNames(files)):
		p.summary.Notes = append(p.summary.Notes, onlySelected)
		return false
	}
	p.noteLeftOut(t, leftOut)
	return true
}

// noWorld continues a sentence about a file for which [property.inWorldOf] reports false.
const noWorld = "can no longer be run: the test draws no world from its values"

// inWorldOf calls run while the test has the world of a file. It reports false if the test draws its worlds, and the values
// of the file give none.
func (p *property) inWorldOf(t testing.TB, file string, repro *store.Repro, run func()) bool {
	t.Helper()
	if p.draw == nil {
		run()
		return true
	}
	d := drawer{t.(*testing.T), p.draw} // a fuzz test draws nothing
	best, ok := p.bestFit(d, repro)
	if !ok {
		return false
	}
	p.noteOtherValues(d.t, file, repro.Draws, best.draws)
	d.call(numbersOf(best.draws), func(world World) {
		p.setWorld(world)
		p.draws = best.draws
		run()
	})
	return true
}

// bestFit chooses among the worlds that the draws of a file leave open, by the run of the file in each.
func (p *property) bestFit(d drawer, repro *store.Repro) (best fit, ok bool) {
	fits := d.fits(repro.Draws)
	if len(fits) == 0 {
		return fit{}, false
	}
	if len(fits) == 1 {
		return fits[0], true
	}
	closest := impossibleRun
	best = fits[0]
	for _, f := range fits {
		d.call(numbersOf(f.draws), func(world World) {
			p.setWorld(world)
			like := p.likeness(d.t, repro)
			if like > closest {
				best, closest = f, like
			}
		})
		if closest == failingRun {
			break
		}
	}
	return best, true
}

// A likeness says how well a world suits a saved failure. Higher is better. Between the two ends it is the lower, the more the
// nodes of the world differ from those of the file.
type likeness int

const (
	impossibleRun likeness = math.MinInt
	failingRun    likeness = math.MaxInt
)

func (p *property) likeness(t *testing.T, repro *store.Repro) likeness {
	r, err := executor.Run(t.Context(), p.scenario, repro.Reported())
	switch {
	case err != nil || r.Verdict == checkers.Unknown:
		return impossibleRun
	case r.Verdict == checkers.Violated:
		return failingRun
	case r.Hash == repro.ReportedHash():
		return 0
	}
	today := runspec.NodeNames(r.World)
	missing := len(slices.DeleteFunc(slices.Clone(repro.Nodes), func(name string) bool { return slices.Contains(today, name) }))
	added := len(today) - (len(repro.Nodes) - missing)
	const costOfMissing = 100 // the steps of such a node can't be taken, while a new one may have no part in the failure
	return -likeness(costOfMissing*missing + added)
}

// noteOtherValues says if a file runs in a world that may lack what its failure needs.
func (p *property) noteOtherValues(t *testing.T, file string, saved, today []store.Draw) {
	t.Helper()
	lost := slices.DeleteFunc(slices.Clone(saved), func(s store.Draw) bool {
		return slices.ContainsFunc(today, func(draw store.Draw) bool {
			isRenamed := !hasLabel(today, s.Label) && !hasLabel(saved, draw.Label)
			return draw.Value == s.Value && (draw.Label == s.Label || isRenamed)
		})
	})
	switch {
	case len(lost) > 0:
		p.note(t, fmt.Sprintf("%s was saved with %s, which the test no longer draws. It is run with %s",
			userPath(file), describeDraws(lost), describeDraws(today)))
	case len(saved) == 0 && len(today) > 0:
		t.Logf("%s has no draws. It is run with %s", filepath.Base(file), describeDraws(today))
	}
}

func describeDraws(draws []store.Draw) string {
	var texts []string
	for _, draw := range draws {
		texts = append(texts, draw.Label+" = "+prose.FirstLines(draw.Value, 1))
	}
	return excerpt(cmp.Or(strings.Join(texts, ", "), "no draws"))
}
