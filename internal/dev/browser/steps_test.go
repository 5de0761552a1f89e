package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	published "seedbed.example/examples/flaws"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	fault "seedbed.example/sim/faults"
)

// openFlaw opens the page of the list of steps that shows a published flaw.
func openFlaw(t *testing.T, name string) (runTab, *explain.Explanation) {
	t.Helper()
	var scenario *runner.Scenario
	for _, f := range published.All {
		if f.Name == name {
			scenario = runner.Unwrap(scenarios.New(name, f.Flawed))
		}
	}
	repro, err := store.OpenRepro("../../../examples/flaws/testdata/" + name + ".repro.json")
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenario.Run(t.Context(), repro.Config())
	if err != nil {
		t.Fatal(err)
	}
	return openListed(t, scenario, r)
}

// openListed turns a failure into a list of steps, and opens its page.
func openListed(t *testing.T, scenario *runner.Scenario, r *runner.Result) (runTab, *explain.Explanation) {
	t.Helper()
	shrinker.Shrink{Scenario: scenario}.List(t.Context(), r)
	r, err := triage.Record(t.Context(), scenario, r)
	if err != nil || r.Config.Steps == nil {
		t.Fatalf("%s has no list of steps: %v", scenario.ID, err)
	}
	neighbors := triage.Neighbors(t.Context(), scenario, r)
	var text strings.Builder
	if err := triage.Page(scenario, r, neighbors...).Write(t.Context(), &text); err != nil {
		t.Fatal(err)
	}
	return openRun(t, savePage(t, text.String())), explain.Run(r, neighbors...)
}

// showsSteps checks that the page has all that the text has.
func (tab runTab) showsSteps(e *explain.Explanation) {
	tab.t.Helper()
	var lines []explain.Line
	for _, l := range e.Lines[:len(e.Lines)-1] {
		lines = append(append(lines, l), l.Nested...)
	}
	items := strings.Split(tab.value(`all('#lines li').map(li =>
		'#' + (li.querySelector('.number').textContent || 0) + ' ' + li.textContent).join('\f')`), "\f")
	if len(items) < len(lines) {
		tab.t.Fatalf("the page has %d of %d lines", len(items), len(lines))
	}
	for i, l := range lines {
		want := append(strings.Split(l.Text, "\n"), fmt.Sprintf("#%d ", l.Step), l.Mark)
		for _, c := range l.Changes {
			want = append(want, c.String())
		}
		expect(tab.t, "line", items[i], want...)
	}
	want := []string{e.Legend, e.Omission()}
	for _, state := range append(e.First, e.Last...) {
		want = append(want, state.Notes...)
		for _, f := range state.Fields {
			want = append(want, f.String())
		}
	}
	expect(tab.t, "states", tab.value("all('.story .more').map(e => e.textContent).join()"), want...)
}

func TestPageOfAListOfSteps(t *testing.T) {
	tab, explanation := openFlaw(t, "vr-recovery")
	tab.showsSteps(explanation)
	tab.isLegible("vr-recovery")
	accessible(t, tab.ctx)

	tab.shows("h1", "In step ")
	cited := tab.value("all('h1 .citation').at(-1).textContent")
	tab.click("h1 .citation:last-of-type")
	tab.shows("#lines [aria-current=step] .number", cited)
	tab.shows("#diagram .current .number", cited)
	tab.keys("npp")
	tab.holds("all('#lines [aria-current=step] .number')[0].textContent == " + cited + " - 1")

	// The picture follows the steps, although a crash has the same time as another step.
	tab.holds(`viewer.run.spans.some(s => s.kind === 'down' &&
		viewer.run.data.lines.filter(l => l.step && l.at === s.began).length > 1)`)
	tab.holds(`(down => viewer.run.data.lines.filter(l => l.step).every(l => {
		const e = viewer.run.event(l.event)
		if (e.kind === 'crash') down.add(e.node)
		if (e.kind === 'boot') down.delete(e.node)
		viewer.select(e.id)
		return all('.stage .node').every(card => card.matches('.down') === down.has(+card.dataset.node))
	}))(new Set())`)
	// Each message that never arrives ends with the step that sends it.
	tab.holds(`viewer.run.data.lines.filter(l => l.step).every(l =>
		l.text.split('(lost)').length - 1 <= l.events.filter(id => viewer.run.event(id).kind === 'drop').length)`)
	tab.holds("viewer.run.inFlight(viewer.cursor).every(m => m.sent === viewer.cursor.at)")
	tab.shows("#diagram", "does not arrive")
	tab.click("[data-node='1']")
	tab.shows(".sheet", "All fields after step", "flawed", "lastNormal", "responses")
}

func TestPageOfAStall(t *testing.T) {
	tab, explanation := openFlaw(t, "chord-join")
	tab.showsSteps(explanation)
	tab.holds("all('.stage .card .inside').every(card => card.children.length > 1)")
	tab.isLegible("chord-join")
}

func TestPageOfFigure8(t *testing.T) {
	tab := openRun(t, reproPage(t, "figure-8"))
	tab.shows("#lines", "leader of term 2")
	tab.holds("viewer.run.data.story.some(id => viewer.run.event(id).name === 'leader of term 2')")
	tab.shows("[data-node='1']", "commit index 2") // it has crashed in the handler that commits
	tab.shows("#roles", "node 1 is leader of term 2")
	whole := tab.value("all('#lines li').length")
	tab.click("#short")
	tab.holds("all('#lines li').length < " + whole)
	tab.shows(".story", "leader of term 2", "The short form leaves out")
}

// A gossip is written as Maelstrom's messages are.
type gossip struct{}

func (gossip) String() string {
	return `{"type":"gossip","values":[9007199254740993,"<hr>"],"msg_id":4}`
}

func TestCardWithoutFieldsHasTheLastMessages(t *testing.T) {
	scenario := runner.New("gossip", func(w *sim.World) runner.Setup {
		server := w.AddNode("n1", func() sim.Node { return &mute{func(sim.Env) {}} })
		w.Go("c1", func(p *sim.Process) {
			p.Send(server, gossip{})
			p.Sleep(time.Second)
		})
		w.Go("idle", func(*sim.Process) {})
		return runner.Setup{Faults: "calm"}
	})
	tab := openRun(t, runPage(t, scenario, runner.Config{}))
	tab.shows("[data-node='1']", "from c1", `gossip values: [9007199254740993,"<hr>"]`)
	tab.shows("[data-node='2']", "to n1")
	tab.holds("all('.stage .card').length === 2 && all('hr').length === 0")
}

// A mute has no fields, like a program.
type mute struct{ start func(sim.Env) }

func (m *mute) Start(env sim.Env)               { m.start(env) }
func (m *mute) Receive(sim.NodeID, sim.Message) {}

func TestServiceOpensAtTheDamagedFile(t *testing.T) {
	const name = `<b id="made">log`
	write := func(env sim.Env) {
		file, _ := env.Disk().Create(name)
		_ = env.Disk().SyncDir()
		_, _ = file.Write(make([]byte, 900))
	}
	scenario := runner.New("store", func(w *sim.World) runner.Setup {
		w.AddNode("store", func() sim.Node { return &mute{write} })
		return runner.Setup{Done: func() bool { return false }}
	})
	crash := fault.Entry{At: time.Second, For: time.Second, Fault: fault.Crash{Nodes: []sim.NodeID{1}}}
	tab := openRun(t, runPage(t, scenario, runner.Config{Plan: fault.Plan{crash}}))
	tab.holds("viewer.cursor.at > 2e9")
	// A real machine would need this test to be built again, with the patched runtime.
	tab.value("viewer.show([{ ...viewer.run.data, service: true }])")
	tab.do(Settle())
	tab.shows("#event", "store crashes and damages "+name)
	tab.shows(".node.down .file", name, "1 write of 900 bytes lost, 0 bytes left")
	tab.holds("all('.file .gone').length === 1 && all('#made').length === 0")
	tab.isLegible("damage")
	tab.seek(time.Millisecond)
	tab.holds("all('.stage .file').length === 0")
}
