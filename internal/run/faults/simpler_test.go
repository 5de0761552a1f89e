package faults_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestRepeatedlySimplifyingAnEntryEnds(t *testing.T) {
	chaos, _ := faults.FindProfile("chaos")
	for seed := range choice.Seed(30) {
		for _, e := range chaos.Draw(seed, faults.Shape{Nodes: 5, Span: 5 * time.Second, Kinds: []string{"A", "B"}, Points: []string{"P"}, Alternatives: []string{"Q"},
			Versions: []int{3, 3, 3}}) {
			draw := choice.NewStream(seed, "test", "simpler")
			for steps := 0; ; steps++ {
				simpler := faults.Simpler(e)
				if len(simpler) == 0 {
					break
				}
				if steps > 1000 {
					t.Fatalf("seed %d: %v can still be simplified after 1000 steps", seed, e)
				}
				e = simpler[draw.N(uint64(len(simpler)))]
				if err := (faults.Plan{e}).Check(faults.Shape{Nodes: 5}); err != nil {
					t.Fatalf("seed %d: %v: %v", seed, e, err)
				}
			}
		}
	}
}

func TestSimplerChangesOneThingAtATime(t *testing.T) {
	e := faults.Entry{At: 2340 * time.Millisecond, For: 50 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1, 3}}}
	var got []string
	for _, s := range faults.Simpler(e) {
		got = append(got, s.String())
	}
	want := []string{
		"at 2.34s, for 50ms: crash node 3",
		"at 2.34s, for 50ms: crash node 1",
		"at 2s, for 50ms: crash nodes 1, 3",
		"at 2.3s, for 50ms: crash nodes 1, 3",
		"at 2.34s, for 25ms: crash nodes 1, 3",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if e.Fault.String() != "crash nodes 1, 3" {
		t.Errorf("the original entry changed to %v", e)
	}
}

func TestCrashAtPointInsteadOfPause(t *testing.T) {
	pause := faults.Entry{At: time.Second, Fault: faults.Point{Node: 1, Times: 1, Passes: "P", Then: "pause", Nodes: []sim.NodeID{1}, Lasts: 30}}
	plan := faults.Plan{pause, {At: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{2}}}, {At: 2 * time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	want := "from 1s on: crash node 1 for 30ns when node 1 reaches \"P\" for the 1st time\nfrom 1s on: crash node 2"
	if got := faults.WithCrashAtPoint(plan, 0); got == nil || got.String() != want {
		t.Errorf("got\n%v\nwant\n%v", got, want)
	}
	if got := faults.WithCrashAtPoint(plan[:2], 0); got != nil {
		t.Errorf("node 1 does not crash, but now it does: %v", got)
	}
	if got := faults.WithCrashAtPoint(plan, 1); got != nil {
		t.Errorf("an entry without a pause changed: %v", got)
	}
}

func TestSimplerFaults(t *testing.T) {
	for _, test := range []struct {
		fault faults.Fault
		want  []string
	}{
		{faults.PowerLoss{Lose: 30 * choice.Percent, Reorder: true}, []string{
			faults.PowerLoss{Lose: choice.Always, Reorder: true}.String(), faults.PowerLoss{Lose: 30 * choice.Percent}.String(),
		}},
		{faults.Loss{Rate: choice.Always}, nil}, // 0% would be no fault
		{faults.Delay{Rate: choice.Always, By: faults.Duration(230 * time.Millisecond)}, []string{
			faults.Delay{Rate: choice.Always, By: faults.Duration(200 * time.Millisecond)}.String(),
		}},
		{faults.Bandwidth{BytesPerSecond: 3}, []string{faults.Bandwidth{BytesPerSecond: 1}.String(), faults.Bandwidth{BytesPerSecond: 2}.String()}},
		{faults.Partition{Groups: [][]sim.NodeID{{1, 2}, {3, 4, 5}}}, []string{
			"partition the servers into {1} | {2} | {3,4,5}", "partition the servers into {1,2} | {3} | {4} | {5}",
			"partition the servers into {1,2} | {3} | {4,5}", "partition the servers into {1,2} | {3,5} | {4}", "partition the servers into {1,2} | {3,4} | {5}",
		}},
		{faults.ClockDrift{Node: 2, PPM: 8}, []string{
			faults.ClockDrift{Node: 2, PPM: 1}.String(), faults.ClockDrift{Node: 2, PPM: 4}.String(), faults.ClockDrift{Node: 2, PPM: 6}.String(),
		}},
	} {
		var got []string
		for _, s := range faults.Simpler(faults.Entry{Fault: test.fault}) {
			got = append(got, s.Fault.String())
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%v (-want +got):\n%s", test.fault, diff)
		}
	}
}

func TestAmongMakesValidPlans(t *testing.T) {
	chaos, _ := faults.FindProfile("chaos")
	for seed := range choice.Seed(50) {
		plan := chaos.Draw(seed, faults.Shape{Nodes: 7, Span: 5 * time.Second, Kinds: []string{"A"}, Points: []string{"P"}, Alternatives: []string{"Q"}})
		for nodes := range 7 {
			left := faults.ForNodes(plan, nodes+1)
			if err := left.Check(faults.Shape{Nodes: nodes + 1}); err != nil || len(left) == 0 {
				t.Fatalf("seed %d, %d nodes: %d entries, %v", seed, nodes+1, len(left), err)
			}
		}
		if err := plan.Check(faults.Shape{Nodes: 7}); err != nil {
			t.Fatalf("seed %d: the original plan changed: %v", seed, err)
		}
	}
}

func TestAmongRemovesOtherNodes(t *testing.T) {
	plan := faults.Plan{
		{Fault: faults.Crash{Nodes: []sim.NodeID{1, 4}}},
		{Fault: faults.Isolate{Node: 5}},
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{1, 2}, {3, 4, 5}}}},
		{Fault: faults.Loss{Rate: choice.Percent}},
		{Fault: faults.Crash{Nodes: []sim.NodeID{4, 5}}},
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{1, 2, 3}, {4}, {5}}}}, // no partition is left
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{2}, {4}, {1, 3, 5}}}},
	}
	want := faults.Plan{
		{Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{1, 2}, {3}}}},
		{Fault: faults.Loss{Rate: choice.Percent}},
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{2}, {1, 3}}}},
	}
	if diff := cmp.Diff(want, faults.ForNodes(plan, 3)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if err := plan.Check(faults.Shape{Nodes: 5}); err != nil || len(plan[0].Fault.(faults.Crash).Nodes) != 2 {
		t.Errorf("the original plan changed: %v, %v", plan, err)
	}
}
