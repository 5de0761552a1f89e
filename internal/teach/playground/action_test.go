package playground

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// past returns the events before a time. Their IDs are left out, since a crash can cut a handler short. So are the
// messages that arrive during such a handler's fsync: they would have waited, and are recorded as lost at once.
func past(run *trial, at time.Duration) (lines []string) {
	for _, e := range run.World.Trace().Events {
		waited := e.Kind == sim.DropEvent && e.Detail == "receiver is down" && e.At > at-ms
		if e.At < at && !waited {
			lines = append(lines, e.String())
		}
	}
	return lines
}

// anyAction returns an action that the page could offer at a time of a run.
func anyAction(random *rand.Rand, run *trial, at time.Duration) Action {
	s, events := run.stage(), run.World.Trace().Events
	server := func() sim.NodeID { return sim.NodeID(1 + random.IntN(run.Servers)) }
	for {
		switch a := on(at, verbs[random.IntN(len(verbs))], server()); a.Do {
		case "crash", "pause", "isolate":
			return a
		case "cut":
			if a.Peer = server(); a.Peer != a.Node {
				return a
			}
		case "request":
			if m := s.Menu; len(m.Operations) > 0 {
				a = send(at, 1+random.IntN(len(m.Clients)), m.Operations[random.IntN(len(m.Operations))].Name,
					string(rune('C'+len(run.Actions))), 0)
				if len(m.Servers) > 0 {
					a.Node = m.Servers[random.IntN(len(m.Servers))]
				}
				return a
			}
		case "drop", "deliver", "delay":
			for _, e := range events {
				if e.Kind == sim.DeliverEvent && events[e.Cause-1].At < at && at < e.At && random.IntN(2) == 0 {
					a.Node, a.Peer, a.Message, a.Sent = e.Peer, e.Node, e.Name, faults.Duration(events[e.Cause-1].At)
					return a
				}
			}
		default:
			for _, h := range s.Holds {
				if h.Do == ends[a.Do] && h.From < at && at < h.Until {
					a.Node, a.Peer = h.Node, h.Peer
					return a
				}
			}
		}
	}
}

// letters has a server to which another one sends a, b and c at 10 ms. They arrive at 20 ms, in this order.
func letters(received *string) []*runner.Scenario {
	return []*runner.Scenario{runner.New("letters", func(w *sim.World) runner.Setup {
		*received = ""
		w.Network().SetLatency(network.Constant(10 * ms))
		w.Serve("sender", func(p *sim.Process) {
			p.Sleep(10 * ms)
			for _, letter := range []string{"a", "b", "c"} {
				p.Send(2, letter)
			}
		})
		w.Serve("receiver", func(p *sim.Process) {
			for {
				_, m, _ := p.Receive(sim.MaxTime)
				*received += fmt.Sprint(m, w.Now().Milliseconds(), " ")
			}
		})
		return runner.Setup{}
	})}
}

func TestActionsOnMessages(t *testing.T) {
	nth := func(at time.Duration, do string, skip int) Action {
		a := onMessage(at, do, "string", 1, 2)
		a.Sent, a.Skip = faults.Duration(10*ms), skip
		return a
	}
	paused := func(a Action) []Action { return []Action{on(5*ms, "pause", 2), a, on(50*ms, "resume", 2)} }
	cut := Action{At: 11e6, Do: "cut", Node: 2, Peer: 1}
	for _, c := range []struct {
		actions      []Action
		ordered      bool
		want, missed string
	}{
		{want: "a20 b20 c20"},
		{actions: []Action{nth(15*ms, "drop", 1)}, want: "a20 c20"},
		{actions: []Action{nth(15*ms, "deliver", 2)}, want: "c15 a20 b20"},
		{actions: []Action{nth(15*ms, "delay", 0)}, want: "b20 c20 a220"},
		{actions: paused(nth(30*ms, "drop", 1)), want: "a50 c50"},
		{actions: paused(nth(30*ms, "deliver", 2)), want: "c50 a50 b50"},
		{actions: paused(nth(30*ms, "delay", 0)), want: "b50 c50 a230"},
		{actions: []Action{cut, nth(15*ms, "deliver", 1), {At: 16e6, Do: "heal", Node: 1, Peer: 2}}, want: "a20 c20"},
		{actions: []Action{nth(25*ms, "drop", 0)}, want: "a20 b20 c20", missed: "no such message"},
		{actions: []Action{on(5*ms, "restart", 2)}, want: "a20 b20 c20", missed: "no such fault"},
		{actions: []Action{nth(15*ms, "deliver", 0)}, ordered: true, want: "a15 b20 c20"},
		{actions: []Action{nth(15*ms, "deliver", 1)}, ordered: true, want: "a20 b20 c20", missed: "in order"},
		{actions: []Action{nth(15*ms, "delay", 0)}, ordered: true, want: "a20 b20 c20", missed: "in order"},
	} {
		var received, missed string
		e := &Experiment{Scenario: "letters", Actions: c.actions}
		if c.ordered {
			e.Plan = faults.Plan{{Fault: faults.Ordered{}}}
		}
		run, err := try(t.Context(), letters(&received), e)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range run.stage().Deeds {
			missed += d.Missed
		}
		if received != c.want+" " || !strings.Contains(missed, c.missed) || (missed == "") != (c.missed == "") {
			t.Errorf("%+v: got %q and %q, want %q and %q", c.actions, received, missed, c.want, c.missed)
		}
	}
}

func TestImpossibleActionsAreRefused(t *testing.T) {
	for actions, want := range map[string]string{
		`{"do": "explode"}`:                                                   `action 1: do: "explode": want one`,
		`{"at": "-1s", "do": "crash", "node": 1}`:                             "want 0s or more",
		`{"at": "2s", "do": "crash", "node": 1}`:                              "want less than 2s",
		`{"do": "crash", "node": 9}`:                                          "9",
		`{"do": "cut", "node": 1, "peer": 1}`:                                 "want the other end",
		`{"do": "request", "client": 3, "operation": "read x"}`:               "clients is 2: want at least 3",
		`{"do": "request", "client": 1, "operation": "read y"}`:               `want one of "read x", "write x"`,
		`{"do": "request", "client": 1, "operation": "read x", "node": 4}`:    "want one of the servers [1 2 3]",
		`{"do": "request", "client": 1, "operation": "write x", "value": ""}`: "want 1 to 8 letters",
	} {
		e, _ := opening(t.Context(), bundled.All(), "raft", "")
		if err := json.Unmarshal([]byte("["+actions+"]"), &e.Actions); err != nil {
			t.Fatal(err)
		}
		if _, err := try(t.Context(), bundled.All(), e); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", actions, err, want)
		}
	}
}

func TestShrinkingKeepsTheActionsThatMatter(t *testing.T) {
	e, _ := opening(t.Context(), bundled.All(), "outbox", "")
	drop := outboxStart().variants[0].solution[0]
	e.Actions = []Action{on(52*ms, "pause", 3), drop, on(100*ms, "resume", 3)}
	var a answer
	var sizes []int
	err := a.shrink(t.Context(), bundled.All(), e, func(smaller *answer) { sizes = append(sizes, len(smaller.Run.Actions)) })
	if err != nil || !slices.Equal(a.Run.Actions, []Action{drop}) {
		t.Errorf("got %+v and %v, want only the drop", a.Run, err)
	}
	if !slices.Equal(sizes, []int{2, 1}) {
		t.Errorf("the unfinished answers have %v actions, want 2 and 1", sizes)
	}
}

func TestAddressesOfTheReleaseGiveTheRecordedRuns(t *testing.T) {
	text, err := os.ReadFile("testdata/ebdbc4f.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		want, address, _ := strings.Cut(line, " {")
		var e Experiment
		if err := json.Unmarshal([]byte("{"+address), &e); err != nil {
			t.Fatal(err)
		}
		run, err := try(t.Context(), bundled.All(), &e)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprintf("%v %v", run.Hash, run.Verdict); got != want {
			t.Errorf("%s, seed %d: got %s, want %s", e.Scenario, e.Seed, got, want)
		}
	}
}
