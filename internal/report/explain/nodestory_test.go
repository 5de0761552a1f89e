package explain_test

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/simhttp"
)

// A member is a node with fields, whose handlers are functions.
type member struct {
	*durable
	env    sim.Env
	leader sim.NodeID
	votes  map[sim.NodeID]bool
	beats  int

	start   func(*member)
	receive func(m *member, from sim.NodeID, message sim.Message)
}

type durable struct{ term int }

func (m *member) Start(env sim.Env) {
	m.env = env
	if m.start != nil {
		m.start(m)
	}
}

func (m *member) Receive(from sim.NodeID, message sim.Message) {
	if m.receive != nil {
		m.receive(m, from, message)
	}
}

func (m *member) beat() {
	m.env.Send(2, Ask{})
	m.env.After(10*time.Millisecond, m.beat)
}

func (m *member) campaign() {
	m.term++
	m.leader = m.env.ID()
	m.env.Send(2, Elect{m.leader})
}

func campaigns(m *member) { m.env.After(time.Second, m.campaign) }

type (
	Elect struct{ Who sim.NodeID }
	Next  struct{}
)

// addMember adds a node that is a copy of first at each start. Its term survives.
func addMember(w *sim.World, name string, first member) {
	first.durable = cmp.Or(first.durable, new(durable))
	w.AddNode(name, func() sim.Node {
		m := first
		m.votes = make(map[sim.NodeID]bool)
		return &m
	})
}

func failAt(w *sim.World, at time.Duration) runner.Setup {
	w.At(at, func() { w.Violate("test", "", "failed") })
	return runner.Setup{Span: 2 * at}
}

// report returns the headline and the story of a run.
func report(t *testing.T, plan faults.Plan, build func(w *sim.World) runner.Setup) string {
	t.Helper()
	e := explain.Run(recordedRun(t, plan, build))
	return e.Headline + "\n" + e.Story()
}

func TestReportHasStatesStepsAndChanges(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		log := runner.NewReplicas(w, "the log")
		addMember(w, "a", member{start: campaigns, receive: func(*member, sim.NodeID, sim.Message) { log.Applied("a", 1, "y") }})
		addMember(w, "b", member{receive: func(m *member, from sim.NodeID, _ sim.Message) {
			m.votes[from] = true
			m.env.Log("votes for %d", from)
			log.Applied("b", 1, "x")
			m.env.Send(from, Next{})
		}})
		addMember(w, "c", member{leader: 2})
		return runner.Setup{}
	})
	expectLines(t, got,
		`replicas: in step 3: the log differs at position 1: a has "y", but b had "x" in step 2`,
		`At the start:`,
		`  a, b and c: term 0, votes {}, beats 0`,
		`  a and b: leader none`,
		`  c: leader b`,
		`Node IDs: a = 1, b = 2, c = 3.`,
		`  1         1s    a fires timer campaign: sends Elect{Who:a} to b`,
		`                    term 0 → 1, leader none → a`,
		`  2     1.001s    b receives Elect{Who:a} from a: logs “votes for a”; applies "x" at position 1 of the log; sends Next to a`,
		`                    votes {} → {a}`,
		`  3     1.002s !! a receives Next from b: applies "y" at position 1 of the log`,
		`At the end:`,
		`  a: term 1 (step 1), leader a (step 1), votes {}`,
		`  b: term 0, leader none, votes {a} (step 2)`)
}

func TestNamesAreInTheReportAndNumbersInTheTrace(t *testing.T) {
	r := recordedRun(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "node 1", member{receive: func(m *member, from sim.NodeID, _ sim.Message) {
			m.leader, m.votes[from] = from, true
			m.env.Log("node %v hears %v", m.env.ID(), []sim.NodeID{from, 1})
			m.env.Role("servant of %v", from)
			m.env.Always("nobody calls", false)
		}})
		w.Go("alice", func(p *sim.Process) {
			p.Invoke(Next{})
			_, _ = p.Call(1, Next{}, time.Second)
		})
		return runner.Setup{}
	})
	e := explain.Run(r)
	expectParts(t, e.Headline+"\n"+e.Story(), "always: in step 2: \"nobody calls\" does not hold at node 1\n", "begins Next{};",
		"“node 1 hears [alice, node 1]”; became servant of alice", "leader none → alice, votes {} → {alice (call 1)}")
	expectParts(t, r.World.Trace().String(), "node 1 hears [2:1 1]", "became servant of 2:1")
}

func TestUnfinishedStepHasItsChanges(t *testing.T) {
	crash := faults.Point{Node: 2, Times: 1, Sends: "Next", Then: "crash", Nodes: []sim.NodeID{2}, Lasts: faults.Duration(time.Hour)}
	for want, end := range map[string]func(sim.Env){
		"from a: panics": func(sim.Env) { panic("no") },
		"from a: halts":  func(env sim.Env) { env.Halt(errors.New("no")) },
		"is interrupted by the crash that follows": func(env sim.Env) { env.Send(1, Next{}) },
	} {
		got := report(t, faults.Plan{{Fault: crash}}, func(w *sim.World) runner.Setup {
			addMember(w, "a", member{start: campaigns})
			addMember(w, "b", member{receive: func(m *member, _ sim.NodeID, _ sim.Message) {
				m.beats = 7
				end(m.env)
				m.beats = 8
			}})
			return failAt(w, 2*time.Second)
		})
		expectParts(t, got, want+below+"beats 0 → 7\n")
	}
}

// below begins a further row of a line.
const below = "\n                    "

func TestRestartShowsWhatIsKeptAndLost(t *testing.T) {
	plan := faults.Plan{{At: 1500 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	got := report(t, plan, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: campaigns})
		addMember(w, "b", member{})
		return failAt(w, 2*time.Second)
	})
	expectParts(t, got, "a restarts"+below+"keeps term 1"+below+"leader a → none\n")
}

func TestChangesByOthersAreNotThoseOfAStep(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		shared := new(durable)
		addMember(w, "a", member{durable: shared, start: campaigns})
		addMember(w, "b", member{durable: shared, receive: func(m *member, from sim.NodeID, _ sim.Message) { m.leader = from }})
		w.At(time.Millisecond, func() { w.Node(2).(*member).beats = 5 })
		w.At(1500*time.Millisecond, func() { w.Node(1).(*member).campaign() })
		return failAt(w, 2*time.Second)
	})
	expectParts(t, got, "from a"+below+"changed from outside before this step: beats 0 → 5"+below+"leader none → a\n",
		"1.5s    a is called from outside: sends Elect{Who:a} to b", "  a: term 2, leader a (step 1)")
}

type talkative struct{ member }

func (*talkative) Status() string { return "fine" }

func TestStatusDoesNotHideFields(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		w.AddNode("a", func() sim.Node { return &talkative{member{durable: new(durable), start: campaigns}} })
		addMember(w, "b", member{})
		w.AfterEach(func() {
			a, up := w.Node(1).(*talkative)
			w.Never("a leader", up && a.leader != 0)
		})
		return runner.Setup{}
	})
	expectParts(t, got, `never: in step 1: "a leader" happened`, "term 0 → 1, leader none → a", "status: fine")
}

func TestHeartbeatsAreFoldedButNotTheOddOne(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: (*member).beat})
		addMember(w, "b", member{receive: func(m *member, _ sim.NodeID, _ sim.Message) {
			m.beats++
			if m.beats == 500 {
				m.beats++
			}
		}})
		return failAt(w, 10*time.Second)
	})
	expectParts(t, got, "beats 0 → 1\n", "(and 497 more like it until 4.971s)", "beats 499 → 501\n", "beats 1000 → 1001\n", "995 repetitions")
	if strings.Count(got, "\n") > 25 {
		t.Errorf("too long:\n%s", got)
	}
}

func TestRequestsThatChangeSomethingAreOnlyCutFromLongRuns(t *testing.T) {
	counting := func(requests int) *explain.Explanation {
		return explain.Run(recordedRun(t, nil, func(w *sim.World) runner.Setup {
			addMember(w, "a", member{receive: func(m *member, _ sim.NodeID, _ sim.Message) { m.beats++ }})
			w.Go("client", func(p *sim.Process) {
				for range requests {
					p.Send(1, Next{})
					p.Sleep(2 * time.Millisecond)
				}
			})
			return failAt(w, 10*time.Second)
		}))
	}
	if got := counting(100).String(); strings.Count(got, " → ") != 100 {
		t.Errorf("want all 100 changes:\n%s", got)
	}
	long := counting(1000)
	expectParts(t, long.String(), "beats 0 → 1\n", "(1925 steps cut)", " 75 ", "beats 999 → 1000\n")
	if long.Cut != 1925 {
		t.Errorf("%d of 2000 steps are cut, and 75 printed", long.Cut)
	}
}

func TestLivenessNamesTheCoreIfFaultsLast(t *testing.T) {
	apart := faults.Partition{Groups: [][]sim.NodeID{{1}, {2}, {3}}}
	for _, test := range []struct {
		core   int
		length time.Duration
		want   bool
	}{{0, time.Hour, true}, {0, time.Millisecond, false}, {3, time.Hour, false}} {
		got := report(t, faults.Plan{{For: test.length, Fault: apart}}, func(w *sim.World) runner.Setup {
			for _, name := range []string{"a", "b", "c"} {
				addMember(w, name, member{})
			}
			return runner.Setup{Core: test.core, Done: func() bool { return false }}
		})
		if strings.Contains(got, "set Setup.Core to 3") != test.want {
			t.Errorf("%+v:\n%s", test, got)
		}
	}
}

func TestLivenessSaysWhatNodesKeepDoing(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: (*member).beat})
		addMember(w, "b", member{})
		return runner.Setup{Span: time.Second, Bound: time.Second, Done: func() bool { return false }}
	})
	expectParts(t, got, "Setup.Done returns false.\nAt the start", "a: 200 times since 10ms, most recently: fires timer beat: sends Ask{Round:0} to b\n",
		"b: 200 times since 1ms, most recently: receives Ask{Round:0} from a, and does nothing\n")

	got = report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{})
		w.Go("alice", func(*sim.Process) {})
		w.Go("bob", func(p *sim.Process) {
			for {
				op := p.Invoke(Next{})
				_, _ = p.Call(1, Next{}, 10*time.Millisecond)
				op.Unknown()
			}
		})
		return runner.Setup{Span: time.Second, Bound: time.Second}
	})
	expectParts(t, got, "later bob still had not finished.", "bob: 200 times since 10ms, most recently: times out in Call: gives up on Next{}", "198 repetitions")
}

func TestMessageOfAMailboxIsToldWhenItIsTaken(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: campaigns})
		w.Serve("b", func(p *sim.Process) {
			p.Sleep(1500 * time.Millisecond)
			_, _, _ = p.Receive(time.Second)
			p.Log("has it")
		})
		return failAt(w, 2*time.Second)
	})
	expectParts(t, got, "1.5s    b receives Elect{Who:a} from a (sent 500ms earlier in step 1): logs “has it”\n")
}

func TestFaultsShowInTheStepsThatTheyHit(t *testing.T) {
	for want, fault := range map[string]faults.Fault{
		"sends Elect{Who:a} to b (lost)\n":        faults.Isolate{Node: 2},
		"a fires timer campaign (500ms late)":     faults.Pause{Node: 1},
		"from a (a duplicate, sent in step 1)":    faults.Duplicate{Rate: choice.Always},
		"from a (its clock reads 00:01:01.001)\n": faults.ClockJump{Node: 2, By: faults.Duration(time.Minute)},
	} {
		got := report(t, faults.Plan{{At: 500 * time.Millisecond, For: time.Second, Fault: fault}}, func(w *sim.World) runner.Setup {
			addMember(w, "a", member{start: campaigns})
			addMember(w, "b", member{receive: func(m *member, _ sim.NodeID, _ sim.Message) { m.env.Now() }})
			return failAt(w, 2*time.Second)
		})
		expectParts(t, got, want)
	}
}

func TestCrashLoopThatLosesNothingIsFolded(t *testing.T) {
	var plan faults.Plan
	for i := range time.Duration(30) {
		plan = append(plan, faults.Entry{At: (i + 1) * 10 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}})
	}
	got := report(t, plan, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{})
		return failAt(w, time.Second)
	})
	expectParts(t, got, "  1       10ms    a crashes (and 28 more like it until 290ms)", "  4      301ms    a restarts\n")
}

// A closed node has its state where no reader can see it.
type closed struct {
	server
	status func() string
}

func (c *closed) Status() string { return c.status() }

func TestStatusIsTheStateOfANodeWithoutFields(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: campaigns})
		mood := "calm"
		upset := server{receive: func(sim.Env, sim.NodeID, sim.Message) { mood = "upset" }}
		w.AddNode("b", func() sim.Node { return &closed{upset, func() string { return mood }} })
		return failAt(w, 2*time.Second)
	})
	expectParts(t, got, "from a"+below+"status calm → upset\n")
}

func TestMessagesOfHTTPHaveTheirBodies(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		request := simhttp.Request{Method: "PUT", URL: "/x", Body: `{"n": 1, "password": "hunter2"}`}
		addMember(w, "a", member{start: func(m *member) { m.env.Send(1, request) }})
		return failAt(w, time.Second)
	})
	expectParts(t, got, `a receives Request (PUT /x: {"n": 1, "password": "***"}) from a`)
}

func TestWhatANodeLeavesForItselfIsAPartOfItsStep(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		addMember(w, "a", member{start: campaigns})
		addMember(w, "b", member{receive: func(m *member, from sim.NodeID, _ sim.Message) {
			m.env.Always("it hears only others", from == 1)
			m.env.After(0, m.campaign)
		}})
		return runner.Setup{}
	})
	expectParts(t, got, "always: in step 2:", "  2     1.001s    b receives Elect{Who:a} from a\n"+
		"        1.001s      b fires timer campaign: sends Elect{Who:b} to b"+below+"  term 0 → 1, leader none → b\n"+
		"        1.001s !!   b receives Elect{Who:b} from b\n")
}

func TestListedRunHasTheMessageThatATimerAnswers(t *testing.T) {
	r := replay(t, "delivery.commitFirst")
	delivery, _ := bundled.Find("delivery")
	shrinker.Shrink{Scenario: delivery}.List(t.Context(), r)
	config := r.Listed().Config
	config.Record = true
	listed, err := delivery.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	e := explain.Run(listed)
	checkLines(t, e)
	end := conduct.Of(listed.World).ListEnd()
	first := slices.IndexFunc(e.Lines, func(l explain.Line) bool { return l.Event > end })
	e.Lines = e.Lines[first:]
	afterList := e.String()
	expectParts(t, afterList, "receives Poll", "fires timer onFlush")
}

func TestLongValueIsCutOnce(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		long := strings.Repeat("v", 100_000)
		addMember(w, "a", member{start: func(m *member) {
			m.env.Log("has %q", long)
			m.env.Send(1, long)
		}})
		return failAt(w, time.Second)
	})
	shown := prose.Shorten(got)
	if strings.Count(shown, "(99,901 more bytes") != 1 || strings.Count(shown, "(100,000 bytes in all") != 2 {
		t.Errorf("want its true length in the note, the sending and the delivery:\n%.2000s", got)
	}
}

func TestProgramWakesUpAndItsMessagesHaveTheirTypeOnce(t *testing.T) {
	got := report(t, nil, func(w *sim.World) runner.Setup {
		w.DescribeWith(func(any) string { return `{"type":"Elect"}` })
		addMember(w, "a", member{start: func(m *member) {
			narrate.Attach(m.env, func(*sketch.Sketch) {})
			campaigns(m)
		}})
		addMember(w, "b", member{})
		return failAt(w, 2*time.Second)
	})
	expectParts(t, got, `a wakes up: sends {"type":"Elect"} to b`)
}
