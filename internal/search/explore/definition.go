package explore

import (
	"fmt"
	"regexp"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/strategy"
)

// Define returns the description of a hunt.
func (h *Hunt) Define() store.HuntSpec {
	ignore := ""
	if h.Ignore != nil {
		ignore = h.Ignore.String()
	}
	return store.HuntSpec{
		RunSpec:  runspec.Of(h.Scenario.ID, h.Config),
		Strategy: h.Strategy, Depth: h.Depth, Domains: h.Domains, From: h.From, Ignore: ignore,
	}
}

// HuntOf returns the hunt with a description, for one of the known scenarios.
func HuntOf(s store.HuntSpec, known []*runner.Scenario) (h Hunt, err error) {
	h = Hunt{Config: s.Config(), Strategy: s.Strategy, Depth: s.Depth, Domains: s.Domains, From: s.From, isPart: true}
	if s.Ignore != "" {
		if h.Ignore, err = regexp.Compile(s.Ignore); err != nil {
			return h, fmt.Errorf("ignore: %w", err)
		}
	}
	if h.Scenario, err = runner.Find(known, s.Scenario); err != nil {
		return h, err
	}
	return h, h.Scenario.Check(h.Config)
}

// AsPart returns the hunt as its own program makes ranges of its seeds for a fleet. Unlike [HuntOf], it keeps what no
// description has.
func (h Hunt) AsPart() Hunt {
	h.isPart, h.KeepGoing, h.Progress = true, true, nil
	return h
}

// Divisible reports whether a hunt can be made in parts, because each run depends only on its seed.
func (h *Hunt) Divisible() bool {
	return strategy.BySeed(h.Strategy)
}
