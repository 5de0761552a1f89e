package runner_test

import (
	"strconv"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// serveLog keeps a text on its disk. A write replaces it, and an append extends it.
func serveLog(p *sim.Process) {
	var text []byte
	if file, err := p.Disk().Open("text"); err == nil {
		text, _ = storage.ReadAll(file)
	}
	for {
		from, m, _ := p.Receive(sim.MaxTime)
		in := m.(history.Input)
		switch in.F {
		case history.Write:
			text = []byte(in.Value)
		case history.Append:
			text = append(text, in.Value...)
		}
		if _, err := storage.ReplaceFile(p.Disk(), "text", text); err != nil {
			p.Halt(err)
		}
		p.Send(from, history.Output{Value: string(text), Found: len(text) > 0})
	}
}

func TestSabotageTellsStrongTestsFromWeakOnes(t *testing.T) {
	const timeout = 50 * time.Millisecond
	// appends returns a client that sends each request once, and passes the answers to a check.
	appends := func(check func(c *runner.Client, sent int, text string)) runner.Workload {
		return runner.Workload{Clients: 1, Operations: 10, Client: func(c *runner.Client) {
			c.Each(func(i int) {
				answer, err := c.Call(1, history.Input{F: history.Append, Value: strconv.Itoa(i)}, timeout)
				if err == nil {
					check(c, i+1, answer.(history.Output).Value)
				}
			})
		}}
	}
	const noticed, missed, notApplied = judge.Noticed, judge.Missed, judge.NotApplied
	for name, test := range map[string]struct {
		setup func(w *sim.World) runner.Setup
		want  [4]judge.Reaction // to wipe, twice, olddisk and down
	}{
		"linearizability": {func(w *sim.World) runner.Setup {
			store := runner.Server(1, timeout)
			return runner.Setup{Workload: runner.Workload{Store: store}, Check: runner.Linearizable(w, "register")}
		}, [...]judge.Reaction{noticed, noticed, noticed, noticed}},

		"a store with an empty check": {func(*sim.World) runner.Setup {
			accept := func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil }
			return runner.Setup{Workload: runner.Workload{Store: runner.Server(1, timeout)}, Check: accept}
		}, [...]judge.Reaction{missed, missed, missed, noticed}},

		"only an upper bound": {func(*sim.World) runner.Setup {
			return runner.Setup{Workload: appends(func(c *runner.Client, sent int, text string) {
				c.Always("nothing is appended twice", len(text) <= sent)
			})}
		}, [...]judge.Reaction{missed, noticed, missed, missed}},

		"no client": {func(*sim.World) runner.Setup {
			return runner.Setup{}
		}, [...]judge.Reaction{missed, notApplied, notApplied, missed}},

		"a reliable server": {func(*sim.World) runner.Setup {
			return runner.Setup{Workload: appends(func(*runner.Client, int, string) {}), Reliable: []sim.NodeID{1}}
		}, [...]judge.Reaction{notApplied, missed, notApplied, missed}},
	} {
		hunt := explore.Hunt{Seeds: 20, Scenario: runner.New(name, func(w *sim.World) runner.Setup {
			w.Serve("log", serveLog)
			setup := test.setup(w)
			setup.Faults = "calm"
			return setup
		})}
		kinds := []sabotage.Kind{"", sabotage.Wipe, sabotage.Twice, sabotage.OldDisk, sabotage.Down}
		wants := append([]judge.Reaction{notApplied}, test.want[:]...) // without sabotage each test passes
		for i, kind := range kinds {
			hunt.Sabotage = kind
			report, err := hunt.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if got := report.Facts().Reaction(); got != wants[i] {
				t.Errorf("%s, sabotage %q: got the reaction %d, want %d: %s", name, kind, got, wants[i], report.Reason())
			}
		}
	}
}
