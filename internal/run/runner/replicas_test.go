package runner_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A copying cluster has a primary, which makes a position each 100 ms, and two backups, which fetch them.
type copying struct {
	bug     string
	endless bool // the primary does not stop at position 20
	asked   bool // the servers report nothing themselves
}

type whereAreYou struct{}

func (c copying) world(w *sim.World) runner.Setup {
	log := runner.NewReplicas(w, "the log")
	value := func(name string, position uint64) string {
		if c.bug == "differs" && name == "c" && position >= 7 {
			return "wrong"
		}
		return fmt.Sprint("v", position)
	}
	for _, name := range []string{"a", "b", "c"} {
		w.Serve(name, func(p *sim.Process) {
			position := uint64(0)
			apply := func(to uint64) {
				for position < to && (c.bug != "stops" && c.bug != "loops" || name != "c" || position < 5) {
					if position++; !c.asked {
						log.Applied(name, position, value(name, position))
					}
				}
			}
			forgets := c.bug == "forgets" && name == "c" && w.Now() > 0
			for {
				from, m, err := p.Receive(5 * time.Millisecond)
				if made := uint64(w.Now() / (100 * time.Millisecond)); name == "a" && c.endless {
					apply(made)
				} else if name == "a" {
					apply(min(made, 20))
				}
				switch m := m.(type) {
				case whereAreYou:
					p.Send(from, position)
				case uint64:
					if !forgets {
						apply(m)
					}
					if c.bug == "loops" || c.bug == "syncs" {
						log.Restored(name, position)
					}
				}
				if err != nil && name != "a" {
					p.Send(1, whereAreYou{})
				}
			}
		})
	}
	if c.asked {
		log.Ask = func(p *sim.Process, name string) (uint64, string, error) {
			id, _ := p.Lookup(name)
			answer, err := p.Call(id, whereAreYou{}, time.Second)
			position, _ := answer.(uint64)
			return position, value(name, position), err
		}
	}
	w.Go("client", func(p *sim.Process) { p.Sleep(6 * time.Second) })
	return runner.Setup{
		CatchUp: []*runner.Replicas{log}, Span: 3 * time.Second, Bound: 10 * time.Second,
		Without: []string{"bitrot", "unreadable", "misdirect"}, // they could excuse the primary, which the others need
	}
}

func TestReplicasThatAreCorrectHold(t *testing.T) {
	for _, c := range []copying{{}, {endless: true}, {asked: true}, {asked: true, endless: true}, {bug: "syncs"}} {
		for seed := range uint64(12) {
			profile := []string{"swarm", "rolling", "connection"}[seed%3]
			r, err := runner.New("copying", c.world).Run(t.Context(),
				runner.Config{Seed: seed, Parameters: map[string]string{"faults": profile}})
			if err != nil || r.Verdict != checkers.Holds {
				t.Fatalf("%+v, seed %d: got %+v, error %v", c, seed, r, err)
			}
			for _, s := range r.World.Situations() {
				if s.Held != 1 {
					t.Errorf("%+v, seed %d: not so: %s", c, seed, s.Name)
				}
			}
		}
	}
}

func TestReplicasReport(t *testing.T) {
	restart := faults.Plan{{At: 2500 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{3}}}}
	for _, test := range []struct {
		copying
		plan faults.Plan
		want []string
		by   time.Duration
	}{
		{copying{bug: "differs"}, nil,
			[]string{`replicas: `, `the log differs at position 7: c has "wrong", but a had "v7" at 70`}, time.Second},
		{copying{bug: "differs", asked: true}, nil,
			[]string{`the log differs at position 20: `, `"wrong"`, `"v20"`}, 7 * time.Second},
		{copying{bug: "stops"}, nil,
			[]string{`liveness: `, `c is at position 5 of the log ("v5"), 10s after`, `a reached position 20 ("v20")`},
			16 * time.Second},
		{copying{bug: "stops", asked: true}, nil,
			[]string{`c is at position 5 of the log ("v5")`, `reached position 20 ("v20")`}, 17 * time.Second},
		{copying{bug: "forgets"}, restart,
			[]string{"c has reported no position of the log since it restarted"}, 16 * time.Second},
		{copying{bug: "loops"}, nil,
			[]string{`c is at position 5 of the log ("v5") after it has restored`, "reached position 20"}, 7 * time.Second},
	} {
		for seed := range uint64(4) { // with different cores
			r, err := runner.New("copying", test.world).Run(t.Context(),
				runner.Config{Seed: seed, Plan: append(faults.Plan{}, test.plan...)})
			if err != nil || r.Verdict != checkers.Violated || r.Simulated > test.by {
				t.Fatalf("%+v: got %+v, error %v", test.copying, r, err)
			}
			for _, want := range test.want {
				if got := r.Violations[0].Checker + ": " + r.Violations[0].Message; !strings.Contains(got, want) {
					t.Errorf("%+v: got %s\nwant %s", test.copying, got, want)
				}
			}
		}
	}
}

func TestReplicasThatNeedNotCatchUp(t *testing.T) {
	for name, change := range map[string]func(*runner.Setup){
		"may exit":      func(s *runner.Setup) { s.MayExit = []sim.NodeID{3} },
		"down for good": func(s *runner.Setup) { s.RestDown = true },
	} {
		excused := 0
		for seed := range uint64(12) {
			r, err := runner.New("copying", func(w *sim.World) runner.Setup {
				setup := copying{bug: "stops"}.world(w)
				change(&setup)
				return setup
			}).Run(t.Context(), runner.Config{Seed: seed, Plan: faults.Plan{}})
			if err != nil {
				t.Fatal(err)
			}
			if holds := r.Verdict == checkers.Holds; holds {
				excused++
			} else if name == "may exit" {
				t.Errorf("%s, seed %d: %v", name, seed, r.Violations)
			}
		}
		if excused == 0 {
			t.Errorf("%s: no run holds", name)
		}
	}
}

func TestReplicasSayIfNothingWasCompared(t *testing.T) {
	for _, test := range []struct {
		name        string
		a, b        uint64 // the positions that they report; 0 for none
		value       string
		catchUp     bool
		asked, held uint64
	}{
		{name: "no report", asked: 1},
		{name: "other positions", a: 1, b: 2, value: "v", asked: 1},
		{name: "one position", a: 1, b: 1, value: "v", asked: 1, held: 1},
		{name: "only catching up", a: 1, b: 1, catchUp: true},
	} {
		r, err := runner.New("reports", func(w *sim.World) (setup runner.Setup) {
			log := runner.NewReplicas(w, "the log")
			for i, position := range []uint64{test.a, test.b} {
				name := "ab"[i : i+1]
				w.Serve(name, func(p *sim.Process) {
					if position > 0 {
						log.Applied(name, position, test.value)
					}
					p.Sleep(time.Hour)
				})
			}
			if test.catchUp {
				setup.CatchUp = []*runner.Replicas{log}
			}
			return setup
		}).Run(t.Context(), runner.Config{Plan: faults.Plan{}})
		if err != nil || r.Verdict != checkers.Holds {
			t.Fatalf("%s: got %+v, error %v", test.name, r, err)
		}
		var got engine.Situation
		for _, s := range r.World.Situations() {
			if strings.HasSuffix(s.Name, "of the log are compared") {
				got = s
			}
		}
		if got.Asked != test.asked || got.Held != test.held {
			t.Errorf("%s: got %+v, want it asked %d and held %d times", test.name, got, test.asked, test.held)
		}
	}
}

func TestReplicasShowWhereLongValuesDiffer(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	w.Serve("a", func(*sim.Process) {})
	log, long := runner.NewReplicas(w, "the log"), strings.Repeat("x", 5000)
	log.Applied("a", 1, long+"one"+long)
	log.Applied("a", 1, long+"two"+long)
	if v := w.Violations(); len(v) != 1 || len(v[0].Message) > 600 || !strings.Contains(v[0].Message, "xonex") ||
		!strings.Contains(v[0].Message, "xtwox") {
		t.Errorf("got %v", v)
	}
}

func TestReplicasRefuseUnknownNames(t *testing.T) {
	for want, setup := range map[string]func(w *sim.World) runner.Setup{
		`CatchUp[0] has the replica "b": want one of the servers a`: func(w *sim.World) runner.Setup {
			return runner.Setup{CatchUp: []*runner.Replicas{runner.NewReplicas(w, "the log", "b")}}
		},
		"CatchUp[0] is nil or a literal": func(*sim.World) runner.Setup {
			return runner.Setup{CatchUp: []*runner.Replicas{{}}}
		},
		`no server has the name "b": want one of a`: func(w *sim.World) runner.Setup {
			runner.NewReplicas(w, "the log").Applied("b", 1, "")
			return runner.Setup{}
		},
	} {
		r, err := runner.New("names", func(w *sim.World) runner.Setup {
			w.Serve("a", func(*sim.Process) {})
			return setup(w)
		}).Run(t.Context(), runner.Config{})
		if got := fmt.Sprint(err, r); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
