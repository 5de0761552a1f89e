package faults_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Every world gets kills and errors of its disks, unless its test excludes them or the faults that they go beyond.
func TestWhoGetsTheDemandingKinds(t *testing.T) {
	const all = "disklimit kill readerror writeerror"
	for _, test := range []struct {
		profile faults.ProfileID
		shape   faults.Shape
		want    string
	}{
		{"chaos", faults.Shape{}, all},
		{"chaos", faults.Shape{AllNeeded: true}, all},
		{"chaos", faults.Shape{Connections: true, SystemCalls: true, Threads: true, AllNeeded: true}, all},
		{"chaos", faults.Shape{Without: []string{"crash", "diskfull", "unreadable"}}, ""},
		{"chaos", faults.Shape{With: []string{"readerror"}, Without: []string{"crash", "diskfull", "unreadable"}}, "readerror"},
		{"crash", faults.Shape{}, "kill"},
		{"recovery", faults.Shape{AllNeeded: true}, all},
		{"recovery", faults.Shape{Without: []string{"kill"}}, "disklimit readerror writeerror"},
	} {
		profile, _ := faults.FindProfile(test.profile)
		test.shape.Nodes, test.shape.Span, test.shape.Points = 3, time.Second, []string{"write"}
		var got []string
		atPoints := false
		for seed := range choice.Seed(30) {
			for _, e := range profile.Draw(seed, test.shape) {
				if kind := string(faults.KindOf(e.Fault)); slices.Contains(strings.Fields(all), kind) {
					got = append(got, kind)
				}
				point, _ := e.Fault.(faults.Point)
				atPoints = atPoints || point.Then == "kill"
			}
		}
		slices.Sort(got)
		text := strings.Join(slices.Compact(got), " ")
		if text != test.want || atPoints != slices.Contains(got, "kill") {
			t.Errorf("%s for %+v: got %q and kills at points %v, want %q",
				test.profile, test.shape, text, atPoints, test.want)
		}
	}
}

func TestAWriteErrorThatMeetsNoCallIsNotInjected(t *testing.T) {
	fault := faults.WriteError{Node: 2, Rate: choice.Always, Once: true}
	plan := faults.Plan{
		{At: 1001 * time.Millisecond, For: time.Millisecond, Fault: fault}, // between two writes
		{At: 1100 * time.Millisecond, For: 500 * time.Millisecond, Fault: fault},
	}
	c := newProbes(t, choice.Seed(1), plan)
	if missed := c.faults.NotInjected(); !slices.Equal(missed, plan[:1]) || c.at(2, 1).syncErrs != 1 {
		t.Errorf("%d writes failed, and these faults were missed: %v", c.at(2, 1).syncErrs, missed)
	}
}

func TestAResetWhoseReceiverIsDownIsNotInjected(t *testing.T) {
	reset := faults.Reset{Node: 2, When: "receives", Times: 1}
	plan := faults.Plan{
		{At: 500 * time.Millisecond, For: 500 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2}}},
		{At: 600 * time.Millisecond, For: 100 * time.Millisecond, Fault: reset},
	}
	if missed := newProbes(t, choice.Seed(1), plan).faults.NotInjected(); len(missed) != 1 || missed[0] != plan[1] {
		t.Errorf("these faults were missed: %v", missed)
	}
}
