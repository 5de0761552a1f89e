//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// restarting returns a scenario whose server calls f with the number of its start, once it has been up for 400 ms.
func restarting(f func(start int)) *runner.Scenario {
	return runner.Unwrap(scenarios.New("restarting", func(w *sim.World) scenarios.Setup {
		starts := 0
		w.Machine("server", func() {
			starts++
			time.Sleep(400 * time.Millisecond)
			f(starts)
			select {}
		})
		return scenarios.Setup{Span: time.Second}
	}))
}

// While a machine runs, the process has its environment. A worker that inherited that would test another world.
func TestCommandsOfWorkersAreMadeBeforeAnyRun(t *testing.T) {
	var ran, late atomic.Bool
	scenario := restarting(func(int) { ran.Store(true); panic("on purpose") })
	process := func(ctx context.Context) *exec.Cmd {
		late.CompareAndSwap(false, ran.Load())
		command := exec.CommandContext(ctx, "false")
		command.Env = os.Environ() // as executor.Process does
		return command
	}
	hunt := explore.Hunt{Scenario: scenario, Workers: 8, Seeds: 30, KeepGoing: true, Process: process}
	if _, err := hunt.Run(t.Context()); err != nil || late.Load() {
		t.Errorf("hunt: got the error %v, and a late command: %t", err, late.Load())
	}
	result, err := executor.Run(t.Context(), scenario, runner.Config{Plan: crashes(2)})
	if err != nil {
		t.Fatal(err)
	}
	ran.Store(false)
	shrink := shrinker.Shrink{Scenario: scenario, Workers: 8, Runs: 10, Process: process}
	if _, err := shrink.From(t.Context(), result); err != nil || late.Load() {
		t.Errorf("shrink: got the error %v, and a late command: %t", err, late.Load())
	}
}

func TestWorldIsNotBuiltInTheEnvironmentOfAnotherRunsMachine(t *testing.T) {
	t.Setenv(markVariable, "of the test")
	var missed atomic.Int32
	scenario := runner.Unwrap(scenarios.New("environment", func(w *sim.World) scenarios.Setup {
		for range 1000 { // so that other runs get their turn meanwhile
			runtime.Gosched()
			if os.Getenv(markVariable) != "of the test" {
				missed.Add(1) //seedbed:allow it does not change the run
			}
		}
		w.Machine("server", func() {
			for {
				time.Sleep(time.Millisecond)
			}
		})
		return scenarios.Setup{Span: time.Second, Faults: "calm"}
	}))
	if _, err := (explore.Hunt{Scenario: scenario, Workers: 8, Seeds: 30}).Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if missed.Load() > 0 {
		t.Errorf("the test's variable was missing %d times", missed.Load())
	}
}

// The hunt ends while the run of its worker never would.
func TestWorkerCleansUpWhenItsHuntEnds(t *testing.T) {
	served := executor.Served() == "endless"
	if !served {
		t.Setenv(markVariable, filepath.Join(t.TempDir(), "mark"))
	}
	mark := os.Getenv(markVariable)
	scenario := runner.Unwrap(scenarios.New("endless", func(w *sim.World) scenarios.Setup {
		if served {
			os.WriteFile(mark+".began", nil, 0) //seedbed:allow it does not change the run
			<-w.Context().Done()                //seedbed:allow only the end of the hunt ends this run
		}
		w.Machine("server", unsynced)
		return scenarios.Setup{Span: time.Second, Faults: "calm"}
	}))
	if served {
		t.Cleanup(func() { os.WriteFile(mark, []byte("cleaned up"), 0o666) })
		if err := executor.Serve(t.Context(), scenario); err != nil {
			t.Fatal(err)
		}
		return
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	if err := syscall.Mkfifo(mark+".began", 0o666); err != nil {
		t.Fatal(err)
	}
	go func() {
		os.ReadFile(mark + ".began")
		stop()
	}()
	hunt := explore.Hunt{Scenario: scenario, Workers: 2}
	hunt.Process = func(ctx context.Context) *exec.Cmd {
		return executor.Process(ctx, "endless", "-test.run=^"+t.Name()+"$")
	}
	if _, err := hunt.Run(ctx); err != nil {
		t.Fatal(err)
	}
	if text, err := os.ReadFile(mark); string(text) != "cleaned up" {
		t.Errorf("the worker has left %q, %v", text, err)
	}
}

// inOwnProcess runs a test again in a new process, and returns true there. A machine spins as long as its process lives.
func inOwnProcess(t *testing.T) bool {
	if executor.Served() == t.Name() {
		return true
	}
	process := executor.Process(t.Context(), t.Name(), "-test.run=^"+t.Name()+"$", "-test.v", "-test.timeout=1m")
	if output, err := process.CombinedOutput(); err != nil || !strings.Contains(string(output), "--- PASS") {
		t.Errorf("%v:\n%s", err, output)
	}
	return false
}

// The hunt ends before its run counts as stuck.
func TestRunDoesNotWaitForAnInterruptedOneThatSpins(t *testing.T) {
	if !inOwnProcess(t) {
		return
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	hunt := explore.Hunt{Workers: 1, StuckAfter: time.Second, Scenario: restarting(func(int) {
		for stop(); ; {
		}
	})}
	if _, err := hunt.Run(ctx); err != nil {
		t.Fatal(err)
	}
	_, err := executor.Run(t.Context(), restarting(func(int) {}), runner.Config{})
	if err == nil || !strings.Contains(err.Error(), "an earlier one does not end") {
		t.Errorf("the next run has the error %v", err)
	}
}

func TestShrinkEndsWhenAMachineSpins(t *testing.T) {
	if !inOwnProcess(t) {
		return
	}
	scenario := restarting(func(start int) {
		for n := 0; start == 2; n++ {
		}
		if start == 3 {
			panic("on purpose")
		}
	})
	shrink := shrinker.Shrink{Scenario: scenario, Workers: 1, StuckAfter: time.Second}
	shrunk, err := shrink.Run(t.Context(), runner.Config{Plan: crashes(2)})
	if err != nil {
		t.Fatal(err)
	}
	if stuck := new(executor.StuckError); !errors.As(shrunk.Abandoned, &stuck) || len(shrunk.Result.Plan) != 2 {
		t.Errorf("got the plan %v because of %v, want the given run", shrunk.Result.Plan, shrunk.Abandoned)
	}
	_, err = explore.Hunt{Scenario: restarting(func(int) {}), Seeds: 1}.Run(t.Context())
	if err == nil || !strings.Contains(err.Error(), "an earlier one does not end") {
		t.Errorf("a later hunt has the error %v", err)
	}
}

func spinForEver() {
	//lint:ignore SA5002 the watchdog has to notice a machine that spins
	for {
	}
}

// One of the seeds waits for the machines, which the other never gives back.
func TestHuntReportsASpinningSeedForWhichAnotherWaits(t *testing.T) {
	if !inOwnProcess(t) {
		return
	}
	scenario := runner.Unwrap(scenarios.New("spinning", func(w *sim.World) scenarios.Setup {
		w.Machine("server", spinForEver)
		return scenarios.Setup{Span: time.Second, Faults: "calm"}
	}))
	report, err := explore.Hunt{Scenario: scenario, Workers: 2, Seeds: 2, StuckAfter: time.Second}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !report.Stuck || len(report.Failures) != 1 || len(report.Unknown) != int(report.Failures[0].Seed) {
		t.Errorf("got the failures %v and the unknown seeds %v", report.Failures, report.Unknown)
	}
	groups, ungrouped, err := shrinker.Grouping{Shrink: shrinker.Shrink{Scenario: scenario}}.Groups(t.Context(), report.Failures)
	if err != nil || len(groups) != 0 || len(ungrouped) != 1 {
		t.Errorf("got the groups %v, the other failures %v and the error %v", groups, ungrouped, err)
	}
}

// A failure counts only when the hunt's own process has repeated it, and a later seed spins there.
func TestHuntNotesAFailureThatASpinningSeedKeepsUnconfirmed(t *testing.T) {
	served := executor.Served() == "unconfirmed"
	if !served {
		if !inOwnProcess(t) {
			return
		}
		t.Setenv(markVariable, t.TempDir())
	}
	began, mayFail := filepath.Join(os.Getenv(markVariable), "began"), filepath.Join(os.Getenv(markVariable), "may-fail")
	if !served {
		if err := syscall.Mkfifo(mayFail, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	awaitSpinningSeed := sync.OnceFunc(func() {
		os.WriteFile(began, nil, 0o666)
		os.ReadFile(mayFail)
	})
	letWorkerFail := sync.OnceFunc(func() { os.WriteFile(mayFail, nil, 0o666) })
	scenario := runner.Unwrap(scenarios.New("unconfirmed", func(w *sim.World) scenarios.Setup {
		server := func() { select {} }
		_, notBegun := os.Stat(began) //seedbed:allow it only orders the runs
		switch {
		case served:
			awaitSpinningSeed()
			server = func() { panic("on purpose") }
		case notBegun == nil:
			letWorkerFail()
			server = spinForEver
		}
		w.Machine("server", server)
		return scenarios.Setup{Span: time.Second, Faults: "calm"}
	}))
	if served {
		if err := executor.Serve(t.Context(), scenario); err != nil {
			t.Fatal(err)
		}
		return
	}
	hunt := explore.Hunt{Scenario: scenario, Workers: 2, StuckAfter: time.Second}
	hunt.Process = func(ctx context.Context) *exec.Cmd {
		return executor.Process(ctx, "unconfirmed", "-test.run=^"+t.Name()+"$")
	}
	report, err := hunt.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !report.Stuck || len(report.Failures) != 1 || len(report.Unknown) != 1 {
		t.Fatalf("got the failures %v and the unknown seeds %v", report.Failures, report.Unknown)
	}
	notes, want := strings.Join(report.Notes, "\n"), fmt.Sprintf("Run seed %d alone", report.Unknown[0])
	if !strings.Contains(notes, want) || !strings.Contains(notes, "on purpose") {
		t.Errorf("got the notes %q", notes)
	}
}
