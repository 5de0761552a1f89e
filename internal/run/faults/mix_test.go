package faults_test

import (
	"slices"
	"testing"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// stylesOf returns how many of 1000 runs of the mix have each style.
func stylesOf(shape faults.Shape) map[string]int {
	mix, _ := faults.FindProfile("mix")
	styles := make(map[string]int)
	for seed := range choice.Seed(1000) {
		picked, mode := mix.Pick(seed, shape)
		if mode.IsPCT() {
			styles["pct"]++
		} else {
			styles[string(picked.ID)]++
		}
	}
	return styles
}

func TestMixHasEveryStyle(t *testing.T) {
	nodes := shape
	nodes.Connections, nodes.SystemCalls, nodes.Threads = false, false, false
	styles := stylesOf(nodes)
	for _, style := range []string{"swarm", "chaos", "turns", "pct", "react"} {
		if styles[style] < 5 {
			t.Errorf("too few runs of style %s with nodes: %v", style, styles)
		}
	}
	machines := stylesOf(shape)
	for _, style := range []string{"swarm", "chaos", "turns", "single", "jitter", "pct", "deploy", "react"} {
		if machines[style] < 5 {
			t.Errorf("too few runs of style %s with machines: %v", style, machines)
		}
	}
	if calm := stylesOf(shape)["calm"]; calm < 5 || styles["calm"] > 0 {
		t.Errorf("%d calm runs with machines and %d without, want some and none", calm, styles["calm"])
	}
}

func TestMixWastesNoRunsOnExcludedDelays(t *testing.T) {
	shape := shape
	shape.Without = []string{"delay"}
	shape.Connections, shape.SystemCalls, shape.Threads = false, false, false
	if styles := stylesOf(shape); styles["pct"]+styles["jitter"]+styles["calm"] > 0 {
		t.Errorf("got %v", styles)
	}
}

func TestMixDrawsOnlyWhatTheShapeAllows(t *testing.T) {
	mix, _ := faults.FindProfile("mix")
	for i, kind := range faults.Kinds() {
		shape := shape
		shape.Without, shape.MaxDown, shape.AllNeeded = []string{kind.ID}, i%3, i%2 == 0
		shape.Connections, shape.SystemCalls, shape.Threads = i%5 == 0, i%5 == 0, i%5 == 0
		allowed := append(mix.Kinds(shape), "react", "steady")
		for seed := range choice.Seed(12) {
			plan := mix.Draw(seed+choice.Seed(100*i), shape)
			if err := plan.Check(shape); err != nil {
				t.Fatalf("without %s: %v", kind.ID, err)
			}
			for _, e := range plan {
				if id := faults.KindOf(e.Fault); string(id) == kind.ID || shape.MaxDown == 0 && !slices.Contains(allowed, id) {
					t.Fatalf("without %s, it drew %v", kind.ID, e)
				}
			}
		}
	}
}

func TestSingleKindRunsHaveOneKind(t *testing.T) {
	mix, _ := faults.FindProfile("mix")
	seen := make(map[faultkind.ID]bool)
	for seed := range choice.Seed(1500) {
		if picked, _ := mix.Pick(seed, shape); picked.ID != "single" {
			continue
		}
		plan := mix.Draw(seed, shape)
		for _, e := range plan {
			kind := faults.KindOf(e.Fault)
			if seen[kind] = true; kind != faults.KindOf(plan[0].Fault) && kind != "rollback" {
				t.Fatalf("seed %d:\n%v", seed, plan)
			}
		}
	}
	if len(seen) < 15 {
		t.Errorf("only these kinds were drawn alone: %v", seen)
	}
}
