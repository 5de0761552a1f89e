package runner_test

import (
	"fmt"
	"reflect"
	"seedbed.example/checkers"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"slices"
	"strings"
	"testing"
	"time"
)

// A gossip sends a numbered beat to its peer every 10 ms, and a vote after each tenth.
type gossip struct {
	env     sim.Env
	peer    sim.NodeID
	sent    int
	wrap    func(kind string, number int) sim.Message
	receive func(m sim.Message)
}

func (g *gossip) Start(env sim.Env) {
	g.env = env
	g.beat()
}

func (g *gossip) beat() {
	g.sent++
	kind := "Beat"
	if g.sent%10 == 0 {
		kind = "Vote"
	}
	g.env.Send(g.peer, g.wrap(kind, g.sent))
	g.env.After(10*time.Millisecond, g.beat)
}

func (g *gossip) Receive(_ sim.NodeID, m sim.Message) { g.receive(m) }

type Packet struct {
	Type   string
	Number int
}

func inPacket(kind string, number int) sim.Message { return Packet{kind, number} }

// runGossip runs two servers, and returns what the first has received.
func runGossip(t *testing.T, config runner.Config, setup runner.Setup, wrap func(string, int) sim.Message) (*runner.Result, []sim.Message) {
	t.Helper()
	var received []sim.Message
	setup.Span = time.Second
	r, err := runner.New("gossip", func(w *sim.World) runner.Setup {
		received = nil
		w.AddNode("a", func() sim.Node {
			return &gossip{peer: 2, wrap: wrap, receive: func(m sim.Message) { received = append(received, m) }}
		})
		w.AddNode("b", func() sim.Node { return &gossip{peer: 1, wrap: wrap, receive: func(sim.Message) {}} })
		return setup
	}).Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r, received
}

func TestFaultsSelectAnEnvelopeOrTheKindInIt(t *testing.T) {
	for name, want := range map[string]string{"Packet": "", "Vote": "Beat", "Packet(Beat)": "Vote", "Other": "Beat Vote"} {
		plan := faults.Plan{{Fault: faults.Loss{Rate: choice.Always, Kinds: []string{name}}}}
		r, received := runGossip(t, runner.Config{Plan: plan}, runner.Setup{}, inPacket)
		var kinds []string
		for _, m := range received {
			if m.(Packet).Number > 1 { // the first is sent before the fault begins
				kinds = append(kinds, m.(Packet).Type)
			}
		}
		slices.Sort(kinds)
		if got := strings.Join(slices.Compact(kinds), " "); got != want {
			t.Errorf("with the loss of %s, %q arrive: want %q", name, got, want)
		}
		if missed := len(r.NotInjected()) > 0; missed != (name == "Other") {
			t.Errorf("the loss of %s matches nothing: %v", name, missed)
		}
		if sent := r.World.Network().Sent(); len(sent) != 1 || sent["Packet"] < 200 {
			t.Errorf("sent %v: want all under their type", sent)
		}
	}
}

func TestCrashAtASendOrPlaceSelectsTheKindInAnEnvelope(t *testing.T) {
	for _, fault := range []faults.Fault{
		faults.Point{Node: 2, Sends: "Vote", Times: 1, Then: "crash", Nodes: []sim.NodeID{2}, Lasts: faults.Duration(time.Hour)},
		faults.Place{Node: 2, Operation: "message", In: "Packet(Vote)", Times: 1, After: true, Then: "crash", Lasts: faults.Duration(time.Hour)},
	} {
		_, received := runGossip(t, runner.Config{Plan: faults.Plan{{Fault: fault}}}, runner.Setup{}, inPacket)
		if len(received) < 10 || received[9] != (Packet{"Vote", 10}) || slices.Contains(received, sim.Message(Packet{"Beat", 11})) {
			t.Errorf("%v: got %v, want a crash after the first vote", fault, received)
		}
	}
}

// Keys are stored in files, so they must not depend on whether an envelope can be opened.
func TestKindsInAnEnvelopeChangeNoKeyAndNoHash(t *testing.T) {
	type Packet struct {
		Sort   string // which names no kind
		Number int
	}
	sealed := func(kind string, number int) sim.Message { return Packet{kind, number} }
	differs := false
	for seed := range uint64(60) {
		config := runner.Config{Seed: seed, Decisions: new(choicelog.Recorder)}
		timed := runner.Setup{Without: []string{"react"}}
		want, _ := runGossip(t, config, timed, sealed)
		wantKeys := config.Decisions.Decisions()
		config.Decisions = new(choicelog.Recorder)
		got, _ := runGossip(t, config, timed, inPacket)
		if got.Hash != want.Hash || !reflect.DeepEqual(config.Decisions.Decisions(), wantKeys) {
			t.Fatalf("seed %d has another run with %v", seed, got.Plan)
		}
		want, _ = runGossip(t, runner.Config{Seed: seed, Mixed: true}, runner.Setup{}, sealed)
		today, _ := runGossip(t, runner.Config{Seed: seed, Mixed: true}, runner.Setup{}, inPacket)
		differs = differs || today.Hash != want.Hash
	}
	if !differs {
		t.Error("faults that react don't look into the envelope")
	}
}

func TestReactionsAndSweepsTellTheKindsInAnEnvelopeApart(t *testing.T) {
	react := faults.React{
		Then: "loss", On: "scarce", Share: choice.Always, Rate: choice.Always, Lately: faults.Duration(time.Second),
		Lasts: faults.Duration(time.Second), Nodes: []sim.NodeID{1, 2},
	}
	r, received := runGossip(t, runner.Config{Seed: 1, Plan: faults.Plan{{At: 300 * time.Millisecond, Fault: react}}}, runner.Setup{}, inPacket)
	if slices.Contains(received, sim.Message(Packet{"Vote", 90})) || !slices.Contains(received, sim.Message(Packet{"Beat", 91})) {
		t.Errorf("want only the scarce votes lost, with %v: %v", r.PlainPlan(), received)
	}
	r, _ = runGossip(t, runner.Config{Plan: faults.Plan{}, Sweep: 1}, runner.Setup{}, inPacket)
	if !strings.Contains(fmt.Sprint(r.Places), "Packet(Vote)") {
		t.Error("a sweep has no place for votes")
	}
}

func TestOrderedLinksKeepTheOrderUnderAllFaults(t *testing.T) {
	byNumber := func(a, b sim.Message) int { return a.(Packet).Number - b.(Packet).Number }
	setup := runner.Setup{Reliable: []sim.NodeID{2}} // whose numbers would begin again
	overtaken := 0
	for seed := range uint64(300) {
		config := runner.Config{Seed: seed, Mixed: true}
		setup.Ordered = true
		r, received := runGossip(t, config, setup, inPacket)
		if !slices.IsSortedFunc(received, byNumber) {
			t.Fatalf("seed %d with %v: got %v", seed, r.Plan, received)
		}
		setup.Ordered = false
		_, received = runGossip(t, config, setup, inPacket)
		if !slices.IsSortedFunc(received, byNumber) {
			overtaken++
		}
	}
	if overtaken == 0 {
		t.Error("no message is overtaken without Setup.Ordered either")
	}
}

func TestMissingSaysWhatIsNotDone(t *testing.T) {
	lacks := func() string { return "b lacks entry 17" }
	for name, c := range map[string]struct {
		setup runner.Setup
		want  checkers.Verdict
	}{
		"alone":           {runner.Setup{Missing: lacks}, checkers.Violated},
		"nothing":         {runner.Setup{Missing: func() string { return "" }}, checkers.Holds},
		"beside Done":     {runner.Setup{Missing: lacks, Done: func() bool { return false }}, checkers.Violated},
		"Done has a veto": {runner.Setup{Missing: lacks, Done: func() bool { return true }}, checkers.Holds},
	} {
		r, _ := runGossip(t, runner.Config{Plan: faults.Plan{}, Record: true}, c.setup, inPacket)
		if r.Verdict != c.want {
			t.Errorf("%s: got %v, want %v", name, r.Verdict, c.want)
		}
		if r.Verdict != checkers.Violated {
			continue
		}
		for _, text := range []string{r.Violations[0].Message, record.Of(r.World).Sketches.Finding.Text} {
			if !strings.Contains(text, "had not finished: b lacks entry 17") {
				t.Errorf("%s: got %s", name, text)
			}
		}
	}
}
