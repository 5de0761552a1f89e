//go:build long || slow

package explore_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/strategy"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

type heartbeat struct{}

// A watcher sends heartbeats, and fails when those of another server have been missing twice. Nearly any fault can cause
// that, so a shrinker has the choice among all effects. It also checks that no two of its random IDs are equal.
type watcher struct {
	world  *sim.World
	env    sim.Env
	heard  map[sim.NodeID]time.Duration
	gaps   int
	issued map[uint64]bool
}

func (n *watcher) Start(env sim.Env) {
	n.env, n.heard = env, make(map[sim.NodeID]time.Duration)
	n.beat()
}

func (n *watcher) beat() {
	id := n.env.Rand("id").N(1 << 62)
	if n.issued[id] {
		n.env.Log("an ID is repeated")
	}
	n.issued[id] = true
	n.env.Point("beats")
	if n.env.Buggify("skip") {
		n.env.Log("buggified")
	} else {
		for _, other := range n.world.Servers() {
			if other != n.env.ID() {
				n.env.Send(other, heartbeat{})
			}
		}
	}
	n.env.After(n.env.Rand("period").Between(50*time.Millisecond, 60*time.Millisecond), n.beat)
}

func (n *watcher) Receive(from sim.NodeID, _ sim.Message) {
	last, known := n.heard[from]
	n.heard[from] = n.world.Now()
	if known && n.world.Now()-last > 100*time.Millisecond {
		n.gaps++
	}
	n.env.Always("heartbeats are regular", n.gaps < 2)
}

func (n *watcher) State() uint64 { return uint64(n.gaps) }

func watchers(setup runner.Setup) *runner.Scenario {
	return runner.New("watchers", func(w *sim.World) runner.Setup {
		issued := make(map[uint64]bool)
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return &watcher{world: w, issued: issued} })
		}
		return setup
	})
}

func randomSetup(seed uint64) runner.Setup {
	d := choice.NewStream(choice.Seed(seed), "test", "setup")
	profiles := strings.Fields("mix mix mix swarm chaos rolling crash network recovery connection")
	setup := runner.Setup{
		Faults: profiles[d.N(uint64(len(profiles)))], Span: time.Second, MaxDown: int(d.N(3)), Reliable: []sim.NodeID{1}[:d.N(2)],
		Without: []string{"slow"}, // which would look like a delay
	}
	for _, kind := range strings.Fields("crash kill pause loss partition duplicate delay buggify") {
		if d.N(3) == 0 {
			setup.Without = append(setup.Without, kind)
		}
	}
	if !slices.Contains(setup.Without, "kill") && d.N(2) == 0 {
		setup.With = []string{"kill"}
	}
	if d.N(2) == 0 {
		setup.Kinds, setup.Points, setup.Alternatives = []string{"heartbeat"}, []string{"beats"}, []string{"skip"}
	}
	return setup
}

// effectsOf returns what has happened in a recorded run. It looks at the events, and knows nothing of the kinds of fault.
func effectsOf(r *runner.Result) map[string]sim.TraceEvent {
	events := r.World.Trace().Events
	effects := make(map[string]sim.TraceEvent)
	delivered, paused := make(map[uint64]bool), make(map[sim.NodeID]bool)
	if r.Config.Steps != nil {
		for _, step := range conduct.Of(r.World).Taken() {
			if step.Late {
				effects["pause"] = events[step.Event-1]
			}
		}
	}
	for _, e := range events {
		switch {
		case e.Kind == sim.HaltEvent && e.Name == "kill":
			effects["kill"] = e
		case e.Kind == sim.CrashEvent:
			effects["crash"] = e
		case e.Kind == sim.FaultEvent && e.Name == "pause":
			effects["pause"], paused[e.Node] = e, true
		case e.Kind == sim.NoteEvent:
			effects[map[string]string{"buggified": "buggify", "an ID is repeated": "equal IDs"}[e.Detail]] = e
		case e.Kind == sim.DropEvent && !strings.Contains(e.Detail, "down") && !strings.Contains(e.Detail, "crash"):
			effects["loss"] = e
			if strings.Contains(e.Detail, "cut") {
				effects["partition"] = e
			}
		case e.Kind == sim.DeliverEvent && delivered[e.Cause]:
			effects["duplicate"] = e
		case e.Kind == sim.DeliverEvent:
			delivered[e.Cause] = true
			mayWait := paused[e.Node] || r.Config.Steps != nil && !slices.Contains(r.Shape().Without, "pause")
			if !mayWait && e.At-events[e.Cause-1].At > 30*time.Millisecond {
				effects["delay"] = e
			}
		}
	}
	return effects
}

func TestNoTraceHasAnEffectThatItsSetupExcludes(t *testing.T) {
	var mutex sync.Mutex
	seen := make(map[string]int)
	for _, seed := range slow.Seeds(6, 120) {
		setup := randomSetup(seed)
		s := watchers(setup)
		audit := func(maker string, r *runner.Result) {
			mutex.Lock()
			defer mutex.Unlock()
			seen[maker]++
			for effect, event := range effectsOf(r) {
				seen[effect]++
				unasked := effect == "kill" && setup.With == nil && slices.Contains(setup.Without, "crash")
				if slices.Contains(setup.Without, effect) || unasked || effect == "equal IDs" {
					t.Errorf("setup %d, %s, without %v: %s: %v\n%v", seed, maker, setup.Without, effect, event, r.Plan)
				}
			}
		}
		record := func(maker string, config runner.Config) {
			config.Record = true
			r, err := s.Run(t.Context(), config)
			if err != nil {
				t.Fatal(err)
			}
			audit(maker, r)
		}

		ids := []string{""}
		for _, known := range strategy.All() {
			ids = append(ids, known.ID)
		}
		for _, id := range slices.DeleteFunc(ids, func(id string) bool { return id == "replay" }) {
			h := explore.Hunt{
				Scenario: s, Config: runner.Config{Mixed: true, Record: true}, Strategy: id, From: 1000 * seed, Seeds: 50,
				KeepGoing: true, Observe: func(r *runner.Result) { audit("strategy "+id, r) },
			}
			report, err := h.Run(t.Context())
			if err != nil {
				t.Fatalf("setup %d, strategy %q: %v", seed, id, err)
			}
			if len(report.Failures) == 0 || id != "" && id != "pct" {
				continue
			}

			shrink := h.Shrink()
			shrink.Runs, shrink.Haste = 200, 10
			shrink.Smaller = func(r *runner.Result) { record("shrinker", r.Config) }
			c, err := triage.Triage{Shrink: shrink}.Run(t.Context(), report.FirstFailure())
			if err != nil {
				t.Fatal(err)
			}
			record("shrinker", c.Result.Config)
			listed := c.Result.Listed()
			if listed != c.Result {
				record("stepshrinker", listed.Config)
			}
		}
		if t.Failed() {
			return
		}
	}

	t.Log(seen)
	for _, name := range strings.Fields("crash kill pause loss partition duplicate delay buggify shrinker stepshrinker") {
		if seen[name] == 0 {
			t.Errorf("no run had or came from: %s", name)
		}
	}
}

func TestExhaustiveSearchOfRandomNumbersMakesNoneEqual(t *testing.T) {
	h := explore.Hunt{
		Scenario: watchers(runner.Setup{Span: 100 * time.Millisecond}), Strategy: "exhaustive", Domains: []string{"rand"},
		Config: runner.Config{Record: true, Plan: faults.Plan{}}, Seeds: 3000,
	}
	h.Observe = func(r *runner.Result) {
		if event, ok := effectsOf(r)["equal IDs"]; ok {
			t.Errorf("%v, with %v", event, r.Config.Overrides)
		}
	}
	report, err := h.Run(t.Context())
	if err != nil || report.Runs < 100 {
		t.Errorf("got %+v, %v", report, err)
	}
}
