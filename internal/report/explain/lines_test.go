package explain_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// server is a node whose behavior is defined by functions.
type server struct {
	env     sim.Env
	start   func(sim.Env)
	receive func(env sim.Env, from sim.NodeID, m sim.Message)
}

func (s *server) Start(env sim.Env) {
	s.env = env
	if s.start != nil {
		s.start(env)
	}
}

func (s *server) Receive(from sim.NodeID, m sim.Message) {
	if s.receive != nil {
		s.receive(s.env, from, m)
	}
}

type (
	Ask    struct{ Round int }
	Answer struct {
		Yes   bool
		Round int
	}
)

// explained runs the simulation that build defines, and explains it.
func explained(t *testing.T, plan faults.Plan, build func(w *sim.World) runner.Setup) string {
	t.Helper()
	return explain.Run(recordedRun(t, plan, build)).String()
}

func recordedRun(t *testing.T, plan faults.Plan, build func(w *sim.World) runner.Setup) *runner.Result {
	t.Helper()
	s := &runner.Scenario{ID: "made", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
		w.Network().SetLatency(network.Constant(time.Millisecond))
		return build(w)
	}}
	if plan == nil {
		plan = faults.Plan{}
	}
	r, err := s.Run(t.Context(), runner.Config{Record: true, Plan: plan})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func expectLines(t *testing.T, got string, want ...string) {
	t.Helper()
	if want := strings.Join(want, "\n") + "\n"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// candidate becomes leader when two others have granted its request. It sends an
// earlier request shortly before, whose answer arrives in between.
func candidate(others ...sim.NodeID) func() sim.Node {
	return func() sim.Node {
		votes := 0
		return &server{
			start: func(env sim.Env) {
				env.After(999*time.Millisecond, func() { env.Send(others[0], Ask{2}) })
				env.After(time.Second, func() {
					env.Log("starts an election")
					for _, other := range others {
						env.Send(other, Ask{3})
					}
				})
			},
			receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
				if m.(Answer).Round < 3 || !m.(Answer).Yes {
					return
				}
				if votes++; votes == 2 {
					env.Role("leader of round 3")
				}
			},
		}
	}
}

func voter() sim.Node {
	return &server{receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
		env.Send(from, Answer{env.ID() != 4, m.(Ask).Round})
	}}
}

func TestPanicIsExplainedFromTheTimerThatLedToIt(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		w.AddNode("node 1", candidate(2))
		w.AddNode("node 2", func() sim.Node {
			return &server{receive: func(_ sim.Env, _ sim.NodeID, m sim.Message) {
				if m.(Ask).Round == 3 {
					panic("no such round")
				}
			}}
		})
		return runner.Setup{Span: 2 * time.Second}
	})
	expectParts(t, got,
		`node 1 fires a timer from the function candidate: logs “starts an election”; sends Ask{Round:3} to node 2`,
		`1.001s !! node 2 receives Ask{Round:3} from node 1 (sent in step 2): panics`,
		`node 2 panicked: no such round`)
}

func TestCrashesHaltsAndPauses(t *testing.T) {
	plan := faults.Plan{
		{For: 300 * time.Millisecond, Fault: faults.Point{Node: 3, Times: 5, Sends: "Ask", Then: "crash", Nodes: []sim.NodeID{1, 2}, Lasts: faults.Duration(time.Second)}},
		{At: 100 * time.Millisecond, For: 100 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2, 1}}},
		{At: 500 * time.Millisecond, For: time.Second, Fault: faults.Pause{Node: 1}},
		{At: 600 * time.Millisecond, For: time.Second, Fault: faults.Point{Node: 3, Times: 1, Sends: "Ask", Then: "crash", Nodes: []sim.NodeID{3}, Lasts: faults.Duration(50 * time.Millisecond)}},
		{At: 700 * time.Millisecond, For: 100 * time.Millisecond, Fault: faults.Loss{Rate: 1}},
		{At: 3 * time.Second, Fault: faults.Isolate{Node: 1}},
	}
	got := explained(t, plan, func(w *sim.World) runner.Setup {
		boots := 0
		for _, name := range []string{"node 1", "node 2"} {
			w.AddNode(name, func() sim.Node { return &server{} })
		}
		w.AddNode("node 3", func() sim.Node {
			return &server{start: func(env sim.Env) {
				boots++
				env.Log("starts for the %d. time", boots)
				switch boots {
				case 1:
					env.After(time.Second, func() { env.Send(1, Ask{1}) })
				case 2:
					env.After(100*time.Millisecond, func() { env.Halt(errors.New("the disk is gone")) })
				}
			}}
		})
		w.At(2*time.Second, func() { w.Violate("test", "deadline", "it took too long") })
		return runner.Setup{Span: 5 * time.Second}
	})
	expectParts(t, got,
		`  2      100ms    node 1 crashes`,
		`500ms    node 1 is paused, until 1.5s`,
		`to node 1 (arrives in step 10); is interrupted by the crash that follows`,
		`  6         1s    node 3 crashes (when node 3 sends its 1st Ask)`,
		`  7      1.05s    node 3 restarts: logs “starts for the 2. time”`,
		`(set in step 7): halts`,
		`  9      1.15s    node 3 halts: the disk is gone`,
		` 10       1.5s    node 1 receives Ask{Round:1} from node 3 (sent 500ms earlier in step 5)`,
		`2s !! test: deadline: it took too long`)
}

// A client reads from a server that has lost its write.
func TestOperationsOfCounterexample(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		id := w.AddNode("server", func() sim.Node {
			return &server{
				start:   func(env sim.Env) { env.Role("primary of view 1") },
				receive: func(env sim.Env, from sim.NodeID, m sim.Message) { env.Send(from, history.Output{}) },
			}
		})
		silent := w.AddNode("silent", func() sim.Node { return &server{} })
		w.Go("client 1", func(p *sim.Process) {
			for _, in := range []history.Input{{F: history.Write, Value: "1"}, {}} {
				op := p.Invoke(in)
				_, _ = p.Call(silent, in, 10*time.Millisecond)
				_, _ = p.Call(silent, in, 10*time.Millisecond)
				answer, _ := p.Call(id, in, 10*time.Millisecond)
				op.OK(answer)
			}
		})
		register, _ := models.Find("register")
		return runner.Setup{Span: time.Second,
			Check: func() (checkers.Verdict, []checkers.Violation) {
				result := checkers.Linearizable(t.Context(), w.History(), register, 0)
				return result.Verdict, result.Violations()
			}}
	})
	expectParts(t, got,
		`client 1: write "1"  (called in step 1, returned in step 7)`,
		`client 1: read -> nothing  (called in step 7, returned in step 13)`,
		`  1         0s    client 1 starts: begins write "1"; sends Input (write "1") to silent`,
		`  5       20ms    client 1 times out in Call (set in step 3): sends Input (write "1") to server`,
		` 13       44ms !! client 1 receives Output from server: completes read -> nothing`,
		`server: became primary of view 1 (0s)`)
}

// A check of one's own can have a counterexample too.
func TestCounterexampleWithoutReasonIsExplainedByItsMessage(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		id := w.AddNode("server", func() sim.Node {
			return &server{receive: func(env sim.Env, from sim.NodeID, _ sim.Message) { env.Send(from, 7) }}
		})
		for i := range 2 {
			w.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
				p.Sleep(time.Duration(i) * time.Second)
				op := p.Invoke("next")
				answer, _ := p.Call(id, "next", time.Second)
				op.OK(answer)
			})
		}
		return runner.Setup{Span: 5 * time.Second, Check: func() (checkers.Verdict, []checkers.Violation) {
			both := w.History().Operations()
			return checkers.Violated, []checkers.Violation{{
				Checker: "tickets", Message: "both got 7", Counterexample: &checkers.Counterexample{Operations: both, Unexplained: both[1]},
			}}
		}}
	})
	expectParts(t, got,
		`2ms    client 1 receives 7 from server: completes "next" -> 7`,
		`1.002s !! client 2 receives 7 from server: completes "next" -> 7`,
		`1.002s !! tickets: both got 7`)
}

func TestOperationWithoutAnswer(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		answers := []history.Output{{}, {Value: "1", Found: true}, {Value: "2", Found: true}}
		id := w.AddNode("node 1", func() sim.Node {
			return &server{receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
				env.Send(from, answers[0])
				answers = answers[1:]
			}}
		})
		w.Go("client 1", func(p *sim.Process) {
			lost := p.Invoke(history.Input{F: history.Write, Value: "1"})
			p.Sleep(time.Millisecond)
			lost.Unknown()
			for _, in := range []history.Input{{F: history.Write, Value: "2"}, {}, {}} {
				op := p.Invoke(in)
				answer, _ := p.Call(id, in, 10*time.Millisecond)
				op.OK(answer)
			}
		})
		register, _ := models.Find("register")
		return runner.Setup{Span: time.Second,
			Check: func() (checkers.Verdict, []checkers.Violation) {
				result := checkers.Linearizable(t.Context(), w.History(), register, 0)
				return result.Verdict, result.Violations()
			}}
	})
	expectParts(t, got,
		`gives up on write "1", which may still take effect; begins write "2"`,
		`7ms !! client 1 receives Output{Value:"2" Found:true} from node 1: completes read -> "2"`)
}

func TestRunWithoutTraceIsExplainedByItsViolation(t *testing.T) {
	s := &runner.Scenario{ID: "made", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
		w.At(time.Second, func() { w.Violate("test", "", "it took too long") })
		return runner.Setup{}
	}}
	r, err := s.Run(t.Context(), runner.Config{})
	if err != nil {
		t.Fatal(err)
	}
	expectLines(t, explain.Run(r).String(), "            1s !! test: at 1s: it took too long")
}

// A broken lock server grants the lock to clients 1 and 3, and refuses client 2. The
// explanation shows how both got it.
func TestFailedAssertionOfClientNamesOtherClients(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		id := w.AddNode("node 1", func() sim.Node {
			granted := []bool{true, false, true}
			return &server{receive: func(env sim.Env, from sim.NodeID, _ sim.Message) {
				env.Send(from, Answer{Yes: granted[0]})
				granted = granted[1:]
			}}
		})
		holders := 0
		for i := range 3 {
			w.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
				p.Sleep(time.Duration(i+1) * time.Second)
				if answer, err := p.Call(id, Ask{}, time.Second); err == nil && answer.(Answer).Yes {
					holders++
					p.Never("two clients hold the lock", holders > 1)
				}
			})
		}
		return runner.Setup{Span: 5 * time.Second}
	})
	for _, want := range []string{
		"     1.002s    client 1 receives Answer{Yes:true Round:0} from node 1\n",
		"     2.002s    client 2 receives Answer{Yes:false Round:0} from node 1\n",
		"     3.002s !! client 3 receives Answer{Yes:true Round:0} from node 1\n",
		`     3.002s !! never: "two clients hold the lock"`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no line %q in:\n%s", want, got)
		}
	}
}

// Clients record their requests as operations. Client 1 asked first for the lock, and got it
// last: client 2 has it, although its later messages say something else.
func TestFailedAssertionOfClientNamesOperationsOfOtherClients(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		id := w.AddNode("node 1", func() sim.Node {
			return &server{receive: func(env sim.Env, from sim.NodeID, m sim.Message) {
				if m == "status" {
					env.Send(from, "free")
				} else if from.Node() == 2 {
					env.After(time.Second, func() { env.Send(from, "granted") })
				} else {
					env.Send(from, "granted")
				}
			}}
		})
		holders := 0
		for i := range 2 {
			w.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
				p.Sleep(time.Duration(i) * 100 * time.Millisecond)
				op := p.Invoke("lock")
				answer, _ := p.Call(id, "lock", 2*time.Second)
				op.OK(answer)
				holders++
				p.Never("two clients hold the lock", holders > 1)
				_, _ = p.Call(id, "status", time.Second)
			})
		}
		return runner.Setup{Span: 5 * time.Second}
	})
	expectParts(t, got,
		`102ms    client 2 receives "granted" from node 1: completes "lock" -> "granted"`)
}

func TestUnplannedFaults(t *testing.T) {
	run := func(build func(w *sim.World)) []string {
		s := &runner.Scenario{ID: "made", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
			for _, name := range []string{"node 1", "node 2"} {
				w.AddNode(name, func() sim.Node {
					return &server{start: func(env sim.Env) { env.After(time.Second, func() { env.Send(3-env.ID(), Ask{}) }) }}
				})
			}
			build(w)
			w.At(4*time.Second, func() { w.Violate("test", "", "failed") })
			return runner.Setup{Span: 5 * time.Second}
		}}
		plan := faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{2}}}}
		r, err := s.Run(t.Context(), runner.Config{Record: true, Plan: plan})
		if err != nil {
			t.Fatal(err)
		}
		return explain.UnplannedFaults(r)
	}
	if got := run(func(*sim.World) {}); len(got) > 0 {
		t.Errorf("only planned faults: %q", got)
	}
	got := run(func(w *sim.World) {
		faults.Inject(w, []sim.NodeID{1, 2}, faults.Plan{
			{At: 500 * time.Millisecond, For: time.Second, Fault: faults.Isolate{Node: 1}},
			{At: 3 * time.Second, For: 500 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
		})
	})
	if len(got) != 2 || !strings.HasPrefix(got[0], "at 500ms, for 1s: ") || got[1] != "at 3s, for 500ms: node 1 is down" {
		t.Errorf("faults injected by the scenario: %q", got)
	}
}

func TestLongProofKeepsTheOperationThatItsReasonNames(t *testing.T) {
	const appends = 20
	got := report(t, nil, func(w *sim.World) runner.Setup {
		w.Go("client 1", func(p *sim.Process) {
			withoutFirst := ""
			for i := range appends {
				value := string(rune('a' + i))
				p.Invoke(history.Input{F: history.Append, Value: value}).OK(history.Output{})
				p.Sleep(time.Millisecond)
				if i > 0 {
					withoutFirst += value
				}
			}
			p.Invoke(history.Input{}).OK(history.Output{Value: withoutFirst, Found: true})
		})
		kv, _ := models.Find("kv")
		return runner.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
			result := checkers.Linearizable(t.Context(), w.History(), kv, 0)
			return result.Verdict, result.Violations()
		}}
	})
	expectParts(t, got, "earlier operations)", `client 1: append "a"  (called in step 1,`, `client 1: append "t"  (called in step 20,`)
}
