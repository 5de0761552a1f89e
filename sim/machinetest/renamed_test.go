//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func writeGreeting() error { return os.WriteFile("/greeting", []byte("hello"), 0o644) }
func saveBalance() error   { return os.WriteFile("/balance", []byte("1"), 0o644) }
func persist() error       { return os.WriteFile("/balance", []byte("1"), 0o644) }

func TestSavedFailureFollowsARenamedFunction(t *testing.T) {
	bank := func(save func() error, retries bool) *runner.Scenario {
		return runner.Unwrap(scenarios.New("bank", func(w *sim.World) scenarios.Setup {
			w.Machine("server", func() {
				time.Sleep(time.Millisecond)
				_ = writeGreeting()
				err := save()
				for retries && err != nil {
					err = save()
				}
				w.Always("the balance is saved", err == nil)
				time.Sleep(time.Hour)
			})
			return scenarios.Setup{}
		}))
	}
	var repro *store.Repro
	before := bank(saveBalance, false)
	for _, plan := range slices.Concat(mustRun(t, before, runner.Config{Plan: faults.Plan{}, Sweep: 1}).Places...) {
		if len(plan) == 1 && runspec.Aimed(plan).Then == "writeerror" && strings.Contains(plan.String(), "saveBalance") {
			repro = store.NewRepro(mustRun(t, before, runner.Config{Plan: plan}))
		}
	}
	if repro == nil || repro.Violation == nil {
		t.Fatalf("no write of saveBalance has failed: %+v", repro)
	}
	for retries, want := range map[bool]checkers.Verdict{false: checkers.Violated, true: checkers.Holds} {
		replay, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: bank(persist, retries)})
		if err != nil {
			t.Fatal(err)
		}
		if replay.Result.Verdict != want || !retries && !strings.Contains(replay.Renewal, "persist") {
			t.Errorf("retries %v: want %v, got %q, %s", retries, want, replay.Renewal, replay.Conclusion())
		}
	}
}

func TestSavedPauseFollowsARenamedFunction(t *testing.T) {
	bank := func(save func() error) *runner.Scenario {
		return runner.Unwrap(scenarios.New("bank", func(w *sim.World) scenarios.Setup {
			w.Machine("server", func() {
				time.Sleep(time.Millisecond)
				_ = writeGreeting()
				began := time.Now()
				_ = save()
				w.Always("the balance is saved in time", time.Since(began) < 100*time.Millisecond)
				time.Sleep(time.Hour)
			})
			return scenarios.Setup{}
		}))
	}
	plan := faults.Plan{{Fault: faults.Preempt{Nodes: []sim.NodeID{1}, By: faults.Duration(time.Second)}}}
	config := runner.Config{Plan: plan, Choices: choice.Calm(0).Mode(), Decisions: new(choicelog.Recorder)}
	before := bank(saveBalance)
	mustRun(t, before, config)
	decisions := config.Decisions.Decisions()
	config.Decisions = nil

	renamed := 0
	for _, d := range decisions {
		if d.Domain != "rare pause" {
			continue
		}
		config.Overrides = []choice.Override{{Key: d.Key, Value: d.N - 1}}
		paused := mustRun(t, before, config)
		if paused.Verdict != checkers.Violated {
			continue
		}
		replay, err := replayer.Renew(t.Context(), store.NewRepro(paused), replayer.Options{Scenario: bank(persist)})
		if err != nil || replay.Result.Verdict != checkers.Violated {
			t.Fatalf("%v: got %+v, %v", d.Key, replay, err)
		}
		if strings.Contains(replay.Renewal, d.Subject) {
			renamed++
		}
	}
	if renamed == 0 {
		t.Error("no site was found under another name")
	}
}
