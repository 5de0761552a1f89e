package faults_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestImpossibleDeploymentsAreExplained(t *testing.T) {
	const upgrade = `{"at":"1s","fault":"upgrade","version":1,"every":"1s","grace":"500ms",`
	shape := faults.Shape{Nodes: 4, Versions: []int{2, 2, 1, 0}, MaxDown: 1}
	for _, test := range [][2]string{
		{upgrade + `"nodes":[1,2]}`, ""},
		{upgrade + `"nodes":[1,3]}`, "node 3 has no version 1: its last is 0"},
		{upgrade + `"nodes":[4]}`, "node 4 has no versions"},
		{upgrade + `"nodes":[1],"down":"1s"}`, "down: 1s: want less than every, 1s"},
		{`{"at":"1s","fault":"rollback","nodes":[1],"every":"1s","grace":"2s"}`, "grace: 2s: want less than every"},
		{`{"at":"1s","fault":"rollback","nodes":[1],"version":-1,"every":"1s","grace":"1ms"}`, "version: -1: want 0 to"},
		{`{"at":"1s","fault":"upgrade","nodes":[1],"every":"1s","grace":"1ms"}`, "version: missing or 0"},
		{`{"at":"1s","fault":"stop","node":1}`, "grace: missing or 0s"},

		// Node 1 has its turn from 1s to 1.5s, and node 2 from 2s to 2.5s.
		{upgrade + `"nodes":[1,2]},{"at":"1.6s","for":"300ms","fault":"crash","nodes":[3]}`, ""},
		{upgrade + `"nodes":[1,2]},{"at":"1.6s","for":"1s","fault":"crash","nodes":[3]}`,
			"at 2s it may leave nodes 2, 3"},
		{upgrade + `"nodes":[1,2],"for":"1s"},{"at":"1.6s","fault":"crash","nodes":[3]}`, ""},
		{`{"at":"0s","for":"1ms","fault":"stop","node":3,"grace":"1.2s"},` + upgrade + `"nodes":[1]}`, "nodes 1, 3"},
	} {
		plan, err := faults.ReadPlan(strings.NewReader("[" + test[0] + "]"))
		if err != nil {
			t.Fatal(err)
		}
		err = plan.Check(shape)
		if want := test[1]; (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", test[0], err, want)
		}
		if err := faults.Limit(plan, shape).Check(shape); strings.Contains(fmt.Sprint(err), "MaxDown") {
			t.Errorf("%s: after Limit: %v", test[0], err)
		}
	}
}

func TestDeploymentsMoveOneVersionAtATime(t *testing.T) {
	shape := faults.Shape{Nodes: 3, Span: 5 * time.Second, Versions: []int{3, 3, 3}, MaxDown: 1}
	deploy, _ := faults.FindProfile("deploy")
	ends := make(map[[3]int]bool)
	for seed := range choice.Seed(500) {
		var versions [3]int
		move := func(nodes []sim.NodeID, to, by int) {
			for _, node := range nodes {
				if versions[node-1]+by != to {
					t.Fatalf("seed %d: node %v goes from version %d to %d", seed, node, versions[node-1], to)
				}
				versions[node-1] = to
			}
		}
		for _, e := range deploy.Draw(seed, shape) {
			switch f := e.Fault.(type) {
			case faults.Upgrade:
				move(f.Nodes, f.Version, 1)
			case faults.Rollback:
				move(f.Nodes, f.Version, -1)
			}
		}
		slices.Sort(versions[:])
		ends[versions] = true
	}
	for _, want := range [][3]int{{0, 0, 1}, {0, 1, 1}, {1, 1, 1}, {1, 1, 2}, {2, 2, 2}} {
		if !ends[want] {
			t.Errorf("no plan ends with the versions %v", want)
		}
	}
}

// A countingSource counts the choices that are made.
type countingSource struct {
	choice.Source
	choices int
}

func (s *countingSource) Choose(topic *choice.Topic, index, n uint64) uint64 {
	s.choices++
	return s.Source.Choose(topic, index, n)
}

// Sources that answer in the order of the questions, such as that of a fuzzer, would notice one more choice.
func TestFaultsOfProgramsMakeNoChoiceWithoutPrograms(t *testing.T) {
	plain := faults.Shape{Nodes: 3, Span: time.Second, Versions: []int{0, 0, 0}}
	without := faults.Shape{Nodes: 3, Span: time.Second, Without: []string{"stop", "upgrade", "rollback"}}
	for _, profile := range faults.Profiles() {
		a, b := &countingSource{Source: choice.Seed(1)}, &countingSource{Source: choice.Seed(1)}
		got, want := profile.Draw(a, plain), profile.Draw(b, without)
		if got.String() != want.String() || a.choices != b.choices {
			t.Errorf("%s: %d choices for\n%v\nwant %d for\n%v", profile.ID, a.choices, got, b.choices, want)
		}
	}
}

func TestUpgradeOfOneNodeShrinksToAStop(t *testing.T) {
	e := faults.Entry{At: time.Second, Fault: faults.Upgrade{
		Nodes: []sim.NodeID{2}, Version: 1, Every: faults.Duration(2 * time.Second), Grace: faults.Duration(time.Second),
	}}
	const want = "at 1s, for 1ms: stop node 2 with SIGTERM, and SIGKILL after 1s"
	if got := faults.Plan(faults.Simpler(e)).String(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
