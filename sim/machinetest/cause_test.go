//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"log"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/faults"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// stuckAfterCrash runs a program that writes a file without syncing it, and calls restarted after a crash. If that has lost
// the write, a client waits for ever. The neighbors pass: the first has no crash, and in the second it loses nothing.
func stuckAfterCrash(t *testing.T, restarted func(damaged bool)) (*runner.Result, []explain.Neighbor) {
	t.Helper()
	s := scenarios.New("cause", func(w *sim.World) scenarios.Setup {
		var damaged atomic.Bool
		w.Machine("store", func() {
			go keepLogging("failed to send telemetry", 300*time.Millisecond)
			data, err := os.ReadFile("/tmp/segment")
			if err == nil {
				damaged.Store(string(data) == "synced")
				restarted(damaged.Load())
				select {}
			}
			file, _ := os.Create("/tmp/segment")
			file.WriteString("synced")
			file.Sync()
			file.WriteString("lost")
			select {}
		})
		w.Go("client 1", func(p *sim.Process) {
			p.Sleep(2 * time.Second)
			//seedbed:allow it runs on a machine
			if damaged.Load() {
				p.Sleep(time.Hour)
			}
		})
		return scenarios.Setup{Span: 2 * time.Second, Bound: 10 * time.Second}
	}).Inner()
	run := func(plan ...faults.Entry) *runner.Result {
		return runPayments(t, s, runner.Config{Record: true, Plan: plan, Choices: choice.Mode{Benign: true}})
	}
	loses, keeps := faults.Entry{Fault: faults.PowerLoss{Lose: choice.Always}}, faults.Entry{Fault: faults.PowerLoss{Lose: 1}}
	crash := faults.Entry{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	neighbors := []explain.Neighbor{{Result: run(loses)}, {Result: run(keeps, crash)}}
	if !neighbors[0].Passes() || !neighbors[1].Passes() {
		t.Fatal("a neighbor does not pass")
	}
	return run(loses, crash), neighbors
}

func keepLogging(message string, every time.Duration) {
	for i := 1; ; i++ {
		time.Sleep(every)
		log.Print(message, ", attempt ", i)
	}
}

func TestReportLeadsWithWhyAProgramExits(t *testing.T) {
	result, neighbors := stuckAfterCrash(t, func(damaged bool) {
		if damaged {
			log.Print("log corrupt")
		}
		log.Print("failed to remove the lock file")
		if damaged {
			log.Fatal("bye")
		}
	})
	equal(t, []string{explain.Cause(result, neighbors...), explain.Cause(result)},
		"store has exited again and again since 1.001s: log corrupt (exit status 1)", "")
	e := explain.Run(result, neighbors...)
	text := explain.Lead(result, neighbors...) + e.Headline + e.Story()
	if strings.Count(text, "exit status 1") != 1 || strings.Count(text, "log corrupt") != 1 {
		t.Errorf("want the exit and the error once each:\n%s", text)
	}
}

func TestReportLeadsWithAnErrorThatPassingRunsLack(t *testing.T) {
	for _, test := range []struct {
		message         string
		every           time.Duration
		afterAnyRestart bool
		want            string
	}{
		{"cannot open the log", 700 * time.Millisecond, false, "store has printed 15 times since 1.701s: cannot open the log, attempt 1"},
		{"all is well", 700 * time.Millisecond, false, ""},
		{"cannot register again", 700 * time.Millisecond, true, ""},
		{"failed later than a passing run ends", 3 * time.Second, true, ""},
	} {
		result, neighbors := stuckAfterCrash(t, func(damaged bool) {
			if damaged || test.afterAnyRestart {
				keepLogging(test.message, test.every)
			}
		})
		withoutRestart := explain.Cause(result, neighbors[0])
		equal(t, []string{explain.Cause(result, neighbors...), withoutRestart}, test.want, "")
	}
}

func TestReportLeadsWithAChangeOfVersion(t *testing.T) {
	defer child.Keep()()
	s := scenarios.New("upgrade", func(w *sim.World) scenarios.Setup {
		w.Program("a", binary("term", "fails"), binary("term", "fails"))
		return scenarios.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
			if len(w.Endings(1)) == 0 {
				return checkers.Holds, nil
			}
			return checkers.VerdictOf([]checkers.Violation{{Checker: "always", Message: "wrong"}})
		}}
	}).Inner()
	calm := explain.Neighbor{Result: runPayments(t, s, runner.Config{Record: true, Plan: faults.Plan{}})}
	const upgrade = `{"at":"1s","fault":"upgrade","nodes":[1],"version":1,"every":"1s","grace":"500ms","down":"10ms"}`
	for want, plan := range map[string]faults.Plan{
		"a change of version, which is the only fault: a restarts as version 1": readPlan(t, upgrade),
		"": readPlan(t, upgrade, `{"at":"3s","for":"1ms","fault":"crash","nodes":[1]}`),
	} {
		r, err := s.Run(t.Context(), runner.Config{Record: true, Plan: plan})
		if err != nil {
			t.Fatal(err)
		}
		if got := explain.Cause(r, calm); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
