package runpage_test

import (
	"bytes"
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A runData is a part of what the script of a page reads.
type runData struct {
	Title    string
	Lines    []lineData
	Texts    []string
	Events   [][]int64
	Story    []uint64
	Statuses [][]int64
	Spans    []struct {
		Kind, Text   string
		Node         int
		Began, Ended time.Duration
	}
	Operations []struct {
		Call, Return uint64
		Text, Answer string
		Wrong        bool
	}
	Orders string
}

type lineData struct {
	Step             int
	Mark, Difference string
}

var embedded = regexp.MustCompile(`(?s)<script type="application/json" id="data">(.*?)</script>`)

func write(t *testing.T, s *runner.Scenario, r *runner.Result) (text string, runs []runData) {
	t.Helper()
	var b bytes.Buffer
	if err := triage.Page(s, r).Write(t.Context(), &b); err != nil {
		t.Fatal(err)
	}
	found := embedded.FindSubmatch(b.Bytes())
	if found == nil || !bytes.Contains(b.Bytes(), []byte("</html>")) {
		t.Fatalf("no data or no end in the page:\n%.500s", b.Bytes())
	}
	if err := json.Unmarshal(found[1], &runs); err != nil {
		t.Fatal(err)
	}
	return b.String(), runs
}

// replay returns the page of a run that fails because of a mistake.
func replay(t *testing.T, mistake string) []runData {
	t.Helper()
	scenario, r := stored(t, mistake)
	_, runs := write(t, scenario, r)
	return runs
}

func stored(t *testing.T, mistake string) (*runner.Scenario, *runner.Result) {
	t.Helper()
	repro, err := store.OpenRepro(filepath.Join("..", "..", "search", "explore", "testdata", "repros", mistake+".repro.json"))
	if err != nil {
		t.Fatal(err)
	}
	scenario, err := bundled.Find(repro.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	replay, err := replayer.Exact(t.Context(), repro, scenario, true)
	if err != nil {
		t.Fatal(err)
	}
	return scenario, replay.Result
}

// listed returns a run that fails because of a mistake, and follows a list of steps.
func listed(t *testing.T, mistake string) (*runner.Scenario, *runner.Result) {
	t.Helper()
	scenario, r := stored(t, mistake)
	shrinker.Shrink{Scenario: scenario}.List(t.Context(), r)
	r, err := triage.Record(t.Context(), scenario, r)
	if err != nil || r.Config.Steps == nil {
		t.Fatalf("%s has no list of steps: %v", mistake, err)
	}
	return scenario, r
}

// told returns the events of the story, as kind, name and detail.
func (r *runData) told() string {
	var b strings.Builder
	for _, id := range r.Story {
		e := r.Events[id-1]
		b.WriteString(r.Texts[e[1]] + " " + r.Texts[e[5]] + " " + r.Texts[e[6]] + "\n")
	}
	return b.String()
}

func TestPageShowsOperationsAndStates(t *testing.T) {
	r := replay(t, "raft.staleLeaderRead")[0]
	at := slices.IndexFunc(r.Operations, func(o struct {
		Call, Return uint64
		Text, Answer string
		Wrong        bool
	}) bool {
		return o.Wrong
	})
	if at < 0 || r.Operations[at].Text != "read x" || r.Operations[at].Answer != "read x -> nothing" || r.Operations[at].Return <= r.Operations[at].Call {
		t.Errorf("the wrong answer is %d in %+v", at, r.Operations)
	}
	if !strings.Contains(r.Orders, "linearization") {
		t.Errorf("no orders of the operations: %.200q", r.Orders)
	}
	if !slices.ContainsFunc(r.Statuses, func(s []int64) bool { return strings.HasPrefix(r.Texts[s[2]], "leader, term 2, log") }) {
		t.Error("no server says that it is the leader of term 2")
	}
}

// Two replicas are primary at the same time.
func TestPageShowsOverlappingRoles(t *testing.T) {
	r := replay(t, "primarybackup.splitBrainFailover")[0]
	var nodes []int
	for _, s := range r.Spans {
		if s.Kind == "role" && s.Text == "primary of view 2" && s.Ended == 0 {
			nodes = append(nodes, s.Node)
		}
	}
	if !slices.Equal(nodes, []int{3, 4}) {
		t.Errorf("nodes %v are primary of view 2 at the end, want 3 and 4", nodes)
	}
	if !strings.Contains(r.told(), "role primary of view 2 became") {
		t.Errorf("the story does not say so:\n%s", r.told())
	}
}

func TestPageComparesWithTheCorrectVersion(t *testing.T) {
	runs := replay(t, "raft.staleLeaderRead")
	if len(runs) != 2 || !strings.HasSuffix(runs[1].Title, ": holds") {
		t.Fatalf("%d runs, the last is %q", len(runs), runs[len(runs)-1].Title)
	}
}

// A formerLeader gives a wrong answer and steps down.
type formerLeader struct{ env sim.Env }

func (l *formerLeader) Start(env sim.Env) {
	l.env = env
	env.Role("leader")
}

func (l *formerLeader) Receive(from sim.NodeID, _ sim.Message) {
	l.env.Send(from, history.Output{Value: "never written", Found: true})
	l.env.Role("")
}

func TestStoryHasAnswerOfServerThatStepsDown(t *testing.T) {
	scenario := runner.New("test", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return new(formerLeader) })
		return runner.Setup{
			Workload: runner.Workload{Store: runner.Server(server, time.Second), Clients: 1, Functions: []history.Function{history.Read}},
			Check:    runner.Linearizable(w, "register"),
			Faults:   "calm",
		}
	})
	r, err := scenario.Run(t.Context(), runner.Config{Record: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, runs := write(t, scenario, r); !slices.Contains(runs[0].Story, runs[0].Operations[0].Return) {
		t.Errorf("the story lacks the return of the first read:\n%s", runs[0].told())
	}
}

// Names, keys and values are text, whatever they contain.
func TestPageEscapesTexts(t *testing.T) {
	const bad = `</script><script>alert("&")</script>`
	scenario := &runner.Scenario{ID: bad, Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
		w.Go(bad, func(p *sim.Process) {
			p.Sleep(time.Second)
			p.Log(bad)
			p.Always(bad, false)
		})
		return runner.Setup{}
	}}
	r, err := scenario.Run(t.Context(), runner.Config{Seed: 7, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	text, runs := write(t, scenario, r)
	if strings.Contains(text, bad) || strings.Count(text, "</script>") != 3 {
		t.Error("a name ends the script element")
	}
	if !strings.HasPrefix(runs[0].Title, bad+", seed 7") || !strings.Contains(runs[0].told(), bad) {
		t.Errorf("the title is %q, and the story:\n%s", runs[0].Title, runs[0].told())
	}
}
