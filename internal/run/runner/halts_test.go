package runner_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

func TestServerThatHaltsAtEveryStartViolatesLiveness(t *testing.T) {
	for name, test := range map[string]struct {
		halts   int
		mayExit []sim.NodeID
		fails   bool
	}{
		"always":      {halts: 1 << 30, fails: true},
		"at first":    {halts: 20},
		"as intended": {halts: 1 << 30, mayExit: []sim.NodeID{1}},
	} {
		failures := 0
		for seed := range uint64(20) {
			result, err := runner.New("halts", func(w *sim.World) runner.Setup {
				starts := 0
				w.Serve("worker", func(p *sim.Process) {
					if starts++; starts <= test.halts {
						p.Halt(errors.New("no token"))
					}
					p.Sleep(sim.MaxTime)
				})
				return runner.Setup{MayExit: test.mayExit}
			}).Run(t.Context(), runner.Config{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			for _, v := range result.Violations {
				if failures++; !test.fails || !strings.Contains(v.Message, "no token") {
					t.Errorf("%s, seed %d: %s", name, seed, v.Message)
				}
			}
		}
		if test.fails && failures < 10 {
			t.Errorf("%s: %d of 20 seeds fail", name, failures)
		}
	}
}

func TestOnlyDamageToItsOwnDiskExcusesANodeThatKeepsHalting(t *testing.T) {
	crash := faults.Entry{At: 2 * time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	for name, test := range map[string]struct {
		fault   faults.Fault
		delay   time.Duration // from a restart to the halt
		refuses bool          // it halts whenever it finds its file, and not only on an error
		fails   bool
	}{
		"at once":                {fault: faults.DiskSlow{Node: 2, By: 1}, refuses: true, fails: true},
		"after a second":         {fault: faults.DiskSlow{Node: 2, By: 1}, delay: time.Second, refuses: true, fails: true},
		"after errors":           {fault: faults.ReadError{Node: 1, Rate: choice.Always}, refuses: true, fails: true},
		"while there are errors": {fault: faults.ReadError{Node: 1, Rate: choice.Always}},
		"with a damaged disk":    {fault: faults.Unreadable{Node: 1, Rate: choice.Always}},
		"beside a damaged disk":  {fault: faults.Unreadable{Node: 2, Rate: choice.Always}, refuses: true, fails: true},
	} {
		s := runner.New("halts", func(w *sim.World) runner.Setup {
			for _, server := range []string{"a", "b", "c"} {
				w.Serve(server, func(p *sim.Process) {
					file, err := p.Disk().Open("state")
					if err != nil {
						_, _ = storage.ReplaceFile(p.Disk(), "state", []byte("data"))
						return
					}
					p.Sleep(test.delay)
					_, err = storage.ReadAll(file)
					if err != nil || test.refuses {
						p.Halt(errors.New("no state"))
					}
				})
			}
			return runner.Setup{}
		})
		r := mustRun(t, s, runner.Config{Plan: faults.Plan{{At: time.Second, Fault: test.fault}, crash}})
		failed := len(r.Violations) > 0 && strings.Contains(r.Violations[0].Message, "a keeps halting")
		if failed != test.fails || r.Reason != "" {
			t.Errorf("%s: got %s %s%v", name, r.Verdict, r.Reason, r.Violations)
		}
	}
}
