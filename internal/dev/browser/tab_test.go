package browser

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
)

// The tests share a browser, since its start takes longer than most of them.
var (
	stopBrowser = func() {}
	shared      = sync.OnceValues(func() (context.Context, error) {
		ctx, stop, err := Start(context.Background())
		if err == nil {
			stopBrowser = stop
		}
		return ctx, err
	})
)

// chromium opens a tab.
func chromium(t *testing.T) context.Context {
	t.Helper()
	ctx, err := shared()
	if err != nil {
		t.Fatal(err)
	}
	ctx, closeTab := chromedp.NewContext(ctx)
	t.Cleanup(closeTab)
	if err := chromedp.Do(ctx); err != nil { // the tab ends with the first context that uses it
		t.Fatal(err)
	}
	// The limit only ends a test that hangs. One tab may show all systems, which takes minutes on a busy computer.
	ctx, cancel := context.WithTimeout(ctx, 15*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// reproPage writes the page of the stored run that fails because of a mistake, and returns its address.
func reproPage(t *testing.T, mistake string) string {
	t.Helper()
	scenario, r := reproRun(t, mistake)
	return resultPage(t, scenario, r)
}

// pageWithNeeds is reproPage with the counterfactual runs, as the command writes it.
func pageWithNeeds(t *testing.T, mistake string) string {
	t.Helper()
	scenario, r := reproRun(t, mistake)
	var text strings.Builder
	if err := triage.Page(scenario, r, triage.Neighbors(t.Context(), scenario, r)...).Write(t.Context(), &text); err != nil {
		t.Fatal(err)
	}
	return savePage(t, text.String())
}

func reproRun(t *testing.T, mistake string) (*runner.Scenario, *runner.Result) {
	t.Helper()
	path := "../../search/explore/testdata/repros/" + mistake + ".repro.json"
	switch mistake {
	case "README":
		path = "testdata/stale-read.repro.json"
	case "quorum.noWriteBack": // a short run, which tests of the keyboard walk through
		path = "testdata/no-write-back.repro.json"
	case "figure-8":
		path = "../../teach/claims/runs/figure-8.json"
	}
	repro, err := store.OpenRepro(path)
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

// runPage records a run and writes its page.
func runPage(t *testing.T, s *runner.Scenario, c runner.Config, sections ...chart.Section) string {
	t.Helper()
	c.Record = true
	r, err := s.Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	return resultPage(t, s, r, sections...)
}

func resultPage(t *testing.T, s *runner.Scenario, r *runner.Result, sections ...chart.Section) string {
	t.Helper()
	var text strings.Builder
	shown := triage.Page(s, r)
	shown.Sections = sections
	if err := shown.Write(t.Context(), &text); err != nil {
		t.Fatal(err)
	}
	return savePage(t, text.String())
}

// savePage returns the address of a file with the text. With SCREENSHOTS set to a directory, the file is kept there
// for the command screenshots.
func savePage(t *testing.T, text string) string {
	t.Helper()
	dir := os.Getenv("SCREENSHOTS")
	if dir == "" {
		dir = t.TempDir()
	}
	path := filepath.Join(dir, strings.ReplaceAll(t.Name(), "/", "-")+".html")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return "file://" + path
}

// A runTab shows a page on a laptop. Exceptions and requests of the page fail the test.
type runTab struct {
	t   *testing.T
	ctx context.Context
}

func openTab(t *testing.T, address string) runTab {
	t.Helper()
	tab := runTab{t, chromium(t)}
	wrong := make(chan string, 1)
	report := func(text string) {
		select {
		case wrong <- text:
		default:
		}
	}
	err := chromedp.Listen(tab.ctx, func(event any) {
		switch e := event.(type) {
		case *runtime.EventExceptionThrown:
			report(fmt.Sprint("exception: ", e.ExceptionDetails))
		case *network.EventRequestWillBeSent:
			url := e.Request.URL
			if url != strings.Split(address, "#")[0] && !strings.HasPrefix(url, "about:") && !strings.HasPrefix(url, "data:") {
				report("request: " + url)
			}
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if len(wrong) > 0 {
			t.Error(<-wrong)
		}
	})
	tab.do(Screens[0].Emulate(), chromedp.Navigate(address), Settle())
	return tab
}

// openRun opens the page of a run. Expressions can use its viewer, and all(selector) for a list of elements.
func openRun(t *testing.T, address string) runTab {
	t.Helper()
	tab := openTab(t, address)
	tab.value("self.viewer = (await import('seedbed/main.js')).viewer, self.all = s => [...document.querySelectorAll(s)]")
	return tab
}

func (tab runTab) do(actions ...chromedp.Action[chromedp.Void]) {
	tab.t.Helper()
	if err := chromedp.Do(tab.ctx, actions...); err != nil {
		tab.t.Fatal(err)
	}
}

// value returns that of an expression as text.
func (tab runTab) value(expression string) string {
	tab.t.Helper()
	script := "(async () => String(await (" + expression + ")))()"
	text, err := chromedp.Run(tab.ctx, chromedp.Evaluate[string](script, chromedp.EvalAwaitPromise))
	if err != nil {
		tab.t.Fatalf("%s: %v", expression, err)
	}
	return text
}

// holds checks that an expression is true.
func (tab runTab) holds(expression string) {
	tab.t.Helper()
	if got := tab.value(expression); got != "true" {
		tab.t.Errorf("%s is %s", expression, got)
	}
}

// shows checks the text of the elements that match a selector. A break between their lines counts as a space.
func (tab runTab) shows(selector string, wanted ...string) {
	tab.t.Helper()
	text := tab.value(fmt.Sprintf("all(%q).map(e => e.innerText ?? e.textContent).join('\\n')", selector))
	expect(tab.t, selector, strings.ReplaceAll(text, "\n", " "), wanted...)
}

// click clicks with the mouse, so it misses an element that another one covers.
func (tab runTab) click(selector string) {
	tab.t.Helper()
	x, y := tab.center(selector)
	tab.do(chromedp.MouseClickXY(x, y), Settle())
}

// center scrolls to an element, and returns its place in the window.
func (tab runTab) center(selector string) (x, y float64) {
	tab.t.Helper()
	at := tab.value(fmt.Sprintf(`(e => {
		e.scrollIntoView({block: 'nearest'})
		const r = e.getBoundingClientRect()
		return [r.x + r.width / 2, r.y + r.height / 2].join(' ')
	})(all(%q)[0])`, selector))
	if _, err := fmt.Sscan(at, &x, &y); err != nil {
		tab.t.Fatalf("%s is at %q: %v", selector, at, err)
	}
	return x, y
}

func (tab runTab) keys(keys string) {
	tab.t.Helper()
	tab.do(chromedp.KeyEvent(keys))
}

func expect(t *testing.T, what, got string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("%s: want %q in %q", what, want, got)
		}
	}
}
