package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// A deafServer answers nothing, and reports all requests as waiting.
type deafServer struct{ waiting int }

func (*deafServer) Start(sim.Env)                     {}
func (s *deafServer) Receive(sim.NodeID, sim.Message) { s.waiting++ }
func (s *deafServer) Status() string                  { return fmt.Sprint(s.waiting, " requests wait") }

// The client begins an operation every 100 ms, and asks two replicas at once, for a number of times.
func askedInVain(t *testing.T, tries int) *runner.Result {
	t.Helper()
	r, err := runner.New("deaf", func(w *sim.World) runner.Setup {
		w.Network().SetLatency(network.Constant(time.Millisecond))
		a := w.AddNode("replica 1", func() sim.Node { return new(deafServer) })
		b := w.AddNode("replica 2", func() sim.Node { return new(deafServer) })
		w.AddNode("monitor", func() sim.Node { // its heartbeats are no load
			var beat func(env sim.Env)
			beat = func(env sim.Env) {
				env.Send(1, Answer{})
				env.After(time.Second, func() { beat(env) })
			}
			return &server{start: beat}
		})
		w.Go("client 1", func(p *sim.Process) {
			for range 21 {
				op := p.Invoke("page")
				for range tries {
					p.Send(a, Ask{})
					p.Send(b, Ask{})
					p.Sleep(100 * time.Millisecond / time.Duration(tries))
				}
				op.Failed()
			}
		})
		return runner.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Objectives(w.History(), checkers.Objective{PerMille: 500}))
		}}
	}).Run(t.Context(), runner.Config{Record: true, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRetriesAreCounted(t *testing.T) {
	for tries, want := range map[int][]string{
		1: {"Cause: an overload: requests queue up at the replica servers\n", "20 requests were sent", "0 of them retries"},
		4: {
			"Cause: a retry storm: retries multiply the load on the replica servers by 4.0, and keep the queue full\n",
			"From 0s to 2s, clients made 10 requests a second, and 0 a second succeeded.\n",
			"Each second, 80 requests were sent to the replica servers, 60 of them retries, and 0 were answered",
			"The queue there had 82 requests on average, and 162 at most.",
		},
	} {
		got := explain.Lead(askedInVain(t, tries))
		for _, part := range want {
			if !strings.Contains(got, part) {
				t.Errorf("%d tries: missing %q:\n%s", tries, part, got)
			}
		}
	}
}

func TestChartsOfAnOverload(t *testing.T) {
	sections := explain.Sections(askedInVain(t, 4))
	if len(sections) != 1 || !sections[0].Explains {
		t.Fatalf("%+v, want one section that explains the run", sections)
	}
	got := make(map[string]string)
	for _, c := range sections[0].Charts {
		for _, s := range c.Series {
			got[s.Name] = fmt.Sprint(s.Points)
		}
	}
	for name, want := range map[string]string{
		"offered load": "[[0.5 10] [1.5 10]]", "goodput": "[[0.5 0] [1.5 0]]", "all requests": "[[0.5 80] [1.5 80]]",
		"retries": "[[0.5 60] [1.5 60]]", "queue length": "[[0.5 41.9] [1.5 122.9]]",
	} {
		if got[name] != want {
			t.Errorf("%s: %s, want %s", name, got[name], want)
		}
	}
}

// Only a storm is called one.
func TestCausesOfMissedObjectives(t *testing.T) {
	for mistake, want := range map[string]string{
		"service.retryStorm":           "a retry storm: ",
		"service.deadlineNotPassed":    "an overload: ",
		"service.neverHalfOpens":       "of the requests are not passed on to catalog 1 after the faults have ended",
		"service.cacheExpiresTogether": "",
		"raft.staleLeaderRead":         "",
	} {
		got := explain.Cause(replay(t, mistake))
		if !strings.Contains(got, want) || want == "" && (strings.Contains(got, "storm") || strings.Contains(got, "passed")) {
			t.Errorf("%s: %q, want %q", mistake, got, want)
		}
	}
}

func TestFaultEndsWhenTheTimelineSays(t *testing.T) {
	plan := faults.Plan{
		{At: 100 * time.Millisecond, For: 200 * time.Millisecond, Fault: faults.Isolate{Node: 1}},
		{At: 900 * time.Millisecond, For: 200 * time.Millisecond, Fault: faults.Isolate{Node: 2}},
	}
	r, err := runner.New("short", func(w *sim.World) runner.Setup {
		w.AddNode("a", func() sim.Node { return new(server) })
		w.AddNode("b", func() sim.Node { return new(server) })
		w.Go("client 1", func(p *sim.Process) { p.Sleep(2 * time.Second) })
		return runner.Setup{Span: time.Second}
	}).Run(t.Context(), runner.Config{Record: true, Plan: plan})
	if err != nil {
		t.Fatal(err)
	}
	expectLines(t, explain.Named(r, r.Plan)+"\n",
		"at 100ms, for 200ms: isolate a from the other servers",
		"at 900ms, until fault injection stops at 1s: isolate b from the other servers")
	if episodes := explain.Episodes(r); episodes[0].Ended != 300*time.Millisecond || episodes[1].Ended != time.Second {
		t.Errorf("the timeline has %+v", episodes)
	}
}
