package shrinker_test

import (
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// forgetful is a store that keeps its values in memory.
type forgetful struct {
	env    sim.Env
	values map[string]string
}

func (f *forgetful) Start(env sim.Env) { f.env, f.values = env, make(map[string]string) }

func (f *forgetful) Receive(from sim.NodeID, m sim.Message) {
	in := m.(history.Input)
	if in.F == history.Write {
		f.values[in.Key] = in.Value
		f.env.Send(from, history.Output{})
		return
	}
	value, found := f.values[in.Key]
	f.env.Send(from, history.Output{Value: value, Found: found})
}

// shrinkForgetful returns the first failure of that store with some sizes, and the smallest run that has it.
func shrinkForgetful(t *testing.T, setSizes func(*sim.World, *runner.Setup)) (found runner.Values, smallest *runner.Result) {
	t.Helper()
	s := runner.New("forgetful", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return new(forgetful) })
		setup := runner.Setup{
			Workload: runner.Workload{Store: runner.Server(server, 50*time.Millisecond), Keys: 3},
			Faults:   "crash", Check: runner.Linearizable(w, "kv"),
		}
		setSizes(w, &setup)
		return setup
	})
	report, err := explore.Hunt{Scenario: s, Seeds: 100}.Run(t.Context())
	if err != nil || len(report.Failures) == 0 {
		t.Fatalf("the hunt finds no failure: %v", err)
	}
	config := report.Failures[0].Config()
	first, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	shrunk, err := shrinker.Shrink{Scenario: s}.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return maps.Clone(first.Values), shrunk.Result
}

func TestShrunkRunHasTheSizesThatItsSetupStates(t *testing.T) {
	found, smallest := shrinkForgetful(t, func(w *sim.World, s *runner.Setup) {
		s.Workload.Clients, s.Workload.Operations = 4, 200
		s.Span, s.Bound = 8*time.Second, 20*time.Second
	})
	listed := smallest.Listed()
	if listed == smallest {
		t.Fatal("the failure has no list of steps")
	}
	for what, got := range map[string]runner.Values{
		"the shrunk run": smallest.Values, "its list": listed.Values, "its file": store.NewRepro(smallest).Parameters,
	} {
		if diff := cmp.Diff(found, got); diff != "" {
			t.Errorf("%s (-stated +got):\n%s", what, diff)
		}
	}
	if len(smallest.Plan) > 1 || listed.Operations > 5 {
		t.Errorf("%d faults and %d operations are left, want a crash, a write and the last reads", len(smallest.Plan), listed.Operations)
	}
}

func TestSizesThatAreDefaultsAreLowered(t *testing.T) {
	for name, setSizes := range map[string]func(*sim.World, *runner.Setup){
		"of a setup": func(*sim.World, *runner.Setup) {},
		"of a ready workload": func(w *sim.World, s *runner.Setup) {
			s.Workload.Clients, s.Workload.Operations, s.Span = 2, 40, 5*time.Second
			(*engine.World)(w).Attach(&runner.ReadyMade{Clients: 2, Operations: 40, Span: 5 * time.Second})
		},
	} {
		found, smallest := shrinkForgetful(t, setSizes)
		for _, size := range []string{"clients", "operations"} {
			if smallest.Values.Int(size) >= found.Int(size) {
				t.Errorf("the default %s: %s is still %s", name, size, smallest.Values[size])
			}
		}
	}
}

func TestSizeOfAReadyWorkloadStaysIfTheTestHasChangedIt(t *testing.T) {
	_, smallest := shrinkForgetful(t, func(w *sim.World, s *runner.Setup) {
		s.Workload.Clients, s.Workload.Operations, s.Span = 2, 40, 5*time.Second
		(*engine.World)(w).Attach(&runner.ReadyMade{Clients: 2, Operations: 40, Span: 5 * time.Second})
		s.Workload.Clients = 3
	})
	if smallest.Values["clients"] != "3" {
		t.Errorf("the run has %s clients, want 3", smallest.Values["clients"])
	}
}
