package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/wal"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// crashingClients has a workload with one client, whose crashes are requested.
func crashingClients(workload runner.Workload) *runner.Scenario {
	return parrots(func(_ *sim.World, s *runner.Setup) {
		workload.Clients, workload.Operations = 1, 10
		s.Workload, s.With = workload, []string{"clientcrash"}
	})
}

func crashOfClient(at, length time.Duration) faults.Entry {
	return faults.Entry{At: at, For: length, Fault: faults.ClientCrash{Client: "client 1"}}
}

// slowly is an operation that takes long enough for crashes to meet it.
func slowly(c *runner.Client, input any) {
	op := c.Invoke(input)
	c.Sleep(20 * time.Millisecond)
	op.OK(nil)
}

func TestCrashedClientGoesOnWithItsNextOperation(t *testing.T) {
	s := crashingClients(runner.Workload{Client: func(c *runner.Client) {
		c.Each(func(i int) { slowly(c, i) })
		c.Each(func(i int) { slowly(c, 10+i) })
	}})
	interrupted := 0
	for seed := range uint64(50) {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		operations := r.World.History().Operations()
		if r.Verdict != checkers.Holds || len(operations) != 20 {
			t.Fatalf("seed %d: got %s %v with %d operations, want 20", seed, r.Verdict, r.Violations, len(operations))
		}
		for i, op := range operations {
			if op.Input != i {
				t.Fatalf("seed %d: operation %d is %v", seed, i, op.Input)
			}
			if op.Outcome == history.Unknown {
				interrupted++
			}
		}
	}
	if interrupted < 50 {
		t.Errorf("crashes have met only %d operations in 50 runs", interrupted)
	}
}

func TestCrashedClientKeepsWhatItHasSynced(t *testing.T) {
	var found []string
	s := crashingClients(runner.Workload{Client: func(c *runner.Client) {
		found, _ = c.Disk().List()
		_ = wal.Save(c.Disk(), "synced", []byte("data"))
		_, _ = c.Disk().Create("unsynced")
		c.AwaitHeal()
	}})
	mustRun(t, s, runner.Config{Plan: faults.Plan{crashOfClient(time.Second, 0)}})
	if !slices.Equal(found, []string{"synced"}) {
		t.Errorf("after its crash the client finds %q", found)
	}
}

func TestClientsCrashOnlyOnRequest(t *testing.T) {
	s := parrots(func(_ *sim.World, s *runner.Setup) {
		s.Workload.Client = func(c *runner.Client) { c.Each(func(i int) { slowly(c, i) }) }
	})
	for seed := range uint64(50) {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		if r.Answered != r.Operations {
			t.Fatalf("seed %d: %d of %d operations have ended", seed, r.Answered, r.Operations)
		}
	}
	client := len(mustRun(t, s, runner.Config{}).World.Servers()) + 1
	list := &steplist.List{Steps: []steplist.Step{{ID: 1, Do: steplist.Crash, Node: client}}}
	r := mustRun(t, s, runner.Config{Plan: faults.Plan{}, Steps: list})
	if taken := conduct.Of(r.World).Taken(); len(taken) > 0 {
		t.Errorf("a list has taken %+v", taken)
	}
}

func TestClientsOfAReadyMadeWorkloadNeverCrash(t *testing.T) {
	readyMade := func(with ...string) *runner.Scenario {
		return parrots(func(w *sim.World, s *runner.Setup) {
			(*engine.World)(w).Attach(&runner.ReadyMade{Span: 5 * time.Second})
			s.With, s.Workload.Client = with, func(*runner.Client) {}
		})
	}
	undrawn := mustRun(t, readyMade(), runner.Config{}).Evidence().Undrawn
	if len(undrawn) == 0 || slices.Contains(undrawn, "clientcrash") {
		t.Errorf("the run suggests %v, want only other faults", undrawn)
	}
	_, err := readyMade("clientcrash").Run(t.Context(), runner.Config{})
	if err == nil || !strings.Contains(err.Error(), "can't crash") {
		t.Errorf("got %v, want an error about the request", err)
	}
}

// In a list, a client draws its operation before it waits for the step, and may crash in between.
func TestCrashInAListChangesNoOperationOfAStore(t *testing.T) {
	s := crashingClients(runner.Workload{Keys: 3, Store: func(*sim.Process) runner.Store { return sink{} }})
	client := len(mustRun(t, s, runner.Config{}).World.Servers()) + 1
	operation := func(n int) steplist.Step { return steplist.Step{ID: n, Do: steplist.Operation, Node: client, N: n} }
	crash, restart := steplist.Step{ID: 20, Do: steplist.Crash, Node: client}, steplist.Step{ID: 21, Do: steplist.Restart, Node: client}
	inputs := func(steps ...steplist.Step) (all []any) {
		r := mustRun(t, s, runner.Config{Seed: 1, Plan: faults.Plan{}, Steps: &steplist.List{Steps: steps}})
		for _, op := range r.World.History().Operations() {
			all = append(all, op.Input)
		}
		return all
	}
	want := inputs(operation(1), operation(2), operation(3), operation(4))
	if len(want) != 4+3 {
		t.Fatalf("got %v, want four operations and a last read of each key", want)
	}
	for name, got := range map[string][]any{
		"between operations": inputs(operation(1), crash, restart, operation(2), operation(3), operation(4)),
		"without a restart":  inputs(operation(1), operation(2), operation(3), operation(4), crash),
	} {
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

func TestRunsWithCrashesOfClientsRepeat(t *testing.T) {
	s := crashingClients(runner.Workload{Client: func(c *runner.Client) {
		c.Each(func(i int) {
			c.Invoke(i)
			_, _ = c.Call(1, i, 50*time.Millisecond)
		})
	}})
	injected := make(map[string]int)
	for seed := range uint64(100) {
		first := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		second := mustRun(t, s, runner.Config{Seed: seed, Mixed: true, Record: true})
		if first.Hash != second.Hash {
			t.Errorf("seed %d has the hashes %v and %v", seed, first.Hash, second.Hash)
		}
		for _, kind := range []string{"clientcrash", "refuse"} {
			injected[kind] += first.Injected[kind]
		}
	}
	if injected["clientcrash"] == 0 || injected["refuse"] == 0 {
		t.Errorf("the runs have had %v", injected)
	}
}
