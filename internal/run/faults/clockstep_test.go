package faults_test

import (
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

func stepsOf(profile faults.ProfileID, s faults.Shape) (steps []time.Duration) {
	p, _ := faults.FindProfile(profile)
	for seed := range choice.Seed(100) {
		for _, e := range p.Draw(seed, s) {
			if step, ok := e.Fault.(faults.ClockStep); ok {
				steps = append(steps, time.Duration(step.By))
			}
		}
	}
	return steps
}

func TestStepsAreDrawnOnlyOnRequest(t *testing.T) {
	for _, p := range faults.Profiles() {
		requested := shape
		requested.With = []string{"clockstep"}
		if drawn := len(stepsOf(p.ID, shape)) > 0; drawn != (p.ID == "clockstep") {
			t.Errorf("%s, without a request: drawn is %v", p.ID, drawn)
		}
		if drawn := len(stepsOf(p.ID, requested)) > 0; drawn != (p.ID != "calm") {
			t.Errorf("%s, with a request: drawn is %v", p.ID, drawn)
		}
	}
}

func TestStepsGoFromSecondsToAYearBothWays(t *testing.T) {
	const year = 365 * 24 * time.Hour
	var small, forward, back bool
	for _, by := range stepsOf("clockstep", shape) {
		small, forward, back = small || by.Abs() < time.Minute, forward || by > year, back || by < -year
	}
	if !small || !forward || !back {
		t.Errorf("seconds: %v, a year forward: %v, a year back: %v", small, forward, back)
	}

	limited := shape
	limited.MaxOffset = time.Hour
	for _, by := range stepsOf("clockstep", limited) {
		if by.Abs() > time.Hour {
			t.Fatalf("a step of %v exceeds MaxOffset", by)
		}
	}
}
