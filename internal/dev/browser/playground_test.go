package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"seedbed.example/internal/dev/slow"
)

// A playTab shows the playground of the archive. Expressions can use its bench and its viewer.
type playTab struct{ runTab }

func openPlayground(t *testing.T) playTab {
	t.Helper()
	if err := archive(); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(room, "playground"))))
	t.Cleanup(server.Close)
	tab := openPlayTab(t, server.URL)
	tab.attach()
	return tab
}

// openPlayTab opens a page whose exceptions fail the test.
func openPlayTab(t *testing.T, address string) playTab {
	t.Helper()
	tab := playTab{runTab{t, chromium(t)}}
	thrown := make(chan string, 100)
	err := chromedp.Listen(tab.ctx, func(event any) {
		if e, ok := event.(*runtime.EventExceptionThrown); ok && len(thrown) < cap(thrown) {
			thrown <- fmt.Sprint(e.ExceptionDetails.Exception)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if len(thrown) > 0 {
			t.Error("exception:", <-thrown)
		}
	})
	tab.do(Screens[0].Emulate(), chromedp.Navigate(address))
	return tab
}

func (tab playTab) attach() {
	tab.t.Helper()
	tab.value("Object.assign(self, await import('seedbed/playground.js'), {all: s => [...document.querySelectorAll(s)]})")
	tab.rest()
}

// rest waits until the page has done what it was asked for.
func (tab playTab) rest() {
	tab.t.Helper()
	tab.value("bench.idle")
	tab.do(Settle())
}

func (tab playTab) until(condition string) {
	tab.t.Helper()
	tab.value("new Promise(done => { (function ask() { " + condition + " ? done() : requestAnimationFrame(ask) })() })")
}

// press clicks on elements in turn.
func (tab playTab) press(selectors ...string) {
	tab.t.Helper()
	for _, selector := range selectors {
		tab.click(selector)
		tab.rest()
	}
}

// set gives a field a value.
func (tab playTab) set(selector, value string) {
	tab.t.Helper()
	tab.holds(fmt.Sprintf(`(e => {
		e.value = %[2]q
		const possible = e.value === %[2]q
		for (const type of ['input', 'change']) e.dispatchEvent(new Event(type))
		return possible
	})(all(%[1]q)[0])`, selector, value))
	tab.rest()
}

// send lets a client send an operation to a server.
func (tab playTab) send(client, operation, server string) {
	tab.t.Helper()
	tab.press(".node[title='client "+client+"']", "[data-do='"+operation+"']", "[data-do='at "+server+"']")
}

// navigate evaluates an expression that changes the address.
func (tab playTab) navigate(expression string) {
	tab.t.Helper()
	tab.value("new Promise(done => { addEventListener('popstate', done, {once: true}); " + expression + " })")
	tab.rest()
}

// inspect checks the page on each screen. With SCREENSHOTS set to a directory, it leaves pictures there.
func (tab playTab) inspect(name string) {
	tab.t.Helper()
	dir := os.Getenv("SCREENSHOTS")
	for i, screen := range Screens {
		if dir == "" && !slow.Enabled && i%3 != 0 { // these two have each size and each scheme
			continue
		}
		tab.do(screen.Emulate(), Settle())
		tab.value("scrollTo(0, 0)")
		tab.screenshot("playground-" + name + "-" + screen.Name)
		fits(tab.t, tab.ctx, screen)
		// On a phone the footer covers a part of whatever has been scrolled under it, which is no small target.
		tab.value("all('footer')[0].style.position = 'static'")
		accessible(tab.t, tab.ctx)
		tab.value("all('footer')[0].style.position = ''")
	}
	tab.do(Screens[0].Emulate(), Settle())
}

func TestPlaygroundBreaksRaftByClicking(t *testing.T) {
	tab := openPlayground(t)
	tab.shows("header", "A read always returns the latest write.", "Can you break it?", "Holds in this run")
	tab.inspect("first")
	tab.press("#hint")
	tab.shows("#below", "Isolate the leader")

	tab.press("#unfold", "#wait100", ".node.leads", "[data-do=isolate]", "#wait100", "#wait100", "#wait100")
	tab.holds("all('.node.leads').length === 2")
	tab.send("1", "write x", tab.value("all('.node.leads')[1].dataset.node"))
	tab.press("#answer")
	tab.shows("#verdict", "Holds")
	tab.send("2", "read x", "1")
	tab.shows("header", "Claim broken", `read "A" after client 1's write of "B"`)
	tab.shows("#why", "A leader can't know")
	tab.shows("#marked", "The bug: ", "node 1 answers the read from its own state")
	tab.press(".deeds summary")
	tab.shows("#deeds", "isolate node 1", `write x "B"`, `read x at node 1 → "A"`)
	tab.inspect("broken")

	tab.do(chromedp.Reload())
	tab.attach()
	tab.shows("#verdict", "Claim broken")
	tab.press("#undo")
	tab.shows("#verdict", "Holds")
	tab.navigate("history.back()")
	tab.shows("#verdict", "Claim broken")
	tab.press("#correct")
	tab.shows("#verdict", "Holds")
	tab.shows("#marked", "Instead: ", "node 1 asks a majority", `read x -> "B"`)
	tab.holds("all('.node.leads').length === 2") // the old leader has not stepped down, which would be another fix
}

func TestPlaygroundOpensOnAMovingCluster(t *testing.T) {
	tab := openPlayground(t)
	tab.holds("!viewer.playing") // with reduced motion
	tab.do(moving.Emulate(), chromedp.Reload())
	tab.attach()
	const controls = "all('button:not(.node), select, input').filter(e => e.offsetWidth).length"
	tab.holds(controls + " <= 9 && !all('.views')[0].offsetWidth && viewer.playing")
	tab.holds("all('.picture')[0].offsetHeight > 0.7 * innerHeight")
	tab.until("viewer.cursor.at > bench.now.stage.cursor + 1e6 && all('.stage .message').length")

	// A message stands still under the pointer.
	tab.holds(`new Promise(done => viewer.on('cursor', () => {
		all('.stage .message circle')[0]?.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }))
		if (all('.stage .message').length) done(!viewer.playing)
	}))`)
	tab.do(chromedp.Reload())
	tab.attach()

	// The time goes on after an action, until the others have elected a leader.
	tab.press(".node.leads", "[data-do=isolate]")
	tab.holds("viewer.playing")
	tab.value("all('.speed')[0].click(), all('.speed')[0].click()")
	tab.until("all('.node.leads').length === 2")

	tab.press("#hint", "#solve")
	tab.holds("!viewer.playing && all('#diagram')[0].getBoundingClientRect().width > 300")
	tab.press("#reset")
	tab.holds("viewer.playing && !all('.views')[0].offsetWidth")
	tab.press("#play", ".node.leads", "[data-do=pause]")
	tab.holds("!viewer.playing")
}

func TestPlaygroundActions(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#scenario", "outbox")
	tab.press("#unfold")
	tab.shows("header", "Money that leaves one bank", "Holds")
	const publish = `.message[aria-label^="Publish from"] .grip`
	tab.press(publish, "[data-do=drop]")
	tab.shows("header", "Claim broken")
	tab.shows("#marked", "bank 1 deletes message 1 from its outbox") // and not what it also does without the bug
	tab.press("#undo", publish, "[data-do=delay]", "#wait100", "#messages", "[data-do=choose]", "[data-do=deliver]")
	tab.shows("#deeds", "delay Publish from bank 1 to broker", "deliver Publish from bank 1 to broker")
	tab.holds("viewer.run.messages.find(m => m.name === 'Publish').arrives === viewer.cursor.at")

	tab.press("#reset")
	for _, pair := range [][3]string{
		{"crash", "restart", "down"}, {"pause", "resume", "paused"}, {"isolate", "reconnect", "cut-off"},
	} {
		tab.press("[data-node='3']", "[data-do="+pair[0]+"]", "#wait10")
		tab.holds("all('.node." + pair[2] + "').length === 1")
		tab.press("[data-node='3']", "[data-do="+pair[1]+"]", "#wait10")
		tab.holds("all('.node." + pair[2] + "').length === 0")
	}

	tab.value(`all('.link[data-key="1-3"]')[0].focus()`)
	tab.keys(" " + kb.Enter)
	tab.rest()
	tab.holds("all('.stage .link.cut').length === 1")
	tab.press("#wait100", ".stage .link.cut .mark", "[data-do=heal]")
	tab.holds("all('.stage .link.cut').length === 0")
	tab.holds("bench.now.stage.deeds.length === 8 && !bench.now.stage.deeds.some(d => d.missed)")

	tab.set("#scenario", "saga")
	tab.press("[data-action=next]")
	tab.shows("#event", "broker receives")
	tab.press("#hint", "#solve")
	tab.shows("header", "Claim broken", "neither completed nor undone")
	tab.shows("[data-node='5']", "orchestrator 1", "knows no order", "restarted at")
	tab.holds(`all('#lines .wrong').at(-1).getBoundingClientRect().bottom <=
		all('.side .scroller')[0].getBoundingClientRect().bottom + 1`)
	tab.inspect("saga")
	for _, target := range []string{".node.client", "[data-node='1']"} {
		tab.press(target)
		tab.shows("#menu", "Too late to act")
		tab.keys(kb.Escape)
	}
}

func TestPlaygroundKeepsWhatTheUserHasChosen(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#variant", "noUpToDateCheck")
	tab.press("#hint", "#solve", "#correct")
	tab.shows("header", "A committed entry is never lost.", "Holds")

	tab.navigate("history.back()")
	tab.set("#mistake", "")
	tab.shows("header", "A committed entry is never lost.", "Holds")
	tab.press("[data-run='1']")
	tab.shows("#verdict", "Claim broken")

	tab.set("#parameter-nodes", "5")
	tab.set("#seed", "2")
	tab.set("#variant", "staleLeaderRead")
	tab.press("#reset")
	tab.holds("bench.now.run.seed === 2 && viewer.run.servers.length === 5 && !bench.now.run.actions")
	tab.press("#hint", "#solve")
	tab.shows("#status", "original seed and parameters")
	tab.shows("#verdict", "Claim broken")
}

func TestPlaygroundKeepsCardsInTheirPlaces(t *testing.T) {
	tab := openPlayground(t)
	// Which of any two servers is further left and further up, and whether the clients are below them.
	const places = `(() => {
		const center = e => (r => [r.x + r.width / 2, r.y + r.height / 2])(e.getBoundingClientRect())
		const side = d => (Math.abs(d) < 12 ? 0 : Math.sign(d))
		const servers = all('.stage .node:not(.client)').map(center), clients = all('.stage .node.client').map(center)
		return servers.map(a => servers.map(b => [side(a[0] - b[0]), side(a[1] - b[1])])).join(' ') +
			clients.every(c => servers.every(s => c[1] > s[1]))
	})()`
	scenarios := slow.Or("raft dynamo", tab.value("all('#scenario option').map(o => o.value).join(' ')"))
	for scenario := range strings.FieldsSeq(scenarios) {
		tab.set("#scenario", scenario)
		tab.screenshot("places-" + scenario + "-before")
		if scenario == "dynamo" { // the replicas differ, since a write is on its way
			tab.holds(`new Set(all('.stage .node:not(.client)').map(e => e.textContent.includes('1 write'))).size === 2`)
		}
		before := tab.value(places)
		tab.press("#hint", "#solve")
		tab.screenshot("places-" + scenario + "-broken")
		after := tab.value(places)
		if after != before {
			t.Errorf("%s: the cards have moved from %s to %s", scenario, before, after)
		}
	}
}

func TestPlaygroundDrawsAShortDiagramAfterALongOne(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#hint", "#solve")
	tab.value(`self.heights = [], new MutationObserver(changes => heights.push(...changes.map(c => c.oldValue.split(' ')[3])))
		.observe(all('#diagram')[0], { attributeFilter: ['viewBox'], attributeOldValue: true })`)
	const level = ".views select"
	tab.set(level, "all")
	tab.value("all('#diagram')[0].closest('.scroller').scrollTop = 1e6")
	tab.rest()
	tab.set("#scenario", "lsm")
	tab.press("#unfold")
	tab.holds("heights.length > 0 && heights.every(h => h >= 0)")
}

func TestPlaygroundAddresses(t *testing.T) {
	tab := openPlayground(t)
	for address, want := range map[string]string{
		"nonsense":                          "can't be opened",
		"null":                              "names no scenario",
		`{"scenario":"<b>nothing</b>"}`:     `there is no scenario "<b>nothing</b>"`,
		`{"comparison":"nothing"}`:          "there is no comparison",
		`{"seedbed-playground":4}`:          "version 4 is too new",
		`{"scenario":"raft","mistake":"x"}`: "there is no injected bug",
	} {
		tab.navigate(fmt.Sprintf("location.hash = %q", url.PathEscape(address)))
		tab.shows("#status", want)
		tab.shows("header", "Can you break it?")
	}
	tab.navigate("location.hash = 'garbled'")
	tab.navigate("history.back()")
	tab.holds("location.hash !== '#garbled'")
	tab.navigate("history.forward()")
	tab.holds("location.hash === '#garbled'")

	for _, released := range [][]string{
		// Its verdict depends on the latencies of its seed. The module compatibility checks that its plan still fails.
		{"shrunk", "lock.noFence", "seed 250", "isolate resource"},
		{"first", "raft.staleLeaderRead", "seed 1244", ": violated", "node 1"},
	} {
		tab.openFrozen("ebdbc4f", released[0])
		expect(t, released[0], tab.value("bench.now.page.title + bench.now.page.plan"), released[1:]...)
	}

	tab.value("all('#handle-0-end')[0].focus()")
	tab.keys(kb.ArrowRight)
	tab.rest()
	tab.holds("bench.now.run.plan[0].for === '510ms'")
	tab.press("#more", "#plan button", "#close")
	tab.shows("header", "Holds", "Before")
	expect(t, "the address", tab.value("decodeURIComponent(location.hash)"), `"seedbed-playground":1`)
}

// openFrozen goes to an address that a release has written.
func (tab playTab) openFrozen(release, name string) {
	tab.t.Helper()
	address, err := os.ReadFile("../../../testdata/released/" + release + "/playground/" + name + ".url")
	if err != nil {
		tab.t.Fatal(err)
	}
	_, fragment, _ := strings.Cut(strings.TrimSpace(string(address)), "#")
	tab.navigate("location.hash = '" + fragment + "'")
}

func TestPlaygroundOpensAddressesOfVersion2(t *testing.T) {
	tab := openPlayground(t)
	for _, scenario := range []string{"lock", "outbox", "quorum", "raft", "saga"} {
		tab.openFrozen("723366e1", scenario)
		tab.holds("bench.now.run.scenario === '" + scenario + "'")
		tab.shows("#verdict", "Claim broken")
	}
	tab.openFrozen("723366e1", "comparison")
	tab.shows(".sliders", "50 ms (default 200)")
}

func TestPlaygroundSettings(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#more")
	accessible(t, tab.ctx)
	tab.set("#parameter-nodes", "99")
	tab.shows("#settings .said", "want a number from 1 to 9")
	tab.set("#parameter-nodes", "5")
	tab.set("#parameter-faults", "chaos")
	tab.set("#parameter-nodes", "3")
	tab.shows("#settings .said", "did not fit")

	tab.press("#close")
	tab.set("#scenario", "outbox")
	tab.press("#more", "#hunt")
	tab.shows("#verdict", "Claim broken")
	tab.holds("!bench.now.run.script && bench.now.run.plan.length < 5 && !all('#settings')[0].open")
}

// Expressions about the first chart of the comparison "retries".
const (
	linesAreApart = `(ends => ends.length === 4 && ends.every((a, i) => ends.slice(i + 1).every(b => Math.abs(a - b) > 2)))(
		all('#charts .chart:first-child .plot .series').map(line => line.getPointAtLength(line.getTotalLength()).y))`
	noLineFallsBeforeThePause = `all('#charts .chart:first-child .plot .series').every(line => {
		const pause = all('#charts .plot .band')[0].x.baseVal.value
		const points = Array.from({ length: 400 }, (_, length) => line.getPointAtLength(length))
		return points.filter(p => p.x < pause).every(p => p.y < points[0].y + 15)
	})`
)

// Chromium reports an error of a worker that was terminated while it loaded, when the next one has already begun.
func TestPlaygroundIgnoresTheErrorOfACanceledWorker(t *testing.T) {
	tab := openPlayground(t)
	got := tab.value(`(async () => {
		const workers = []
		self.Worker = class extends Worker {
			constructor(url) {
				super(url)
				workers.push(this)
			}
		}
		const { Simulator } = await import('seedbed/simulator.js')
		const simulator = new Simulator()
		simulator.ask({list: true}).catch(() => {})
		simulator.cancel()
		const next = simulator.ask({list: true})
		workers[0].dispatchEvent(new ErrorEvent('error', {message: 'importScripts has failed'}))
		return next.then(answer => answer.scenarios.map(s => s.id), String)
	})()`)
	expect(t, "the answer after the canceled one", got, "raft")
}

func TestPlaygroundComparisons(t *testing.T) {
	tab := openPlayground(t)
	const done = "all('#computing')[0].value.startsWith('Simulated')"
	tab.press("#to-comparisons")
	tab.shows("#comparisons h1", "Why does an outage outlive its cause?")
	if os.Getenv("SCREENSHOTS") != "" || slow.Enabled {
		tab.until(done)
		tab.inspect("lines")
		tab.holds(linesAreApart)
		tab.holds(noLineFallsBeforeThePause)
	}

	tab.set("#comparison", "migration") // which cancels the other one
	tab.until(done)
	tab.shows("#lesson", "After dual writes")
	tab.inspect("bars")
	before := tab.value("all('#charts')[0].innerText")
	tab.set("#slider-crashes", "2000")
	tab.set("#slider-crashes", "50")
	tab.until(done)
	tab.shows(".sliders", "50 ms (default 200)")
	tab.holds(fmt.Sprintf("all('#charts')[0].innerText !== %q && !all('#lesson')[0].innerText", before))
	expect(t, "the address", tab.value("decodeURIComponent(location.hash)"), `"settings":{"crashes":50}`)

	tab.navigate(`location.hash = '{"comparison":"migration","settings":{"nothing":1}}'`)
	tab.until("all('#computing')[0].value.includes('nothing')")
	tab.set("#slider-crashes", "2000")
	tab.until(done)

	tab.press("#to-claims")
	tab.shows("header", "Can you break it?")
}

func TestPlaygroundKeepsALargeSeedExact(t *testing.T) {
	const seed = "18446744073709551613"
	tab := openPlayground(t)
	tab.set("#seed", seed)
	expect(t, "the address", tab.value("decodeURIComponent(location.hash)"), ":"+seed+",")
	tab.set("#seed", "2")
	tab.navigate("history.back()")
	tab.holds("all('#seed')[0].value === '" + seed + "'")
}
