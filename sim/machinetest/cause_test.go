//go:build linux && (amd64 || arm64)

package machinetest

import (
	"log"
	"os"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

const longDirectory = "/tmp/of/a/store/with/a/long/name"

// stuckAfterCrash runs a program that writes a file without syncing it, and calls damaged if it finds the file after a
// crash. A client waits for ever.
func stuckAfterCrash(t *testing.T, damaged func()) *scenarios.Result {
	t.Helper()
	result, err := scenarios.New("cause", func(w *sim.World) scenarios.Setup {
		w.Machine("store", func() {
			log.Print("starting")
			if _, err := os.Stat(longDirectory + "/segment"); err == nil {
				damaged()
			}
			os.MkdirAll(longDirectory, 0o700)
			file, _ := os.Create(longDirectory + "/segment")
			file.WriteString("synced")
			file.Sync()
			file.WriteString("lost")
			select {}
		})
		w.Go("client 1", func(p *sim.Process) { p.Sleep(time.Hour) })
		return scenarios.Setup{Span: 2 * time.Second, Bound: 5 * time.Second}
	}).Run(t.Context(), scenarios.Config{Record: true, Plan: faults.Plan{
		{Fault: faults.PowerLoss{Lose: choice.Always}},
		{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestReportLeadsWithWhyAProgramExits(t *testing.T) {
	result := stuckAfterCrash(t, func() {
		log.Print("log corrupt")
		log.Fatal("bye")
	})
	const want = "Cause: store has exited 13 times since 1.001s: log corrupt (exit status 1)"
	if got := explain.Lead(result); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	text := explain.Run(result).String()
	if strings.Count(text, longDirectory+"/segment") != 1 || strings.Count(text, "log corrupt") != 1 {
		t.Errorf("want the path and the error once each:\n%s", text)
	}
}

func TestReportLeadsWithAnErrorThatRecurs(t *testing.T) {
	for message, want := range map[string]string{
		"cannot open the log": "store has printed 5 times since 2s: cannot open the log",
		"all is well":         "",
	} {
		result := stuckAfterCrash(t, func() {
			for ; ; time.Sleep(time.Second) {
				log.Print(message)
			}
		})
		if got := explain.Cause(result); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestReportLeadsWithAChangeOfVersion(t *testing.T) {
	defer child.Keep()()
	s := scenarios.New("upgrade", func(w *sim.World) scenarios.Setup {
		w.Program("a", binary("term", "fails"), binary("term", "fails"))
		return scenarios.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf([]checkers.Violation{{Checker: "always", Message: "wrong"}})
		}}
	})
	const upgrade = `{"at":"1s","fault":"upgrade","nodes":[1],"version":1,"every":"1s","grace":"500ms","down":"10ms"}`
	for want, plan := range map[string]faults.Plan{
		"a change of version, which is the only fault: a restarts as version 1": readPlan(t, upgrade),
		"": readPlan(t, upgrade, `{"at":"3s","for":"1ms","fault":"crash","nodes":[1]}`),
	} {
		r, err := s.Run(t.Context(), scenarios.Config{Record: true, Plan: plan})
		if err != nil {
			t.Fatal(err)
		}
		if got := explain.Cause(r); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
