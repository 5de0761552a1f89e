package runner_test

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/clock"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

var errRefused = errors.New("refused")

// memoryStore is a client's connection to a server that keeps registers in memory,
// refuses the fifth operation of a client, and doesn't answer reads of the key "y" in the fault phase.
type memoryStore struct {
	process *sim.Process
	server  sim.NodeID
}

func (s *memoryStore) Do(in history.Input) (history.Output, error) {
	answer, err := s.process.Call(s.server, in, 50*time.Millisecond)
	if err != nil {
		return history.Output{}, err
	}
	if refused, ok := answer.(error); ok {
		return history.Output{}, fmt.Errorf("write %s: %w", in.Key, refused)
	}
	return answer.(history.Output), nil
}

func serveMemory(p *sim.Process) {
	values := make(map[string]string)
	for {
		from, m, err := p.Receive(sim.MaxTime)
		if err != nil {
			return
		}
		switch in := m.(history.Input); {
		case in.F == history.Read && in.Key == "y" && p.Elapsed() < 5*time.Second:
		case in.F == history.Read:
			p.Send(from, history.Output{Value: values[in.Key], Found: values[in.Key] != ""})
		case strings.HasSuffix(in.Value, ".5"):
			p.Send(from, errRefused)
		default:
			values[in.Key] = in.Value
			p.Send(from, history.Output{})
		}
	}
}

func memoryWorld(w *sim.World) runner.Setup {
	server := w.Serve("server", serveMemory)
	return runner.Setup{
		Faults: "calm",
		Workload: runner.Workload{
			Store:   func(p *sim.Process) runner.Store { return &memoryStore{p, server} },
			Clients: 5, Operations: 200, Keys: 3, Failed: errRefused,
		},
		Check: runner.Linearizable(w, "register"),
	}
}

// runMemory runs memoryWorld once, with these parameters: name, value, name, value ...
func runMemory(t *testing.T, config runner.Config, parameters ...string) *runner.Result {
	t.Helper()
	config.Parameters = make(map[string]string)
	for i := 0; i < len(parameters); i += 2 {
		config.Parameters[parameters[i]] = parameters[i+1]
	}
	result, err := runner.New("memory", memoryWorld).Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestWorkloadRecordsEachOutcome(t *testing.T) {
	outcomes := make(map[history.Outcome]int)
	for seed := range uint64(20) {
		result := runMemory(t, runner.Config{Seed: seed})
		if result.Verdict != checkers.Holds {
			t.Fatalf("seed %d: %v", seed, result.Violations)
		}
		writer, recovered := make(map[string]int), make(map[int]bool)
		for _, op := range result.World.History().Operations() {
			in := op.Input.(history.Input)
			outcomes[op.Outcome]++
			switch {
			case in.F == history.Write:
				if other, ok := writer[in.Value]; ok && other != op.Client {
					t.Errorf("seed %d: clients %d and %d both write %q", seed, other, op.Client, in.Value)
				}
				writer[in.Value] = op.Client
			case in.F != history.Read:
				t.Errorf("seed %d: %v is no operation of a register", seed, in)
			case op.Call >= 5*time.Second && op.Outcome == history.OK:
				recovered[op.Client] = true
			}
		}
		if len(recovered) != 5 {
			t.Errorf("seed %d: only clients %v completed a read after the fault phase", seed, recovered)
		}
	}
	for _, outcome := range []history.Outcome{history.OK, history.Failed, history.Unknown} {
		if outcomes[outcome] < 20 {
			t.Errorf("only %d operations had the outcome %v: %v", outcomes[outcome], outcome, outcomes)
		}
	}
}

func TestClientsShareTheOperations(t *testing.T) {
	for _, test := range []struct {
		clients, operations string
		want                []int
	}{
		{"3", "10", []int{4, 3, 3}}, {"4", "2", []int{1, 1, 0, 0}}, {"1", "7", []int{7}},
	} {
		got := make([]int, len(test.want))
		count := runner.New("count", func(*sim.World) runner.Setup {
			return runner.Setup{Faults: "calm", Workload: runner.Workload{Client: func(c *runner.Client) {
				c.Each(func(int) { got[c.Number-1]++ })
			}}}
		})
		config := runner.Config{Parameters: map[string]string{"clients": test.clients, "operations": test.operations}}
		if result, err := count.Run(t.Context(), config); err != nil || result.Verdict != checkers.Holds {
			t.Fatal(err, result)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s clients share %s operations as %v, want %v", test.clients, test.operations, got, test.want)
		}
	}
}

// Of three keys, the first is drawn five times as often as each other one.
func TestHotKeyIsUsedMoreOften(t *testing.T) {
	used := make(map[string]int)
	hot := runner.New("hot", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) {
			for from, _, err := p.Receive(sim.MaxTime); err == nil; from, _, err = p.Receive(sim.MaxTime) {
				p.Send(from, history.Output{})
			}
		})
		return runner.Setup{
			Workload: runner.Workload{Store: runner.Server(1, time.Second), Operations: 7000, Keys: 3, Hot: 4},
			Faults:   "calm",
		}
	})
	result, err := hot.Run(t.Context(), runner.Config{})
	if err != nil || len(result.Violations) > 0 {
		t.Fatal(err, result.Violations)
	}
	for _, op := range result.World.History().Operations() {
		used[op.Input.(history.Input).Key]++
	}
	if x := used["x"]; x < 4*used["y"] || x < 4*used["z"] || x > 6*used["y"] {
		t.Errorf("used %v", used)
	}
}

func TestBenignWorkloadSendsNothing(t *testing.T) {
	result := runMemory(t, runner.Config{Choices: choice.Mode{Benign: true}})
	if result.Operations != 0 || result.Verdict != checkers.Holds || result.Simulated > 5*time.Second {
		t.Errorf("%d operations, %v after %v", result.Operations, result.Verdict, result.Simulated)
	}
}

func TestOmittingOperationKeepsOthers(t *testing.T) {
	sent := func(overrides ...choice.Override) (all []string) { // one key, so that no client waits for an answer
		config := runner.Config{Seed: 3, Overrides: overrides}
		for _, op := range runMemory(t, config, "clients", "1", "operations", "20", "keys", "1").World.History().Operations() {
			all = append(all, fmt.Sprint(op.Call, " ", op.Input))
		}
		return all
	}
	whole := sent()
	for i := range uint64(20) {
		rest := sent(choice.Override{Key: choice.Key{Domain: "rand", Subject: "client 1 operation", Index: i}})
		for _, op := range rest {
			if !slices.Contains(whole, op) {
				t.Errorf("without operation %d of %q there is %s", i+1, whole, op)
			}
		}
	}
	if len(whole) < 10 {
		t.Errorf("the whole run has only %d operations", len(whole))
	}
}

// The values of a result name every parameter, as the shrinker needs them.
func TestResultHasDefaultsOfSetup(t *testing.T) {
	values := runMemory(t, runner.Config{}, "operations", "20").Values
	for name, want := range map[string]string{"clients": "5", "operations": "20", "keys": "3", "span": "5s", "bound": "30s", "faults": "calm"} {
		if values[name] != want {
			t.Errorf("parameter %s is %q, want %q", name, values[name], want)
		}
	}
}

func TestLivenessViolationListsWaitingClients(t *testing.T) {
	stuck := runner.New("stuck", func(w *sim.World) runner.Setup {
		silent := w.Serve("silent", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		gone := w.Serve("gone", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		w.At(6*time.Second, func() { w.Crash(gone) })
		return runner.Setup{Faults: "calm", Bound: 2 * time.Second, Workload: runner.Workload{
			Store: runner.Server(silent, time.Second), Clients: 2, Operations: 10,
		}}
	})
	result, err := stuck.Run(t.Context(), runner.Config{Seed: 1})
	if err != nil || result.Verdict != checkers.Violated {
		t.Fatal(err, result)
	}
	const want = "client 1, client 2 wait in Call to silent\nsilent: waits in Sleep, at workload_test.go:N\ngone: down\n" +
		`The first error of a client was in read: "timed out"`
	got := regexp.MustCompile(`\.go:\d+`).ReplaceAllString(result.Violations[0].Message, ".go:N")
	if !strings.HasSuffix(got, "\n"+want) {
		t.Errorf("the report is\n%s\nwant it to end with\n%s", got, want)
	}
}

// A store that fails at once must not keep the clock from advancing.
func TestStoreThatAlwaysFailsViolatesLiveness(t *testing.T) {
	failing := runner.New("failing", func(*sim.World) runner.Setup {
		return runner.Setup{Faults: "calm", Workload: runner.Workload{Store: func(*sim.Process) runner.Store { return failingStore{} }}}
	})
	result, err := failing.Run(t.Context(), runner.Config{Seed: 1})
	if err != nil || result.Verdict != checkers.Violated {
		t.Fatal(err, result)
	}
	if v := result.Violations[0]; v.Checker != "liveness" || !strings.Contains(v.Message, "no operation was ever answered") {
		t.Errorf("%+v", v)
	}
}

type failingStore struct{}

func (failingStore) Do(history.Input) (history.Output, error) {
	return history.Output{}, errors.New("no route")
}

func TestImpossibleWorkloadsAreRefused(t *testing.T) {
	for want, setup := range map[string]runner.Setup{
		"single register, without keys":        {Workload: runner.Workload{Store: runner.Server(1, time.Second)}},
		"Workload.Functions has enqueue":       {Workload: runner.Workload{Store: runner.Server(1, time.Second), Keys: 1, Functions: []history.Function{history.Enqueue}}},
		"scenarios.Setup has a negative field": {Workload: runner.Workload{Store: runner.Server(1, time.Second), Keys: 1, Retries: -1}},
		"scenarios.Setup has MaxDown -1":       {MaxDown: -1},
	} {
		_, err := runner.New("x", func(*sim.World) runner.Setup { return setup }).Run(t.Context(), runner.Config{Parameters: map[string]string{"keys": "2"}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want %q", err, want)
		}
	}
}

// A client's clock may run ahead of the end of the fault phase.
func TestAClientWithAFastClockAwaitsTheHeal(t *testing.T) {
	fast := runner.New("fast", func(w *sim.World) runner.Setup {
		w.At(time.Second, func() {
			w.AdjustClock(w.Clients()[0], func(c *clock.Clock, now time.Duration) { c.SetDrift(now, clock.MaxDrift) })
		})
		return runner.Setup{Faults: "calm", Workload: runner.Workload{Client: (*runner.Client).AwaitHeal}}
	})
	if result, err := fast.Run(t.Context(), runner.Config{}); err != nil || result.Verdict != checkers.Holds || result.Simulated < 5*time.Second {
		t.Errorf("%v, %+v", err, result)
	}
}

// Whatever a setup says can be read back from the repro file of its run.
func TestParametersOfASetupAreValidParameters(t *testing.T) {
	odd := runner.New("odd", func(*sim.World) runner.Setup {
		return runner.Setup{Faults: "calm", Span: 5 * time.Millisecond, Bound: math.MaxInt64, Workload: runner.Workload{
			Clients: 60, Contend: true, Client: func(*runner.Client) {},
		}}
	})
	first, err := odd.Run(t.Context(), runner.Config{})
	if err != nil || first.Verdict != checkers.Holds {
		t.Fatal(err, first)
	}
	if again, err := odd.Run(t.Context(), runner.Config{Parameters: first.Values}); err != nil || again.Hash != first.Hash {
		t.Error(err, again)
	}
}

// A flakyStore answers every second transaction.
type flakyStore struct{ calls int }

func (s *flakyStore) Do(in history.Input) (history.Output, error) {
	if s.calls++; s.calls%2 == 1 {
		return history.Output{}, errors.New("timeout")
	}
	return history.Answer(in.Steps()...), nil
}

func TestTransactionsAppendDistinctElements(t *testing.T) {
	transactions := runner.New("transactions", func(*sim.World) runner.Setup {
		return runner.Setup{Faults: "calm", Workload: runner.Workload{
			Store: func(*sim.Process) runner.Store { return new(flakyStore) }, Keys: 4, Functions: []history.Function{history.Txn}, Retries: 1,
		}}
	})
	result, err := transactions.Run(t.Context(), runner.Config{Seed: 1})
	if err != nil || result.Verdict != checkers.Holds {
		t.Fatal(err, result)
	}
	appended, steps := make(map[string]bool), make(map[history.Function]int)
	for _, op := range result.World.History().Operations() {
		for _, s := range op.Input.(history.Input).Steps() {
			if steps[s.F]++; s.F == history.Append && appended[s.Value] {
				t.Errorf("%s is appended twice", s.Value)
			}
			appended[s.Value] = true
		}
	}
	if steps[history.Append] < 50 || steps[history.Read] < 50 {
		t.Errorf("the transactions have %v steps", steps)
	}
}

func TestValuesHaveTheNumberInTheNameOfTheirClient(t *testing.T) {
	result, err := runner.New("watched", func(w *sim.World) runner.Setup {
		setup := memoryWorld(w)
		w.Go("watcher", func(*sim.Process) {})
		return setup
	}).Run(t.Context(), runner.Config{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	writes := 0
	for _, op := range result.World.History().Operations() {
		in := op.Input.(history.Input)
		if in.F != history.Write {
			continue
		}
		writes++
		number, _, _ := strings.Cut(in.Value, ".")
		name := result.World.Name(result.World.Clients()[op.Client-1])
		if name != "client "+number {
			t.Fatalf("%s writes %q", name, in.Value)
		}
	}
	if writes == 0 {
		t.Error("no client has written anything")
	}
}
