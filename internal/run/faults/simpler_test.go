package faults

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestRepeatedlySimplifyingAnEntryEnds(t *testing.T) {
	chaos, _ := FindProfile("chaos")
	for seed := range choice.Seed(30) {
		for _, e := range chaos.Draw(seed, Shape{Nodes: 5, Span: 5 * time.Second, Kinds: []string{"A", "B"}, Points: []string{"P"}, Alternatives: []string{"Q"},
			Versions: []int{3, 3, 3}}) {
			draw := choice.NewStream(seed, "test", "simpler")
			for steps := 0; ; steps++ {
				simpler := Simpler(e)
				if len(simpler) == 0 {
					break
				}
				if steps > 1000 {
					t.Fatalf("seed %d: %v can still be simplified after 1000 steps", seed, e)
				}
				e = simpler[draw.N(uint64(len(simpler)))]
				if err := (Plan{e}).Check(Shape{Nodes: 5}); err != nil {
					t.Fatalf("seed %d: %v: %v", seed, e, err)
				}
			}
		}
	}
}

func TestSimplerChangesOneThingAtATime(t *testing.T) {
	e := Entry{At: 2340 * time.Millisecond, For: 50 * time.Millisecond, Fault: Crash{[]sim.NodeID{1, 3}}}
	var got []string
	for _, s := range Simpler(e) {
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
	pause := Entry{At: time.Second, Fault: Point{Node: 1, Times: 1, Passes: "P", Then: "pause", Nodes: []sim.NodeID{1}, Lasts: 30}}
	plan := Plan{pause, {At: time.Second, Fault: Crash{[]sim.NodeID{2}}}, {At: 2 * time.Second, Fault: Crash{[]sim.NodeID{1}}}}
	want := "from 1s on: crash node 1 for 30ns when node 1 reaches \"P\" for the 1st time\nfrom 1s on: crash node 2"
	if got := WithCrashAtPoint(plan, 0); got == nil || got.String() != want {
		t.Errorf("got\n%v\nwant\n%v", got, want)
	}
	if got := WithCrashAtPoint(plan[:2], 0); got != nil {
		t.Errorf("node 1 does not crash, but now it does: %v", got)
	}
	if got := WithCrashAtPoint(plan, 1); got != nil {
		t.Errorf("an entry without a pause changed: %v", got)
	}
}

func TestSimplerFaults(t *testing.T) {
	for _, test := range []struct {
		fault Fault
		want  []string
	}{
		{PowerLoss{Lose: 30 * choice.Percent, Reorder: true}, []string{
			PowerLoss{Lose: choice.Always, Reorder: true}.String(), PowerLoss{Lose: 30 * choice.Percent}.String(),
		}},
		{Loss{Rate: choice.Always}, nil}, // 0% would be no fault
		{Delay{Rate: choice.Always, By: Duration(230 * time.Millisecond)}, []string{
			Delay{Rate: choice.Always, By: Duration(200 * time.Millisecond)}.String(),
		}},
		{Bandwidth{BytesPerSecond: 3}, []string{Bandwidth{BytesPerSecond: 1}.String(), Bandwidth{BytesPerSecond: 2}.String()}},
		{Partition{Groups: [][]sim.NodeID{{1, 2}, {3, 4, 5}}}, []string{
			"partition the servers into {1} | {2} | {3,4,5}", "partition the servers into {1,2} | {3} | {4} | {5}",
			"partition the servers into {1,2} | {3} | {4,5}", "partition the servers into {1,2} | {3,5} | {4}", "partition the servers into {1,2} | {3,4} | {5}",
		}},
		{ClockDrift{Node: 2, PPM: 8}, []string{
			ClockDrift{Node: 2, PPM: 1}.String(), ClockDrift{Node: 2, PPM: 4}.String(), ClockDrift{Node: 2, PPM: 6}.String(),
		}},
	} {
		var got []string
		for _, s := range Simpler(Entry{Fault: test.fault}) {
			got = append(got, s.Fault.String())
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%v (-want +got):\n%s", test.fault, diff)
		}
	}
}

func TestAmongMakesValidPlans(t *testing.T) {
	chaos, _ := FindProfile("chaos")
	for seed := range choice.Seed(50) {
		plan := chaos.Draw(seed, Shape{Nodes: 7, Span: 5 * time.Second, Kinds: []string{"A"}, Points: []string{"P"}, Alternatives: []string{"Q"}})
		for nodes := range 7 {
			left := ForNodes(plan, nodes+1)
			if err := left.Check(Shape{Nodes: nodes + 1}); err != nil || len(left) == 0 {
				t.Fatalf("seed %d, %d nodes: %d entries, %v", seed, nodes+1, len(left), err)
			}
		}
		if err := plan.Check(Shape{Nodes: 7}); err != nil {
			t.Fatalf("seed %d: the original plan changed: %v", seed, err)
		}
	}
}

func TestAmongRemovesOtherNodes(t *testing.T) {
	plan := Plan{
		{Fault: Crash{[]sim.NodeID{1, 4}}},
		{Fault: Isolate{5}},
		{Fault: Partition{Groups: [][]sim.NodeID{{1, 2}, {3, 4, 5}}}},
		{Fault: Loss{Rate: choice.Percent}},
		{Fault: Crash{[]sim.NodeID{4, 5}}},
		{Fault: Partition{Groups: [][]sim.NodeID{{1, 2, 3}, {4}, {5}}}}, // no partition is left
		{Fault: Partition{Groups: [][]sim.NodeID{{2}, {4}, {1, 3, 5}}}},
	}
	want := Plan{
		{Fault: Crash{[]sim.NodeID{1}}},
		{Fault: Partition{Groups: [][]sim.NodeID{{1, 2}, {3}}}},
		{Fault: Loss{Rate: choice.Percent}},
		{Fault: Partition{Groups: [][]sim.NodeID{{2}, {1, 3}}}},
	}
	if diff := cmp.Diff(want, ForNodes(plan, 3)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if err := plan.Check(Shape{Nodes: 5}); err != nil || len(plan[0].Fault.(Crash).Nodes) != 2 {
		t.Errorf("the original plan changed: %v, %v", plan, err)
	}
}
