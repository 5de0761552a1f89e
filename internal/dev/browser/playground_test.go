package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// playground serves the playground. It returns a function that evaluates expressions in its page, each of which may be a promise, and
// one that loads the page again, with the address that an expression returns.
func playground(t *testing.T) (evaluate func(expression string) string, reload func(address string)) {
	t.Helper()
	if err := archive(); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(room, "playground"))))
	t.Cleanup(server.Close)
	ctx, closeTab := chromedp.NewContext(chromium(t))
	t.Cleanup(closeTab)
	if err := chromedp.Do(ctx, chromedp.Navigate(server.URL)); err != nil {
		t.Fatal(err)
	}
	evaluate = func(expression string) string {
		t.Helper()
		text, err := chromedp.Run(ctx, chromedp.Evaluate[string]("(async () => String(await ("+expression+")))()", chromedp.EvalAwaitPromise))
		if err != nil {
			t.Fatalf("%s: %v", expression, err)
		}
		return text
	}
	reload = func(address string) {
		t.Helper()
		evaluate("location.href = " + address)
		if err := chromedp.Do(ctx, chromedp.Reload()); err != nil {
			t.Fatal(err)
		}
		waitFor(t, evaluate, "self.loaded > 0")
	}
	waitFor(t, evaluate, "self.loaded > 0")
	if path := os.Getenv("SCREENSHOTS"); path != "" {
		t.Cleanup(func() { shoot(t, ctx, path+"/"+t.Name()+".png") })
	}
	return evaluate, reload
}

func shoot(t *testing.T, ctx context.Context, path string) {
	picture, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, picture, 0o644); err != nil {
		t.Fatal(err)
	}
}

// waitFor waits until a condition in the page holds.
func waitFor(t *testing.T, evaluate func(string) string, condition string) {
	t.Helper()
	evaluate("new Promise(done => { (function ask() { " + condition + " ? done() : setTimeout(ask, 5) })() })")
}

const (
	title  = "document.querySelector('h1').innerText"
	status = "document.querySelector('#status').innerText"
	faults = "run.plan.join('; ')"
)

// afterwards does something, and waits until the page shows another run.
func afterwards(t *testing.T, evaluate func(string) string, do string) {
	t.Helper()
	evaluate("self.shown = run")
	evaluate(do)
	waitFor(t, evaluate, "run !== self.shown")
}

func TestPlayground(t *testing.T) {
	evaluate, reload := playground(t)
	t.Logf("the simulator loads in %s ms", evaluate("Math.round(self.loaded)"))
	expect(t, "first run", evaluate(title), ": violated")

	afterwards(t, evaluate, "document.querySelector('#plan button').click()")
	expect(t, "without its fault", evaluate(title), ": holds")
	t.Logf("a change takes %s", evaluate(status))
	expect(t, "comparison", evaluate("document.querySelector('#other').innerText"), "before the change")

	pointer := func(kind, n string) string {
		return "(at => document.querySelector('#lanes').dispatchEvent(new PointerEvent('pointer" + kind + "', {clientX: at.x + 5, clientY: at.y + 5})))(" +
			"document.querySelectorAll('#lanes strong')[" + n + " - 1].getBoundingClientRect())"
	}
	afterwards(t, evaluate, pointer("down", "2")+", "+pointer("up", "2"))
	expect(t, "click on a server", evaluate(faults), "crash node 2")
	afterwards(t, evaluate, pointer("down", "1")+", "+pointer("up", "3"))
	expect(t, "from one server to another", evaluate(faults), "node 1 to node 3", "node 3 to node 1")

	drag := func(side string) string {
		return `(() => {
			const handle = document.querySelector('.handle[data-side="` + side + `"]'), at = handle.getBoundingClientRect()
			const pointer = (kind, x) => handle.dispatchEvent(new PointerEvent('pointer' + kind, {bubbles: true, pointerId: 1, clientX: at.x + x, clientY: at.y + 5}))
			document.querySelector('#overview').setPointerCapture = () => {}
			pointer('down', 5), pointer('move', 45), pointer('up', 45)
		})()`
	}
	span := "experiment.plan[0].at + ', for ' + experiment.plan[0].for"
	before := evaluate(span)
	afterwards(t, evaluate, drag("end"))
	longer := evaluate(span)
	afterwards(t, evaluate, drag("beginning"))
	if later := evaluate(span); longer == before || later == longer {
		t.Errorf("the first fault lasts from %s; after its end was dragged, from %s; after its beginning, from %s", before, longer, later)
	}
	afterwards(t, evaluate, "history.go(-2)")

	afterwards(t, evaluate, "history.back()")
	expect(t, "after Back", evaluate(faults), "crash node 2")
	if got := evaluate(faults); strings.Contains(got, "node 1 to node 3") {
		t.Errorf("after Back the link is still cut: %s", got)
	}
	afterwards(t, evaluate, "history.forward()")

	address := evaluate("location.href")
	afterwards(t, evaluate, "(document.querySelector('#mistake').value = '', document.querySelector('#mistake').onchange())")
	expect(t, "without the bug", evaluate(title), "raft, seed")
	reload("'" + address + "'")
	expect(t, "the address has the experiment", evaluate(title)+evaluate(faults), "staleLeaderRead", "crash node 2", "node 3 to node 1")
}

func TestPlaygroundSaysWhatIsWrongWithAnAddress(t *testing.T) {
	evaluate, reload := playground(t)
	for address, want := range map[string]string{
		"nonsense":                          "no experiment",
		"null":                              "no experiment",
		`{"scenario":"nothing"}`:            "there is no scenario",
		`{"seedbed-playground":2}`:          "version 2 is too new",
		`{"scenario":"raft","seed":-5}`:     "impossible",
		`{"scenario":"raft","mistake":"x"}`: "impossible",
	} {
		reload("'#' + encodeURIComponent('" + address + "')")
		expect(t, address, evaluate(status), want)
		expect(t, address, evaluate(title), "raft with mistake")
	}
}

// A scenario's own number of servers is not that of the run before.
func TestPlaygroundDrawsOtherFaultsIfTheyDoNotFit(t *testing.T) {
	evaluate, _ := playground(t)
	afterwards(t, evaluate, "begin({parameters: {nodes: '5', faults: 'chaos'}, mistake: ''})")
	afterwards(t, evaluate, "change(e => { e.parameters.nodes = '3' })")
	expect(t, "with fewer servers", evaluate("run.lanes.filter(l => !l.client).length"), "3")
	expect(t, "with fewer servers", evaluate(status), "did not fit")
}

func TestPlaygroundFindsAFailure(t *testing.T) {
	evaluate, _ := playground(t)
	afterwards(t, evaluate, "(document.querySelector('#scenario').value = 'lock', document.querySelector('#scenario').onchange())")
	afterwards(t, evaluate, "(document.querySelector('#mistake').value = 'lock.noFence', document.querySelector('#mistake').onchange())")
	afterwards(t, evaluate, "void document.querySelector('#hunt').click()")
	expect(t, "after the hunt", evaluate(title), "lock.noFence", ": violated")
	if faults := evaluate("run.plan.length"); len(faults) != 1 {
		t.Errorf("the smallest run has %s faults", faults)
	}
}

func TestPlaygroundOpensAddressesOfTheRelease(t *testing.T) {
	evaluate, reload := playground(t)
	for name, want := range map[string][]string{
		"first":  {"raft.staleLeaderRead", "seed 1244", ": violated", "node 1"},
		"shrunk": {"lock.noFence", "seed 250", ": violated", "isolate resource"},
	} {
		address, err := os.ReadFile("../../../testdata/released/ebdbc4f/playground/" + name + ".url")
		if err != nil {
			t.Fatal(err)
		}
		_, fragment, _ := strings.Cut(strings.TrimSpace(string(address)), "#")
		reload("'#" + fragment + "'")
		expect(t, name, evaluate(title)+evaluate(faults), want...)
		if got := evaluate(status); strings.Contains(got, "The address") {
			t.Errorf("%s: %s", name, got)
		}
	}
	afterwards(t, evaluate, "document.querySelector('#plan button').click()")
	expect(t, "the address after a change", evaluate("decodeURIComponent(location.hash)"), `"seedbed-playground":1`)
}
