//go:build long || slow

package faults_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func drawShape(t *rapid.T) faults.Shape {
	return faults.Shape{
		Nodes: rapid.IntRange(1, 7).Draw(t, "nodes"), Span: 5 * time.Second,
		Kinds: rapid.SliceOfN(rapid.SampledFrom([]string{"Vote", "Append"}), 0, 2).Draw(t, "kinds"), AllNeeded: rapid.Bool().Draw(t, "all needed"),
		MaxDown: rapid.IntRange(0, 3).Draw(t, "max down"), MaxOffset: time.Duration(rapid.IntRange(0, 1).Draw(t, "max offset")) * time.Second,
		Versions:    rapid.SliceOfN(rapid.IntRange(0, 3), 0, 3).Draw(t, "versions"),
		Connections: rapid.Bool().Draw(t, "connections"),
		SystemCalls: rapid.Bool().Draw(t, "system calls"),
		Threads:     rapid.Bool().Draw(t, "threads"),
	}
}

func TestProfilesDrawExactlyTheirKinds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		profile := rapid.SampledFrom(faults.Profiles()).Draw(t, "profile")
		shape := drawShape(t)
		drawn := make(map[faultkind.ID]bool)
		for seed := range choice.Seed(100) {
			for _, e := range profile.Draw(seed, shape) {
				drawn[faults.KindOf(e.Fault)] = true
			}
		}
		kinds := profile.Kinds(shape)
		for _, kind := range kinds {
			if !drawn[kind] && profile.ID != "mix" { // only some of its runs can draw a kind
				t.Errorf("%s never drew %s", profile.ID, kind)
			}
		}
		delete(drawn, "react")  // it stands in for other kinds
		delete(drawn, "steady") // it is no failure
		if len(drawn) > len(kinds) {
			t.Errorf("%s drew %[3]v, want only %[2]v", profile.ID, kinds, drawn)
		}
	})
}

func TestProfilesHaveNoFaultsForAClusterWithoutNodes(t *testing.T) {
	chaos, _ := faults.FindProfile("chaos")
	if kinds := chaos.Kinds(faults.Shape{Span: time.Second}); len(kinds) > 0 {
		t.Errorf("got %v", kinds)
	}
}

func TestRollingFaultsTakeTurns(t *testing.T) {
	rolling, _ := faults.FindProfile("rolling")
	rapid.Check(t, func(t *rapid.T) {
		shape := drawShape(t)
		shape.Span = rapid.SampledFrom([]time.Duration{1, 10 * time.Millisecond, 5 * time.Second, sim.MaxTime}).Draw(t, "span")
		shape.Without = []string{"loss", "powerloss"}
		plan := rolling.Draw(choice.Seed(rapid.Uint64().Draw(t, "seed")), shape)
		if err := plan.Check(shape); err != nil {
			t.Fatal(err)
		}
		for i := 1; i < len(plan); i++ {
			last, e := plan[i-1], plan[i]
			if gap := e.At - last.At - last.For; last.For == 0 || gap <= 0 || gap > max(shape.Span/16, time.Millisecond) {
				t.Errorf("%q begins %v after the end of %q", e, gap, last)
			}
			if pause, ok := last.Fault.(faults.Pause); ok && e.Fault != (faults.Pause{Node: pause.Node%sim.NodeID(shape.Nodes) + 1}) {
				t.Errorf("%q follows %q: want a pause of the next node", e, last)
			}
		}
	})
}

func TestMostRollingPlansHaveManyTurns(t *testing.T) {
	rolling, _ := faults.FindProfile("rolling")
	few := 0
	for seed := range choice.Seed(100) {
		if len(rolling.Draw(seed, faults.Shape{Nodes: 3, Span: time.Second})) < 5 {
			few++
		}
	}
	if few > 5 {
		t.Errorf("%d of 100 plans have fewer than 5 faults", few)
	}
}
