//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// markVariable names a file that a worker process creates when it makes a run.
const markVariable = "MARK"

// fragile is a world whose client needs the server after the faults. The server listens after a delay, and never
// again once it has restarted this many times.
func fragile(restarts int, delay time.Duration) *runner.Scenario {
	return runner.Unwrap(scenarios.New("fragile", func(w *sim.World) scenarios.Setup {
		if executor.Served() != "" { //seedbed:allow it does not change the run
			os.WriteFile(os.Getenv(markVariable), nil, 0o666) //seedbed:allow it does not change the run
		}
		starts := 0
		w.Machine("server", func() {
			if starts++; starts > restarts {
				select {}
			} else if starts > 1 {
				time.Sleep(delay)
			}
			listener, _ := net.Listen("tcp", ":80")
			for {
				listener.Accept()
			}
		})
		client := func(c *scenarios.Client) {
			c.AwaitHeal()
			for connected := false; !connected; c.Sleep(50 * time.Millisecond) {
				c.Invoke(history.Input{F: history.Read}).Unknown() // so a run with a shorter bound has fewer operations
				c.Run(func() {
					_, err := net.DialTimeout("tcp", "server:80", time.Second)
					connected = err == nil
				})
			}
		}
		return scenarios.Setup{Span: time.Second, Workload: scenarios.Workload{Clients: 1, Client: client}}
	}))
}

func crashes(n int) (plan faults.Plan) {
	for i := range n {
		at := time.Duration(i+1) * 100 * time.Millisecond
		plan = append(plan, faults.Entry{At: at, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}})
	}
	return plan
}

func TestShrinkMakesTheSameRunsInWorkerProcesses(t *testing.T) {
	s := shrinker.Shrink{Scenario: fragile(1, 0), Workers: 1, Runs: 60}
	if executor.Served() == "fragile" {
		os.WriteFile(os.Getenv(markVariable)+".started", nil, 0)
		if err := executor.Serve(t.Context(), s.Scenario); err != nil {
			t.Fatal(err)
		}
		return
	}
	t.Setenv(markVariable, filepath.Join(t.TempDir(), "mark"))
	config := runner.Config{Plan: crashes(6)}
	alone, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	s.Workers, s.Process = 2, func(ctx context.Context) *exec.Cmd {
		return executor.Process(ctx, "fragile", "-test.run=^"+t.Name()+"$")
	}
	started := os.Getenv(markVariable) + ".started"
	if err := syscall.Mkfifo(started, 0o666); err != nil {
		t.Fatal(err)
	}
	const attempts = 20 // on a busy computer, a shrink may end before its worker serves
	for range attempts {
		wait := sync.OnceFunc(func() { os.ReadFile(started) })
		s.Progress = func(*shrinker.Shrunk) { wait() }
		shared, err := s.Run(t.Context(), config)
		if err != nil {
			t.Fatal(err)
		}
		want, got := store.NewRepro(alone.Result), store.NewRepro(shared.Result)
		if !reflect.DeepEqual(got, want) || shared.Runs != alone.Runs || shared.After.Faults != 1 {
			t.Fatalf("got %+v after %d runs, want one fault and %+v after %d", got, shared.Runs, want, alone.Runs)
		}
		if _, err := os.Stat(os.Getenv(markVariable)); err == nil {
			return
		}
	}
	t.Error("no worker process made a run")
}

func TestShrinkDoesNotWaitForAWorkerThatNeverServes(t *testing.T) {
	silent := func(ctx context.Context) *exec.Cmd { return exec.CommandContext(ctx, "tail", "-f", os.DevNull) }
	s := shrinker.Shrink{Scenario: fragile(1, 0), Workers: 2, Runs: 30, Process: silent}
	shrunk, err := s.Run(t.Context(), runner.Config{Plan: crashes(6)})
	if err != nil || shrunk.Late || shrunk.After.Faults != 1 {
		t.Errorf("got %+v, %v, want one fault in time", shrunk, err)
	}
}

// The budget ends with one crash, which fails only with the shorter bound.
func TestShrinkKeepsTheLastRunThatFailsWithTheFullBound(t *testing.T) {
	s := shrinker.Shrink{Scenario: fragile(2, 10*time.Second), Workers: 1, Runs: 10}
	shrunk, err := s.Run(t.Context(), runner.Config{Plan: crashes(9)})
	if err != nil {
		t.Fatal(err)
	}
	if r := shrunk.Result; len(r.Plan) < 2 || len(r.Plan) > 5 || shrunk.After.Faults != len(r.Plan) ||
		shrunk.After.Operations != r.Operations || r.Values["bound"] != "" {
		t.Errorf("got %v for the plan %v and the bound %s, want 2 to 5 faults", shrunk.After, r.Plan, r.Values["bound"])
	}
}

// The first crash only moves the write to the time of the second.
func TestShrinkAimsOneFaultInsteadOfTwoTimedOnes(t *testing.T) {
	s := runner.Unwrap(scenarios.New("halves", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			if text, _ := os.ReadFile("/file"); string(text) == "half" {
				panic("half a record")
			}
			time.Sleep(123456 * time.Microsecond)
			file, _ := os.Create("/file")
			file.WriteString("half")
			file.Sync()
			time.Sleep(time.Microsecond)
			file.WriteString(" and the rest")
			file.Sync()
			select {}
		})
		return scenarios.Setup{Span: time.Second, Faults: "crash"}
	}))
	config := runner.Config{Choices: choice.Mode{Benign: true}, Plan: crashes(2)}
	for config.Plan[1].At = 224456 * time.Microsecond; ; config.Plan[1].At += 20 * time.Microsecond {
		if r, err := s.Run(t.Context(), config); err != nil || config.Plan[1].At > 226*time.Millisecond {
			t.Fatalf("no crash between the writes was found: %v", err)
		} else if r.Verdict == checkers.Violated {
			break
		}
	}
	shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1, Runs: 100}.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	if plan := shrunk.Result.Plan; len(plan) != 1 || !strings.Contains(plan.String(), ", just ") {
		t.Errorf("got the plan %v, want one aimed crash", plan)
	}
}
