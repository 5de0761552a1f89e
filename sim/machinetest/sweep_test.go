//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/machinetest/testdata/counter"
)

// askCounter returns the next count, or 0 if there is no answer.
func askCounter() byte {
	conn, err := net.DialTimeout("tcp", "counter:80", 100*time.Millisecond)
	if err != nil {
		return 0
	}
	defer conn.Close()
	answer := []byte{0}
	conn.SetDeadline(time.Now().Add(100 * time.Millisecond))
	conn.Write(answer)
	conn.Read(answer)
	return answer[0]
}

func TestSweepOfAMachineAndOfAProgram(t *testing.T) {
	defer child.Keep()()
	for name, add := range map[string]func(w *sim.World){
		"machine": func(w *sim.World) { w.Machine("counter", counter.Main) },
		"program": func(w *sim.World) { w.Program("counter", binary("counter")) },
	} {
		t.Run(name, func(t *testing.T) {
			var counts []byte // of the last run
			scenario := runner.Unwrap(scenarios.New(name, func(w *sim.World) scenarios.Setup {
				counts = nil
				add(w)
				w.Go("client", func(p *sim.Process) {
					var last, count byte
					for range 4 {
						p.Sleep(200 * time.Millisecond)
						p.Run(func() { count = askCounter() })
						p.Always("the count grows", count == 0 || count > last)
						last, counts = max(last, count), append(counts, count)
					}
				})
				without := faults.KindsExcept("place", "point", "crash", "reset", "loss")
				return scenarios.Setup{Span: time.Second, Without: without}
			}))
			hunt := explore.Hunt{Scenario: scenario, Strategy: "sweep", KeepGoing: true, Workers: 1}
			report, err := hunt.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			// The two syncs are different places. The read of the file is one too.
			if got := report.Sweep.String(); got != "all 9 places were tried" {
				t.Errorf("%s: %s", got, report.Reason())
			}
			var got []string
			for _, f := range report.Failures {
				got = append(got, fmt.Sprint(f.Plan[0].Fault))
			}
			const crash, in = "crash node 1 for 100ms, just ", " in counter.increment < counter.Main"
			want := []string{"after its 5th sync", "before its 3rd write", "after its 3rd write", "before its 6th sync"}
			for _, when := range want {
				if !slices.ContainsFunc(got, func(f string) bool { return strings.HasPrefix(f, crash+when+in) }) {
					t.Errorf("no failure with a crash %s:\n%s", when, strings.Join(got, "\n"))
				}
			}
			// A reset loses the request or only its reply, so the next count shows whether it took effect.
			for operation, want := range map[string]string{"request": "[1 0 2 3]", "send": "[1 0 3 4]"} {
				plan := faults.Plan{{Fault: faults.Place{Node: 1, Operation: operation, Times: 2, Then: "reset"}}}
				_, err := scenario.Run(t.Context(), runner.Config{Plan: plan})
				if err != nil || fmt.Sprint(counts) != want {
					t.Errorf("%v: got %v and %v, want %s", plan, counts, err, want)
				}
			}
			if slices.ContainsFunc(got, func(f string) bool { return strings.Contains(f, "after its 6th sync") }) {
				t.Errorf("a failure after the count is durable:\n%s", strings.Join(got, "\n"))
			}
		})
	}
}

func TestWatchingForASweepChangesNoRunOfAMachine(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New("counter", func(w *sim.World) scenarios.Setup {
		w.Machine("counter", counter.Main)
		ask := func(c *scenarios.Client) { c.Each(func(int) { c.Run(func() { askCounter() }) }) }
		return scenarios.Setup{Span: time.Second, Workload: scenarios.Workload{Operations: 20, Client: ask}}
	}))
	for seed := range uint64(30) {
		var hashes [2]sim.Hash
		for sweep := range hashes {
			result, err := scenario.Run(t.Context(), runner.Config{Seed: seed, Mixed: true, Sweep: sweep})
			if err != nil {
				t.Fatal(err)
			}
			hashes[sweep] = result.Hash
		}
		if hashes[0] != hashes[1] {
			t.Errorf("seed %d: the hash is %v, but %v when the run is watched", seed, hashes[0], hashes[1])
		}
	}
}
