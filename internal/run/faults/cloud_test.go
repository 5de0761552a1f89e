package faults_test

import (
	"testing"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// kindsDrawnBy returns the kinds in some plans of a profile, with those that are aimed at a place.
func kindsDrawnBy(t *testing.T, p faults.Profile, s faults.Shape) map[string]bool {
	t.Helper()
	drawn := make(map[string]bool)
	for seed := range choice.Seed(30) {
		plan := p.Draw(seed, s)
		if err := plan.Check(s); err != nil {
			t.Fatalf("%s, seed %d: %v", p.ID, seed, err)
		}
		for _, e := range plan {
			drawn[string(faults.KindOf(e.Fault))] = true
			if place, ok := e.Fault.(faults.Place); ok {
				drawn[place.Then] = true
			}
		}
	}
	return drawn
}

func TestKindsOfCloudComeOnRequest(t *testing.T) {
	for _, p := range faults.Profiles() {
		unasked := kindsDrawnBy(t, p, shape)
		for _, kind := range []string{"newaddress", "nxdomain", "blackhole"} {
			requested := shape
			requested.With = []string{kind}
			drawn := kindsDrawnBy(t, p, requested)
			if unasked[kind] != (p.ID == "cloud") || drawn[kind] != (p.ID != "calm") {
				t.Errorf("%s draws %s: %v, and on request: %v", p.ID, kind, unasked[kind], drawn[kind])
			}
			if drawn[kind] && kind != "blackhole" && !drawn["crash"] && !drawn["stop"] {
				t.Errorf("%s takes no server down for %s", p.ID, kind)
			}
		}
	}
}

func TestCloudRestartsOnlyAsTheShapeAllows(t *testing.T) {
	cloud, _ := faults.FindProfile("cloud")
	graceful := shape
	graceful.Without = []string{"crash", "kill"}
	drawn := kindsDrawnBy(t, cloud, graceful)
	if drawn["crash"] || drawn["kill"] || !drawn["stop"] {
		t.Errorf("without crashes and kills: got %v", drawn)
	}

	reliable := faults.Shape{Nodes: 1, Span: shape.Span, Connections: true, SystemCalls: true, Threads: true, Reliable: []sim.NodeID{1}}
	drawn = kindsDrawnBy(t, cloud, reliable)
	if drawn["crash"] || drawn["kill"] || drawn["newaddress"] || drawn["nxdomain"] || !drawn["blackhole"] {
		t.Errorf("for a reliable server: got %v", drawn)
	}
}
