package faults_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestReliableNodesKeepMemoryDiskAndClock(t *testing.T) {
	shape := shape
	shape.Reliable = []sim.NodeID{1}
	seen := make(map[string]bool)
	for _, profile := range faults.Profiles() {
		for seed := range choice.Seed(40) {
			plan := profile.Draw(seed, shape)
			if err := plan.Check(shape); err != nil {
				t.Fatalf("%s, seed %d: %v", profile.ID, seed, err)
			}
			for _, e := range plan {
				var harmed []sim.NodeID
				switch f := e.Fault.(type) {
				case faults.Crash:
					harmed = f.Nodes
				case faults.Kill:
					harmed = f.Nodes
				case faults.Upgrade:
					harmed = f.Nodes
				case faults.Point:
					if f.Then != "pause" {
						harmed = f.Nodes
					}
				case faults.Stop:
					harmed = []sim.NodeID{f.Node}
				case faults.ClockJump:
					harmed = []sim.NodeID{f.Node}
				case faults.DiskFull:
					harmed = []sim.NodeID{f.Node}
				case faults.Pause:
					seen["pause"] = seen["pause"] || f.Node == 1
				case faults.Isolate:
					seen["isolate"] = seen["isolate"] || f.Node == 1
				}
				if seen[string(faults.KindOf(e.Fault))+" of another"] = len(harmed) > 0; slices.Contains(harmed, 1) {
					t.Fatalf("%s, seed %d has %v", profile.ID, seed, e)
				}
			}
		}
	}
	if !seen["pause"] || !seen["isolate"] || !seen["crash of another"] {
		t.Errorf("drawn: %v, want pauses and partitions of the reliable node, and crashes of the others", seen)
	}
	err := faults.Plan{{Fault: faults.Crash{Nodes: []sim.NodeID{2, 1}}}}.Check(shape)
	if err == nil || !strings.Contains(err.Error(), "node 1 is reliable") {
		t.Errorf("a plan that crashes it: got %v, want an error", err)
	}
}

func TestOnlyDatabasesGetTheirFaults(t *testing.T) {
	err := faults.Plan{{Fault: faults.DBRestart{Node: 2}}}.Check(shape)
	if err == nil || !strings.Contains(err.Error(), "2 is no database: want node 5") {
		t.Errorf("got %v, want an error that names the database", err)
	}
	without := shape
	without.Databases = nil
	for _, profile := range faults.Profiles() {
		if kinds := profile.Kinds(without); slices.Contains(kinds, "dbslow") {
			t.Errorf("%s draws %v in a world without a database", profile.ID, kinds)
		}
	}
}
