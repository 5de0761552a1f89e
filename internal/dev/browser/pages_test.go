package browser

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	pages "seedbed.example/internal/report/page"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
)

// chromium starts the browser without network access.
func chromium(t *testing.T) context.Context {
	t.Helper()
	path, err := exec.LookPath("chromium")
	if err != nil {
		t.Fatalf("%v: these tests need a browser (apt-get install chromium)", err)
	}
	allocator, stop := chromedp.NewExecAllocator(context.Background(),
		chromedp.ExecPath(path), chromedp.Headless, chromedp.NoSandbox, chromedp.DisableGPU, chromedp.NoFirstRun,
		chromedp.WindowSize(1400, 900), chromedp.UserDataDir(t.TempDir()),
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-sync", true),
	)
	t.Cleanup(stop)
	ctx, end := chromedp.NewContext(allocator)
	t.Cleanup(end)
	if err := chromedp.Do(ctx); err != nil { // the browser ends with the first context that uses it
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// page writes the page of a run that fails because of a mistake, and returns its
// address.
func page(t *testing.T, mistake string) string {
	t.Helper()
	repro, err := explore.OpenRepro(filepath.Join("..", "..", "search", "explore", "testdata", "repros", mistake+".repro.json"))
	if err != nil {
		t.Fatal(err)
	}
	scenario, err := builtin.Find(repro.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	replay, err := repro.Replay(t.Context(), scenario, true)
	if err != nil {
		t.Fatal(err)
	}
	return write(t, scenario, replay.Result)
}

func write(t *testing.T, s *scenarios.Scenario, r *scenarios.Result) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run.html")
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := pages.Write(t.Context(), file, s, r); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	return "file://" + path
}

// visit opens a page and then evaluates expressions, one after the other. It returns their values as text. Exceptions and
// requests of the page fail the test.
func visit(t *testing.T, ctx context.Context, address string, expressions ...string) []string {
	t.Helper()
	ctx, closeTab := chromedp.NewContext(ctx)
	defer closeTab()
	wrong := make(chan string, 100)
	err := chromedp.Listen(ctx, func(event any) {
		switch e := event.(type) {
		case *runtime.EventExceptionThrown:
			wrong <- fmt.Sprint("exception: ", e.ExceptionDetails)
		case *network.EventRequestWillBeSent:
			if e.Request.URL != address && !strings.HasPrefix(e.Request.URL, "about:") {
				wrong <- "request: " + e.Request.URL
			}
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := chromedp.Do(ctx, chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("#diagram"))); err != nil {
		t.Fatal(err)
	}
	var values []string
	for _, expression := range expressions {
		value, err := chromedp.Run(ctx, chromedp.Evaluate[string]("String("+expression+")"))
		if err != nil {
			t.Fatalf("%s: %v", expression, err)
		}
		values = append(values, value)
	}
	if len(wrong) > 0 {
		t.Error(<-wrong)
	}
	return values
}

// Expressions for [visit].
const (
	diagram = "document.querySelector('#diagram').textContent"
	event   = "document.querySelector('#event').innerText"
)

func click(selector string) string { return "document.querySelector('" + selector + "').click()" }

func press(key string) string {
	return "document.dispatchEvent(new KeyboardEvent('keydown', {key: '" + key + "', bubbles: true}))"
}

func expect(t *testing.T, what, got string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("%s: want %q in %q", what, want, got)
		}
	}
}

func TestPageShowsWhatLedToTheViolation(t *testing.T) {
	ctx := chromium(t)
	for mistake, want := range map[string]struct{ diagram, violation string }{
		"raft.leaseClock":           {"leader of term", "stale value"},
		"quorum.noWriteBack":        {"read x -> nothing", "stale value"},
		"paxos.acceptKeepsPromise":  {"P2b", "P2b"},
		"primarybackup.unaskedRead": {"read x", "linearizability"},
		"outbox.dualWrite":          {"transfer", "lost effect"},
		"saga.compOvertakes":        {"Publish", "half done"},
		"service.retryStorm":        {"Request: page 1, within 200ms", "objectives"},
	} {
		t.Run(mistake, func(t *testing.T) {
			got := visit(t, ctx, page(t, mistake), "document.title", diagram, "document.querySelector('#lines').innerText",
				"document.querySelector('#overview').getBoundingClientRect().height > 50 && document.querySelector('#run').getBoundingClientRect().height > 300")
			expect(t, "title", got[0], "with mistake "+mistake+", seed ")
			expect(t, "diagram", got[1], want.diagram, "\u2717")
			expect(t, "lines", got[2], want.violation)
			expect(t, "room for the diagram", got[3], "true")
		})
	}
}

// Two primaries at the same time have bars beside each other, and the violation is below what led to it.
func TestPageDrawsOverlappingRoles(t *testing.T) {
	got := visit(t, chromium(t), page(t, "primarybackup.splitBrainFailover"), `(() => {
		const bars = [...document.querySelectorAll('#diagram rect.role')].filter(r => r.textContent.includes('primary')).map(r => r.getBoundingClientRect())
		return bars.some(a => bars.some(b => a.x !== b.x && a.top < b.bottom && b.top < a.bottom))
	})()`, `(() => {
		const top = marks => Math.max(...[...document.querySelectorAll(marks)].map(m => m.getBoundingClientRect().top))
		return top('#diagram .wrong') >= top('#diagram .story')
	})()`)
	expect(t, "the bars overlap", got[0], "true")
	expect(t, "the violation is last", got[1], "true")
}

func TestPageGoesFromEventToEvent(t *testing.T) {
	got := visit(t, chromium(t), page(t, "quorum.noWriteBack"), event, press("c"), event, press("c"), event, press("k"), event, press("j"), event)
	expect(t, "first", got[0], "client 1: return", "because of")
	expect(t, "its cause", got[2], "client 1: deliver", "sent by node 2")
	expect(t, "the cause of that", got[4], "node 2: send")
	if got[8] == got[6] {
		t.Errorf("j and k stay at %q", got[8])
	}
}

func TestPageUnfoldsEventsAndFindsWords(t *testing.T) {
	count := "document.querySelectorAll('#diagram [data-event]').length"
	got := visit(t, chromium(t), page(t, "quorum.noWriteBack"),
		count, "document.querySelector('.fold').dispatchEvent(new MouseEvent('click', {bubbles: true}))", count,
		"search('Propagate')", event, "document.querySelector('#all').click()", count)
	var first, unfolded, all int
	fmt.Sscan(got[0], &first)
	fmt.Sscan(got[2], &unfolded)
	fmt.Sscan(got[6], &all)
	if first == 0 || unfolded <= first || all <= unfolded {
		t.Errorf("%d events at first, %d with those of a fold, %d in all", first, unfolded, all)
	}
	expect(t, "found", got[4], "Propagate")
}

func TestPageShowsStatesAndTheRunWithoutTheBug(t *testing.T) {
	got := visit(t, chromium(t), page(t, "raft.staleLeaderRead"), "document.querySelector('#lanes').innerText", click("#other"), "document.querySelector('h1').innerText",
		"(choose(run.differs), "+event+")")
	expect(t, "states", got[0], "leader of term", "commit")
	expect(t, "title", got[2], ": holds")
	expect(t, "difference", got[3], "the first event that the other run does not have")
}

// The page draws only what can be seen, so a long run is no slower than a short one.
func TestPageOfALongRunIsFast(t *testing.T) {
	scenario, err := builtin.Find("raft")
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenario.Run(t.Context(), scenarios.Config{Seed: 1, Record: true, Parameters: map[string]string{"operations": "10000", "span": "20s"}})
	if err != nil {
		t.Fatal(err)
	}
	if n := len(r.World.Trace().Events); n < 100_000 {
		t.Fatalf("%d events, want 100,000 for this test", n)
	}
	got := visit(t, chromium(t), write(t, scenario, r), "document.querySelector('#all').click()", `(() => {
		const box = document.querySelector('#run'), parts = []
		for (let i = 0; i < 50; i++) {
			box.scrollTop = box.scrollHeight * i / 50
			draw()
			parts.push(document.querySelectorAll('#diagram *').length)
		}
		return Math.max(...parts)
	})()`, `(() => {
		const began = performance.now()
		for (let i = 0; i < 50; i++) draw()
		return (performance.now() - began) / 50
	})()`)
	var drawn int
	fmt.Sscan(got[1], &drawn)
	if drawn == 0 || drawn > 5000 {
		t.Errorf("%d elements are drawn at once", drawn)
	}
	t.Logf("%d events: %d elements, %s ms to draw them", len(r.World.Trace().Events), drawn, got[2])
}
