package whatif

import (
	"bufio"
	"encoding/json"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

type ping struct{}

// A counter must get each of two pings once, and forgets them in a crash.
type counter struct {
	env   sim.Env
	pings int
}

func (c *counter) Start(env sim.Env) {
	c.env = env
	if env.ID() == 1 {
		env.After(time.Second, func() { env.Send(2, ping{}) })
		env.After(2*time.Second, func() { env.Send(2, ping{}) })
	}
}

func (c *counter) Receive(sim.NodeID, sim.Message) {
	c.pings++
	c.env.Always("none is repeated", c.pings == 1 || c.env.Elapsed() >= 2*time.Second)
	c.env.Always("none is forgotten", c.pings > 1 || c.env.Elapsed() < 2*time.Second)
}

// A tester has a session for the failure of a counter that crashes between its pings.
type tester struct {
	*testing.T
	*Session
	dir string
}

func newTester(t *testing.T, without ...string) tester {
	s := runner.New("pings", func(w *sim.World) runner.Setup {
		w.AddNode("sender", func() sim.Node { return new(counter) })
		w.AddNode("counter", func() sim.Node { return new(counter) })
		return runner.Setup{Without: without}
	})
	crash := faults.Entry{At: 1500 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2}}}
	failed, err := s.Run(t.Context(), runner.Config{Mixed: true, Plan: faults.Plan{crash}})
	if err != nil {
		t.Fatal(err)
	}
	shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
	recorded, err := triage.Record(t.Context(), s, failed)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	session, err := New(s, recorded, triage.In(dir))
	if err != nil {
		t.Fatal(err)
	}
	return tester{t, session, dir}
}

// ask returns the answer, and the property that its run violates or "".
func (t tester) ask(r request) (a answer, violated string) {
	t.Helper()
	text, _ := json.Marshal(r)
	if err := json.Unmarshal(t.Answer(t.Context(), text), &a); err != nil || a.Error != "" {
		t.Fatalf("%s: %v %s", text, err, a.Error)
	}
	for _, v := range t.runs[len(t.runs)-1].Violations {
		violated = v.Kind
	}
	return a, violated
}

// withoutCrash returns the edit that removes it, and the sending of the first ping in the run that this gives.
func (t tester) withoutCrash() (remove edit, first uint64) {
	t.Helper()
	saved, violated := t.ask(request{})
	if violated != "none is forgotten" || len(saved.Faults) != 1 {
		t.Fatalf("the saved run violates %q with %+v", violated, saved.Faults)
	}
	remove = edit{Do: "remove", Fault: saved.Faults[0].Text, Event: saved.Faults[0].Event}
	changed, violated := t.ask(request{Edits: []edit{remove}})
	if violated != "" || len(changed.Faults) > 0 {
		t.Fatalf("without its crash, the run violates %q with %+v", violated, changed.Faults)
	}
	return remove, changed.Messages[0]
}

func TestEditsChangeTheVerdict(t *testing.T) {
	session := newTester(t)
	remove, first := session.withoutCrash()
	arrival := first + 1
	for _, c := range []struct {
		edit
		text, violates string
	}{
		{edit{Do: "drop", Event: first}, "drop ping from sender to counter", "none is forgotten"},
		{edit{Do: "deliver", Event: first, After: arrival}, "deliver ping from sender to counter again", "none is repeated"},
		{edit{Do: "reboot", Node: 2, After: arrival}, "crash and restart counter", "none is forgotten"},
		{edit{Do: "reboot", Node: 2}, "crash and restart counter", ""},
	} {
		a, violated := session.ask(request{Edits: []edit{remove, c.edit}})
		if violated != c.violates || !strings.HasPrefix(a.Deeds[1].Text, c.text+" at ") || a.Deeds[1].Missed != "" {
			t.Errorf("%+v violates %q, with %+v", c, violated, a.Deeds)
		}
	}
}

func TestEditThatTheSetupForbidsHasNoEffect(t *testing.T) {
	for _, c := range []struct{ without, do, says string }{
		{"duplicate", "deliver", "the test's Setup allows no duplicates"},
		{"loss", "drop", "the test's Setup allows no loss of messages"},
	} {
		session := newTester(t, c.without)
		remove, first := session.withoutCrash()
		a, violated := session.ask(request{Edits: []edit{remove, {Do: c.do, Event: first, After: first + 1}}})
		if violated != "" || session.runs[2].Hash != session.runs[1].Hash || a.Deeds[1].Missed != c.says {
			t.Errorf("without %s it violates %q, with %+v", c.without, violated, a.Deeds)
		}
	}
}

func TestChangedRunsAreSaved(t *testing.T) {
	session := newTester(t)
	remove, first := session.withoutCrash()
	for verdict, edits := range map[checkers.Verdict][]edit{checkers.Holds: {remove}, checkers.Violated: {remove, {Do: "drop", Event: first}}} {
		a, _ := session.ask(request{Edits: edits, Save: true})
		repro, err := store.OpenRepro(a.Saved)
		if err != nil || filepath.Dir(a.Saved) != session.dir {
			t.Fatalf("%s: %v", a.Saved, err)
		}
		replay, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: session.scenario})
		if err != nil || replay.Result.Verdict != verdict || !replay.SameTrace || replay.Nearby > 0 {
			t.Errorf("want the same run, which %s: %v, %+v", verdict, err, replay)
		}
	}
}

func TestBadRequestsGetErrors(t *testing.T) {
	session := newTester(t)
	requests, toSession := io.Pipe()
	fromSession, answers := io.Pipe()
	go func() { answers.CloseWithError(session.Serve(t.Context(), requests, answers)) }()
	defer toSession.Close()
	lines := bufio.NewReader(fromSession)
	for request, want := range map[string]string{
		"{\n":                                      "unexpected end",
		`{"edits":[{"do":"fly","node":1}]}`:        "want list, remove",
		`{"edits":[{"do":"crash","node":9}]}`:      "change 1: the run has no such thing",
		`{"edits":[{"do":"drop","event":99999}]}`:  "no such thing",
		`{"edits":[{"do":"remove","fault":"no"}]}`: "no such thing",
	} {
		text, err := Ask([]byte(request), toSession, lines, io.Discard)
		if err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s: got %s, %v; want %q", request, text, err, want)
		}
	}
}
