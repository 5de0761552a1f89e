package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"testing"
	"time"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// determinismSeeds is the number of runs that are compared.
var determinismSeeds = slow.Or[uint64](40, 200)

// A seed is the same run twice in a process, in other processes, and with any number
// of threads. ".ci/slow platforms" also compares builds with the race detector
// and for WebAssembly.
func TestSameSeedIsSameRunInEveryProcess(t *testing.T) {
	first, second := huntInProcess(t), huntInProcess(t)
	if first.Digest != second.Digest || first.Counts != second.Counts {
		t.Fatalf("twice in one process: %v and %v, %+v and %+v", first.Digest, second.Digest, first.Counts, second.Counts)
	}
	// Other tests repeat the kinds that need programs or a request, and the recorded trace hashes those that only the mix has.
	chaos, _ := faults.FindProfile(faults.ProfileChaos)
	drawable := chaos.Kinds(faults.Shape{Nodes: 5, Span: 5 * time.Second, Kinds: []string{"Vote"}, Alternatives: []string{"late"}})
	for _, kind := range drawable {
		if first.Injected[string(kind)] == 0 {
			t.Errorf("no run has a fault of kind %s, so it is not tested", kind)
		}
	}
	for _, threads := range []string{"1", "2", "8"} {
		t.Run("GOMAXPROCS="+threads, func(t *testing.T) {
			if got := huntInNewProcess(t, "GOMAXPROCS="+threads); got != first.Digest {
				t.Errorf("trace hash %v, want %v as in this process", got, first.Digest)
			}
		})
	}
}

func huntInProcess(t *testing.T) *explore.Report {
	t.Helper()
	raft, _ := bundled.Find("raft")
	config := runner.Config{Parameters: map[string]string{"faults": "chaos"}}
	report, err := explore.Hunt{Scenario: raft, Config: config, Seeds: determinismSeeds, KeepGoing: true}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if report.Runs != determinismSeeds || len(report.Failures) > 0 || len(report.Unknown) > 0 {
		t.Fatalf("%d runs, failures %v, unknown %v", report.Runs, report.Failures, report.Unknown)
	}
	return report
}

// huntInNewProcess runs the same seeds in a new process: the binary of this test, run
// as seedbed.
func huntInNewProcess(t *testing.T, environment string) sim.Hash {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	command := exec.Command(self)
	command.Args = []string{"seedbed", "hunt", "raft", "--faults", "chaos",
		"--seeds", fmt.Sprint(determinismSeeds), "--keep-going", "--format", "json"}
	command.Env = append(os.Environ(), environment)
	command.Stderr = os.Stderr
	text, err := command.Output()
	if err != nil {
		t.Fatal(err)
	}
	var object huntObject
	if err := json.Unmarshal(text, &object); err != nil {
		t.Fatal(err)
	}
	if object.Runs != determinismSeeds {
		t.Fatalf("the new process made %d runs, want %d", object.Runs, determinismSeeds)
	}
	return object.TraceHash
}
