package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
)

// nodes is a system of nodes, which runs in this process.
type nodes struct {
	scenario *runner.Scenario
	mistake  string // or ""
}

func (n nodes) open(ctx context.Context, _ string) (sampler, error) {
	return func(from, seeds uint64) (explore.Sample, error) {
		config := runner.Config{Mistake: n.mistake, Mixed: true}
		hunt := explore.Hunt{Scenario: n.scenario, Config: config, From: from, Seeds: seeds, Workers: 1}
		return hunt.Sample(ctx)
	}, nil
}

// findInjected finds a bundled scenario by the ID of an injected bug, or as SCENARIO/fixed.
func findInjected(name string) (system, error) {
	for _, scenario := range bundled.All() {
		if name == scenario.ID+fixed {
			return nodes{scenario: withoutHints(scenario)}, nil
		}
		if _, ok := scenario.Mistake(name); ok {
			return nodes{scenario: withoutHints(scenario), mistake: name}, nil
		}
	}
	return nil, fmt.Errorf("there is no injected bug %q: want one that seedbed zoo lists, or SCENARIO%s", name, fixed)
}

func findFlaw(name string) (system, error) {
	name, isFixed := strings.CutSuffix(name, fixed)
	i := slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == name })
	if i < 0 {
		return nil, fmt.Errorf("there is no flaw %q: want one in examples/flaws/flaws.go", name)
	}
	world := flaws.All[i].Flawed
	if isFixed {
		world = flaws.All[i].Fixed
	}
	return nodes{scenario: runner.Unwrap(scenarios.New(name, world))}, nil
}
