package browser

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	pages "seedbed.example/internal/report/page"
	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestPageSwitchesBetweenAFailureAndItsNeighbors(t *testing.T) {
	s := runner.New("pair", func(w *sim.World) runner.Setup {
		a := w.Serve("a", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		b := w.Serve("b", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		w.At(2*time.Second, func() { w.Always("a server is up", w.Up(a) || w.Up(b)) })
		return runner.Setup{}
	})
	plan := faults.Plan{{At: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1, 2}}}}
	r, err := s.Run(t.Context(), runner.Config{Plan: plan, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	page := runpage.Page{Scenario: s, Run: r, Neighbors: triage.Neighbors(t.Context(), s, r)}
	if err := page.Write(t.Context(), &text); err != nil {
		t.Fatal(err)
	}

	tab := openRun(t, savePage(t, text.String()))
	tab.shows("header", "Violated", "The failure", "Without the crash of a at 1s", "Without the crash of b at 1s")
	tab.shows(".story", "a crashes needed fault F1")
	tab.click("[data-run='2']")
	tab.shows("header", "Holds")
	tab.holds("viewer.run.spans.filter(s => s.kind === 'down' && s.began === 1e9).map(s => s.node).join() === '1'")
	tab.click("[data-run='0']")
	tab.shows("header", "Violated")
}

func TestPageOfARecordedHistory(t *testing.T) {
	var h history.History
	for i, in := range []history.Input{{F: history.Write, Value: "<b>Berlin"}, {F: history.Write, Value: "Paris"}, {}} {
		at := time.Duration(i) * time.Second
		out := history.Output{}
		if in.F == history.Read {
			out = history.Output{Value: "<b>Berlin", Found: true}
		}
		h.Return(h.Invoke(7*i, at, in), at+time.Millisecond, history.OK, out)
	}
	model, _ := models.Find("register")
	result := checkers.Linearizable(t.Context(), &h, model, 0)
	check := pages.Check{
		File: "h.jsonl", Property: "register", History: &h, Verdict: result.Verdict, Summary: "on 1 key",
		Violations: result.Violations(), Model: model, Notation: func(text string) string { return text },
	}
	var text strings.Builder
	if err := check.Write(&text); err != nil {
		t.Fatal(err)
	}

	tab := openRun(t, savePage(t, text.String()))
	tab.shows("header", "Violated", "h.jsonl as register", "had replaced it", "3 operations")
	tab.shows("#lines .wrong", "client 14", "<b>Berlin")
	tab.shows("#diagram", "Paris")
	tab.holds("all('.picture')[0].offsetWidth === 0")
	tab.click("[data-tab='Operations']")
	tab.click("#orders")
	tab.holds("all('dialog.orders')[0].open")
}

func TestPageHasEachCauseAndKeepsTheirBarsApart(t *testing.T) {
	s := runner.New("five", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c", "d", "e"} {
			w.Serve(name, func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		}
		w.At(2*time.Second, func() { w.Always("a server is up", slices.ContainsFunc(w.Servers(), w.Up)) })
		return runner.Setup{}
	})
	var plan faults.Plan
	for node := range sim.NodeID(5) {
		plan = append(plan, faults.Entry{At: time.Duration(node+1) * 300 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{node + 1}}})
	}
	r, err := s.Run(t.Context(), runner.Config{Plan: plan, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := triage.Page(s, r, triage.Neighbors(t.Context(), s, r)...).Write(t.Context(), &text); err != nil {
		t.Fatal(err)
	}

	tab := openRun(t, savePage(t, text.String()))
	tab.screenshot("five-causes")
	tab.shows(".timeline .name", "a is down", "b is down", "c is down")
	tab.holds(`all('.timeline .name').every(name => all('.timeline .trouble').every(bar => {
		const a = name.getBoundingClientRect(), b = bar.getBoundingClientRect(), y = a.y + a.height / 2
		return bar.textContent === name.textContent || y < b.top || y > b.bottom || a.right < b.left || a.left > b.right
	}))`)
	tab.holds("all('.switch option').length === 6 && all('#lines .without').length === 5")
	tab.value("all('#lines .without')[4].click()")
	tab.shows("header .verdict", "Holds")
	tab.holds("all('.switch select')[0].selectedOptions[0].text.startsWith('Without the crash of e')")
}

type (
	prepare struct{}
	commit  struct{}
)

func TestOldLossDoesNotCrossOutAMessageThatArrives(t *testing.T) {
	s := runner.New("loss", func(w *sim.World) runner.Setup {
		w.Serve("a", func(p *sim.Process) {
			p.Send(2, prepare{})
			p.Sleep(time.Second)
			p.Send(2, commit{})
			p.Sleep(sim.MaxTime)
		})
		w.Serve("b", func(p *sim.Process) {
			_, first, _ := p.Receive(sim.MaxTime)
			p.Always("it is prepared first", first == prepare{})
			p.Sleep(sim.MaxTime)
		})
		return runner.Setup{}
	})
	plan, err := faults.ReadPlan(strings.NewReader(`[{"at":"0s","fault":"loss","rate":"100%","kinds":["prepare"]}]`))
	if err != nil {
		t.Fatal(err)
	}
	tab := openRun(t, runPage(t, s, runner.Config{Plan: plan}))
	tab.shows(".cluster .chosen", "commit")
	tab.holds("all('.cluster .earlier').length === 0")
	tab.value("viewer.seek(5e8)")
	tab.shows(".cluster .earlier", "prepare lost")
}
