package faults_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/clock"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

var shape = faults.Shape{Nodes: 5, Span: 5 * time.Second, Kinds: []string{"Ask", "Answer"}, Points: []string{"asked", "answered"}, Alternatives: []string{"ask twice", "answer late"},
	Versions: []int{3, 3, 2, 1, 0}, Connections: true, SystemCalls: true, Threads: true, Databases: []sim.NodeID{5}}

func TestReadPlanReadsWhatWriteJSONWrites(t *testing.T) {
	for _, profile := range faults.Profiles() {
		for seed := range slow.Or[choice.Seed](40, 200) {
			plan := profile.Draw(seed, shape)
			var text bytes.Buffer
			if err := plan.WriteJSON(&text); err != nil {
				t.Fatal(err)
			}
			got, err := faults.ReadPlan(&text)
			if err != nil {
				t.Fatalf("%s, seed %d: %v", profile.ID, seed, err)
			}
			if diff := cmp.Diff(plan, got); diff != "" {
				t.Fatalf("%s, seed %d (-written +read):\n%s", profile.ID, seed, diff)
			}
		}
	}
}

func TestDrawnPlansFitTheShape(t *testing.T) {
	for _, profile := range faults.Profiles() {
		for nodes := range 9 {
			for seed := range slow.Or[choice.Seed](24, 100) {
				shape := faults.Shape{
					Nodes: nodes + 1, Span: 300 * time.Millisecond, Points: []string{"asked"}, Alternatives: []string{"ask twice"},
					MaxDown: int(seed) % 4, MaxDrift: []int{0, 7, 200, 100_000}[seed%4], MaxOffset: time.Duration(seed%3) * 20 * time.Millisecond,
					Versions: slices.Repeat([]int{int(seed) % 5}, nodes+1), Connections: seed%3 > 0, SystemCalls: seed%3 > 0, Threads: seed%3 > 0,
				}
				plan := profile.Draw(seed, shape)
				if err := plan.Check(shape); err != nil {
					t.Fatalf("%s, %d nodes, seed %d: %v", profile.ID, nodes+1, seed, err)
				}
			}
		}
	}
}

func TestZeroDrawsEmptyPlans(t *testing.T) {
	for _, profile := range faults.Profiles() {
		if plan := profile.Draw(choice.Zero{}, shape); len(plan) > 0 {
			t.Errorf("%s drew %v", profile.ID, plan)
		}
	}
}

func TestSwarmDrawsAllKinds(t *testing.T) {
	swarm, _ := faults.FindProfile("swarm")
	shape := shape
	shape.APIs, shape.Actions = []sim.NodeID{1}, []string{"backup"}
	for _, kind := range faults.Kinds() {
		if faults.IsOnRequest(kind) {
			shape.With = append(shape.With, kind.ID)
		}
	}
	shape.Clients = []string{"client 1"}
	drawn := make(map[string]int)
	for seed := range choice.Seed(200) {
		for _, e := range swarm.Draw(seed, shape) {
			drawn[string(faults.KindOf(e.Fault))]++
		}
	}
	for _, kind := range faults.Kinds() {
		if drawn[kind.ID] == 0 && faults.DrawnBy(kind) == "" {
			t.Errorf("%s was never drawn in 200 plans", kind.ID)
		}
	}
}

func TestProfilesDrawNothingThatAShapeIsWithout(t *testing.T) {
	shape := shape
	shape.Without = []string{"crash", "syncfailure"}
	for _, profile := range faults.Profiles() {
		if kinds := profile.Kinds(shape); slices.Contains(kinds, "crash") || slices.Contains(kinds, "syncfailure") {
			t.Errorf("%s has %v", profile.ID, kinds)
		}
		for seed := range choice.Seed(100) {
			for _, e := range profile.Draw(seed, shape) {
				if slices.Contains(shape.Without, string(faults.KindOf(e.Fault))) {
					t.Fatalf("%s drew %v", profile.ID, e)
				}
			}
		}
	}
}

// This is the difference between swarm and chaos.
func TestSwarmDrawsOnlySomeKindsInEachPlan(t *testing.T) {
	swarm, _ := faults.FindProfile("swarm")
	for _, kind := range faults.Kinds() {
		without := 0
		for seed := range choice.Seed(100) {
			if !slices.ContainsFunc(swarm.Draw(seed, shape),
				func(e faults.Entry) bool { return string(faults.KindOf(e.Fault)) == kind.ID }) {
				without++
			}
		}
		if without < 30 {
			t.Errorf("only %d of 100 plans have no %s", without, kind.ID)
		}
	}
}

func TestReadPlanReportsTheLineOfAnError(t *testing.T) {
	for name, bad := range map[string]struct{ text, want string }{
		"empty file":            {"", "line 1: "},
		"missing bracket":       {"[\n{\"at\":\"1s\",\"for\":\"1s\",\"fault\":\"isolate\",\"node\":1},\n", "line 3: "},
		"missing brace":         {"[\n{\"at\":\"1s\",", "line 2: "},
		"not JSON":              {"plan", "line 1: "},
		"object":                {"{}", "line 1: found {: want a JSON array of faults"},
		"text after the plan":   {"[]\n\nmore", "line 3: "},
		"unknown fault":         {"[\n\n{\"at\":\"1s\",\"fault\":\"tsunami\"}]", `line 3: entry 1: fault: unknown fault "tsunami": want one of partition, `},
		"unknown field":         {"[{\"at\":\"1s\",\"fault\":\"pause\",\"nod\":1}]", `line 1: entry 1: pause: unknown field "nod"`},
		"field of wrong type":   {"[\n{\"at\":\"1s\",\"fault\":\"pause\",\"node\":\"one\"}]", "line 2: entry 1: pause: node is a string: "},
		"time of wrong type":    {"[{\"at\":1,\"fault\":\"pause\",\"node\":1}]", "line 1: entry 1: at is 1: want a string with a unit"},
		"not a duration":        {"[{\"at\":\"soon\",\"fault\":\"pause\",\"node\":1}]", `line 1: entry 1: at: "soon" is not a duration`},
		"rate above 100%":       {"[{\"at\":\"1s\",\"fault\":\"loss\",\"rate\":\"101%\"}]", "line 1: entry 1: loss: "},
		"repeated field":        {"[\n{\"at\":\"1s\",\n\"fault\":\"pause\",\"node\":1,\"Node\":2}]", "line 2: entry 1: Node: repeated field"},
		"repeated time":         {"[{\"at\":\"1s\",\"at\":\"2s\",\"fault\":\"pause\",\"node\":1}]", "line 1: entry 1: at: repeated field"},
		"unknown latency":       {"[{\"at\":\"1s\",\"fault\":\"latency\",\"model\":\"slow\"}]", `line 1: entry 1: latency: latency "slow": want "constant 1ms", `},
		"string for an entry":   {"[\n\"crash\"]", "line 2: entry 1: "},
		"file longer than 16MB": {strings.Repeat(" ", 16<<20+1), "the plan is longer than 16777216 bytes"},
	} {
		t.Run(name, func(t *testing.T) {
			plan, err := faults.ReadPlan(strings.NewReader(bad.text))
			if err == nil {
				t.Fatalf("got plan %v, want an error", plan)
			}
			if !strings.HasPrefix(err.Error(), bad.want) {
				t.Errorf("got error %q, want %q", err, bad.want)
			}
		})
	}
}

func TestCheckRejectsImpossibleEntries(t *testing.T) {
	for _, bad := range []struct{ text, want string }{
		{`{"at":"1s","fault":"pause","node":6}`, "pause): node: 6: want 1 to 5"},
		{`{"at":"1s","fault":"pause","node":18446744073709551615}`, "pause): node: 18446744073709551615: want 1 to 5"},
		{`{"at":"-1s","fault":"pause","node":1}`, "pause): at: -1s: want 0s to 876000h"},
		{`{"at":"1s","for":"-1s","fault":"pause","node":1}`, "pause): for: -1s: want 0s to 876000h"},
		{`{"at":"5s","fault":"pause","node":1}`, "pause): at: 5s: want less than 5s, when the faults end"},
		{`{"at":"1s","fault":"clog","from":1,"to":2}`, "clog): for: missing or 0s: want more than 0s, at most 876000h"},
		{`{"at":"1s","for":"1s","fault":"clog","from":1,"to":1}`, "clog): to: 1 is also from: want another node"},
		{`{"at":"1s","fault":"crash","nodes":[]}`, "crash): nodes: missing or empty: want 1 to 5, each at most once"},
		{`{"at":"1s","fault":"crash","nodes":[0]}`, "crash): nodes: 0: want 1 to 5, each at most once"},
		{`{"at":"1s","fault":"crash","nodes":[1,2,1]}`, "crash): nodes: node 1 twice: want 1 to 5, each at most once"},
		{`{"at":"1s","fault":"partition"}`, "partition): groups: missing or empty: want 1 to 5, each at most once"},
		{`{"at":"1s","fault":"partition","groups":[[1,2],[2,3]]}`, "partition): groups: node 2 is in two groups"},
		{`{"at":"1s","fault":"partition","groups":[[1,2],[3,9]]}`, "partition): groups: 9: want 1 to 5, each at most once"},
		{`{"at":"1s","fault":"partition","groups":[[1,2],[]]}`, "partition): groups: group 2 is empty"},
		{`{"at":"1s","fault":"oneway","from":[1]}`, "oneway): to: missing or empty: want 1 to 5, each at most once"},
		{`{"at":"1s","fault":"bridge","left":[1,2],"right":[2,3],"node":4}`, "bridge): right: node 2 is also in left"},
		{`{"at":"1s","fault":"bridge","left":[1,2],"right":[3],"node":3}`, "bridge): node: 3 is in left or right: want another node"},
		{`{"at":"1s","fault":"ring","nodes":[1,2]}`, "ring): nodes: 2 nodes: want at least 3"},
		{`{"at":"1s","fault":"clockdrift","node":1,"ppm":300000}`, "clockdrift): ppm: 300000: want -200000 to 200000"},
		{`{"at":"1s","fault":"clockoffset","node":1,"by":"1s"}`, "clockoffset): at: 1s: want 0s, when the node boots; use clockjump for later times"},
		{`{"at":"1s","fault":"clockjump","node":1,"by":"1000000h"}`, "clockjump): by: 1000000h0m0s: want -876000h to 876000h"},
		{`{"at":"1s","fault":"slow","node":1}`, "slow): perEvent: missing or 0s: want 1ns to 1h"},
		{`{"at":"1s","fault":"point","node":1,"times":1,"sends":"Ask","then":"explode","nodes":[1],"lasts":"1s"}`, `point): then: "explode": want crash or pause`},
		{`{"at":"1s","fault":"point","node":1,"times":1,"then":"crash","nodes":[1],"lasts":"1s"}`, "point): sends and passes: both are missing: want a message type or a point of the code"},
		{`{"at":"1s","fault":"point","node":1,"times":1,"sends":"Ask","passes":"asked","then":"crash","nodes":[1],"lasts":"1s"}`, "point): sends and passes: both are set: want one of them"},
		{`{"at":"1s","fault":"point","node":1,"times":1,"passes":"askt","then":"crash","nodes":[1],"lasts":"1s"}`, `point): passes: unknown name "askt": want one of asked, answered`},
		{`{"at":"1s","fault":"buggify","name":"ask","rate":"1%"}`, `buggify): name: unknown name "ask": want one of ask twice, answer late`},
		{`{"at":"1s","fault":"loss"}`, "loss): rate: missing or 0%: want more than 0%, at most 100%"},
		{`{"at":"1s","fault":"loss","rate":"1%","kinds":["Ask","Ask"]}`, `loss): kinds: "Ask" twice: want names, each at most once`},
		{`{"at":"1s","fault":"loss","rate":"1%","kinds":[""]}`, `loss): kinds: an empty name: want names, each at most once`},
		{`{"at":"1s","fault":"powerloss"}`, "powerloss): lose and tear: both are missing or 0%: want one of them more than 0%"},
		{`{"at":"1s","fault":"isolate"}`, "isolate): node: missing or 0: want 1 to 5"},
		{`{"at":"1s","fault":"mute","node":1}`, "mute): kinds: missing or empty: want names, each at most once"},
		{`{"at":"1s","fault":"bandwidth"}`, "bandwidth): bytesPerSecond: missing or 0: want 1 to 1000000000000"},
		{`{"at":"1s","fault":"bandwidth","bytesPerSecond":-1}`, "bandwidth): bytesPerSecond: -1: want 1 to 1000000000000"},
		{`{"at":"1s","fault":"latency"}`, `latency): model: missing: want "constant 1ms", `},
	} {
		good := `{"at":"1s","fault":"pause","node":1}`
		plan, err := faults.ReadPlan(strings.NewReader("[" + good + "," + bad.text + "]"))
		if err != nil {
			t.Errorf("%s: %v", bad.text, err)
			continue
		}
		if err := plan.Check(shape); err == nil || !strings.HasPrefix(err.Error(), "plan entry 2 ("+bad.want) {
			t.Errorf("%s: got error %v, want %q", bad.text, err, bad.want)
		}
	}
}

func TestALatencyOfZeroIsNotMissing(t *testing.T) {
	plan, err := faults.ReadPlan(strings.NewReader(`[{"at":"1s","fault":"latency","model":"constant 0s"}]`))
	if err != nil {
		t.Fatal(err)
	}
	if err := plan.Check(shape); err != nil {
		t.Error(err)
	}
}

// The format of plans in reports.
func TestEntriesPrintAsASchedule(t *testing.T) {
	plan := []string{
		`{"at":"1s","for":"500ms","fault":"partition","groups":[[1,2],[3,4,5]]}`,
		`{"at":"1s","fault":"isolate","node":2}`,
		`{"at":"1s","fault":"oneway","from":[1],"to":[2,3]}`,
		`{"at":"1s","fault":"bridge","left":[1,2],"right":[4,5],"node":3}`,
		`{"at":"1s","fault":"ring","nodes":[1,2,3,4]}`,
		`{"at":"1s","fault":"mute","node":1,"kinds":["Vote","Append"]}`,
		`{"at":"1s","fault":"loss","rate":"20%"}`,
		`{"at":"1s","fault":"duplicate","rate":"20%","kinds":["Vote"]}`,
		`{"at":"1s","fault":"corrupt","rate":"0.5%"}`,
		`{"at":"1s","fault":"reorder","rate":"20%"}`,
		`{"at":"1s","fault":"delay","rate":"20%","by":"300ms"}`,
		`{"at":"1s","for":"1s","fault":"clog","from":1,"to":2}`,
		`{"at":"1s","fault":"bandwidth","bytesPerSecond":1000}`,
		`{"at":"1s","fault":"latency","model":"constant 20ms","from":[1],"to":[2,3]}`,
		`{"at":"1s","fault":"ordered"}`,
		`{"at":"1s","for":"50ms","fault":"crash","nodes":[1,3]}`,
		`{"at":"1s","fault":"crashloop","node":1,"up":"50ms","down":"10ms"}`,
		`{"at":"1s","fault":"point","node":1,"times":2,"sends":"Vote","then":"crash","nodes":[1,2],"lasts":"10ms"}`,
		`{"at":"1s","fault":"point","node":1,"times":11,"passes":"voted","then":"pause","nodes":[1],"lasts":"10ms"}`,
		`{"at":"1s","fault":"pause","node":1}`,
		`{"at":"1s","fault":"slow","node":1,"perEvent":"1ms"}`,
		`{"at":"0s","fault":"buggify","name":"small batch","rate":"10%"}`,
		`{"at":"1s","fault":"clockjump","node":1,"by":"-1m"}`,
		`{"at":"1s","fault":"clockjump","node":1,"by":"1m"}`,
		`{"at":"0s","fault":"clockoffset","node":1,"by":"-1m"}`,
		`{"at":"0s","fault":"clockoffset","node":1,"by":"1m"}`,
		`{"at":"1s","fault":"clockdrift","node":1,"ppm":500}`,
		`{"at":"1s","fault":"clockfreeze","node":1}`,
		`{"at":"1s","fault":"diskslow","node":1,"by":"1ms"}`,
		`{"at":"1s","fault":"syncfailure","node":1,"rate":"10%"}`,
		`{"at":"1s","fault":"diskfull","node":1}`,
		`{"at":"1s","fault":"bitrot","node":1,"rate":"1%"}`,
		`{"at":"1s","fault":"unreadable","node":1,"rate":"1%"}`,
		`{"at":"1s","fault":"misdirect","node":1,"rate":"1%"}`,
		`{"at":"0s","fault":"powerloss","lose":"50%","tear":"10%","reorder":true}`,
		`{"at":"0s","fault":"powerloss","lose":"50%"}`,
	}
	want := `at 1s, for 500ms: partition the servers into {1,2} | {3,4,5}
from 1s on: isolate node 2 from the other servers
from 1s on: drop all messages from node 1 to nodes 2, 3
from 1s on: partition the servers into {1,2} | {4,5}, while node 3 still reaches both sides
from 1s on: partition the servers into a ring of nodes 1, 2, 3, 4
from 1s on: drop Vote and Append messages from node 1
from 1s on: drop 20% of messages
from 1s on: duplicate 20% of Vote messages
from 1s on: corrupt 0.5% of messages
from 1s on: reorder 20% of messages
from 1s on: delay 20% of messages by up to 300ms
at 1s, for 1s: stall messages from node 1 to node 2
from 1s on: limit bandwidth to 1000 bytes/s
from 1s on: set latency of messages from node 1 to nodes 2, 3: constant 20ms
from 1s on: deliver messages in order
at 1s, for 50ms: crash nodes 1, 3
from 1s on: crash node 1 repeatedly: up 50ms, down 10ms
from 1s on: crash nodes 1, 2 for 10ms when node 1 sends its 2nd Vote
from 1s on: pause node 1 for 10ms when node 1 reaches "voted" for the 11th time
from 1s on: pause node 1
from 1s on: slow down node 1 by 1ms per event
from 0s on: buggify "small batch" at 10%
from 1s on: set the wall clock of node 1 back by 1m0s
from 1s on: set the wall clock of node 1 forward by 1m0s
from 0s on: boot node 1 with its wall clock 1m0s behind
from 0s on: boot node 1 with its wall clock 1m0s ahead
from 1s on: let the clocks of node 1 run 0.05% fast
from 1s on: freeze the wall clock of node 1
from 1s on: slow down the disk of node 1 by up to 1ms per write or sync
from 1s on: fail 10% of syncs on node 1
from 1s on: fill the disk of node 1
from 1s on: flip a bit in 1% of sectors read on node 1
from 1s on: make 1% of sectors read on node 1 unreadable
from 1s on: misdirect 1% of writes on node 1
from 0s on: lose 50% and tear 10% of unsynced writes in crashes, in any order
from 0s on: lose 50% of unsynced writes in crashes`
	read, err := faults.ReadPlan(strings.NewReader("[" + strings.Join(plan, ",") + "]"))
	if err != nil {
		t.Fatal(err)
	}
	if err := read.Check(faults.Shape{Nodes: 5}); err != nil {
		t.Error(err)
	}
	if diff := cmp.Diff(strings.Split(want, "\n"), strings.Split(read.String(), "\n")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// A partition says where each node is, even if a plan file leaves out those
// that are alone.
func TestWithAllNodesNamesIsolatedNodes(t *testing.T) {
	plan := faults.Plan{
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{1, 4, 5}}}},
		{Fault: faults.Partition{Groups: [][]sim.NodeID{{1, 2}, {3, 4, 5}}}},
		{Fault: faults.Isolate{Node: 1}},
	}
	want := "from 0s on: partition the servers into {1,4,5} | {2} | {3}\nfrom 0s on: partition the servers into {1,2} | {3,4,5}\nfrom 0s on: isolate node 1 from the other servers"
	if got := faults.WithAllNodes(plan, 5).String(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if len(plan[0].Fault.(faults.Partition).Groups) != 1 {
		t.Error("the original plan changed")
	}
}

func TestKindsAndParametersAreDocumented(t *testing.T) {
	for _, kind := range faults.Kinds() {
		if kind.Summary == "" || kind.StandsFor == "" || len(kind.Parameters) == 0 && kind.ID != "ordered" && kind.ID != "refuse" && kind.ID != "hotkey" {
			t.Errorf("%+v has an empty field", kind)
		}
		for _, p := range kind.Parameters {
			if p.ID == "" || p.Summary == "" || p.Range == "" {
				t.Errorf("%s: %+v has an empty field", kind.ID, p)
			}
		}
	}
	drift, _ := faults.FindKind("clockdrift")
	if got, want := drift.Parameters[1].Range, fmt.Sprintf("%d to %d", -clock.MaxDrift, clock.MaxDrift); got != want {
		t.Errorf("the range of clockdrift is %s, but clocks allow %s", got, want)
	}
	jump, _ := faults.FindKind("clockjump")
	if got, want := jump.Parameters[1].Range, fmt.Sprintf("-%dh to %[1]dh", clock.MaxOffset/time.Hour); got != want {
		t.Errorf("the range of clockjump is %s, but clocks allow %s", got, want)
	}
}

func TestPlansForOneNodeHaveNoPartitions(t *testing.T) {
	chaos, _ := faults.FindProfile("chaos")
	for seed := range choice.Seed(200) {
		for _, e := range chaos.Draw(seed, faults.Shape{Nodes: 1, Span: 5 * time.Second}) {
			switch e.Fault.(type) {
			case faults.Partition, faults.Isolate, faults.OneWay, faults.Bridge, faults.Ring, faults.Clog:
				t.Fatalf("seed %d: %v", seed, e)
			}
		}
	}
}

func FuzzReadPlan(f *testing.F) {
	swarm, _ := faults.FindProfile("swarm")
	for seed := range choice.Seed(3) {
		var text bytes.Buffer
		if err := swarm.Draw(seed, shape).WriteJSON(&text); err != nil {
			f.Fatal(err)
		}
		f.Add(text.String())
	}
	f.Add(`[{"at":"1s","fault":"pause","node":1}`)
	f.Add(`{"seedbed-plan":1,"faults":[{"at":"1s","fault":"pause","node":1}]}`)
	f.Fuzz(func(t *testing.T, text string) {
		plan, err := faults.ReadPlan(strings.NewReader(text))
		if err != nil || plan.Check(shape) != nil {
			return
		}
		var first bytes.Buffer
		if err := plan.WriteJSON(&first); err != nil {
			t.Fatal(err)
		}
		again, err := faults.ReadPlan(bytes.NewReader(first.Bytes()))
		if err != nil {
			t.Fatalf("%v\n%s", err, first.String())
		}
		if diff := cmp.Diff(plan, again); diff != "" {
			t.Fatalf("(-read +read again):\n%s", diff)
		}
	})
}

func TestStoredReactionWithByTypeOpens(t *testing.T) {
	const text = `[{"at":"0s","fault":"react","then":"loss","on":"all","share":"100%","rate":"5%","lately":"1s","lasts":"1s",
		"nodes":[1],"byType":true}]`
	plan, err := faults.ReadPlan(strings.NewReader(text))
	if err != nil || len(plan) != 1 {
		t.Errorf("got %v, %v", plan, err)
	}
}
