package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"seedbed.example/internal/dev/slow"
)

// moving is a laptop on which the playground plays.
var moving = Screen{"laptop", 1366, 657, "light", true}

// flaws is an expression that lists what makes the picture of the cluster, the menus and the diagram hard to read.
const flaws = `(() => {
	const found = [], box = e => e.getBoundingClientRect(), cards = all('.stage .card')
	const inside = (p, r, margin) =>
		p.x > r.left + margin && p.x < r.right - margin && p.y > r.top + margin && p.y < r.bottom - margin
	const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
	for (const path of all('.stage .wire, .stage .chosen path, .stage .message path')) {
		const points = Array.from({ length: 41 }, (_, i) =>
			DOMPoint.fromPoint(path.getPointAtLength(path.getTotalLength() * i / 40)).matrixTransform(path.getScreenCTM()))
		const crossed = cards.find(card => points.some(p => inside(p, box(card), 5)))
		if (crossed) found.push('an arrow crosses ' + crossed.title)
	}
	const stage = box(all('.stage')[0])
	for (const [i, card] of cards.entries()) {
		if (cards.slice(i + 1).some(other => meet(box(card), box(other)))) found.push('a card covers ' + card.title)
		if (all('.traffic rect').some(label => meet(box(label), box(card)))) found.push('a label covers ' + card.title)
		if (box(card).right > stage.right || box(card).bottom > stage.bottom) found.push(card.title + ' is outside')
		if ([...card.querySelectorAll('.inside *')].some(e => box(e).right > box(card).right)) {
			found.push('the text of ' + card.title + ' is wider than its card')
		}
	}
	const picture = all('.picture .scroller')[0]
	if (picture.scrollHeight > picture.clientHeight + 1) found.push('the picture scrolls')
	const ruler = document.createElement('canvas').getContext('2d')
	for (const menu of all('select').filter(e => e.offsetWidth)) {
		ruler.font = getComputedStyle(menu).font
		const text = menu.selectedOptions[0].text
		if (ruler.measureText(text).width > menu.clientWidth - 22) found.push('the menu cuts off ' + text)
	}
	for (const label of all('#diagram text, .lanes span, .timeline text').filter(e => e.textContent.endsWith('…'))) {
		found.push('cut off: ' + label.textContent)
	}
	return found.join('; ')
})()`

// isLegible checks a page on a laptop and a phone. With SCREENSHOTS set to a directory, it leaves pictures there.
func (tab runTab) isLegible(name string) {
	tab.t.Helper()
	for _, screen := range []Screen{Screens[2], Screens[0]} {
		tab.do(screen.Emulate(), Settle())
		tab.value("scrollTo(0, 0)")
		tab.screenshot(name + "-" + screen.Name)
		fits(tab.t, tab.ctx, screen)
		if found := tab.value(flaws); found != "" {
			tab.t.Errorf("%s, %s: %s", name, screen.Name, found)
		}
	}
}

func (tab runTab) screenshot(name string) {
	tab.t.Helper()
	dir := os.Getenv("SCREENSHOTS")
	if dir == "" {
		return
	}
	picture, err := chromedp.Run(tab.ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, name+".png"), picture, 0o644)
	}
	if err != nil {
		tab.t.Fatal(err)
	}
}

func TestEverySystemIsLegible(t *testing.T) {
	tab := openPlayground(t)
	scenarios := strings.Fields(tab.value("all('#scenario option').map(o => o.value).join(' ')"))
	if len(scenarios) != 14 {
		t.Fatalf("the playground has the systems %v", scenarios)
	}
	for _, scenario := range scenarios {
		tab.set("#scenario", scenario)
		variants := strings.Fields(tab.value("all('#variant option').map(o => o.value).join(' ')"))
		faulty := variants[:len(variants)-1]
		for i, variant := range slow.Or(faulty[:1], faulty) {
			name := scenario
			if i > 0 {
				name += "." + variant
			}
			tab.value("bench.start('" + scenario + "', '" + variant + "')")
			tab.rest()
			tab.holds("all('.picture')[0].offsetWidth > 0.95 * innerWidth && all('.stage .dot:not(.client)').length === 0")
			tab.isLegible(name + "-first")
			tab.value("bench.solve()")
			tab.rest()
			tab.shows("#verdict", "Claim broken")
			tab.isLegible(name + "-broken")
			at := tab.value("viewer.cursor.at")
			tab.press("#correct")
			tab.shows("header", "Holds", "Instead: ")
			tab.holds("viewer.cursor.at === Math.min(viewer.run.end, " + at + ")")
			tab.screenshot(name + "-correct")
		}
	}
}

func TestPagesOfFailuresAreLegible(t *testing.T) {
	quick := []string{"README", "saga.compOvertakes"}
	long := append(quick, "raft.commitOldTerm", "paxos.acceptKeepsPromise", "dynamo.sloppyQuorum", "lock.noFence")
	for _, mistake := range slow.Or(quick, long) {
		tab := openRun(t, pageWithNeeds(t, mistake))
		tab.shows("#needs", "The failure needs")
		tab.shows("#marked", "The bug: ")
		tab.isLegible("page-" + mistake)
	}
}

func TestCheckOfLegibilityFindsAnArrowAcrossACard(t *testing.T) {
	tab := openRun(t, reproPage(t, "README"))
	tab.value("all('.stage .wire')[0].setAttribute('d', `M0 0L${2 * all('.stage .card')[0].offsetLeft + 40} " +
		"${2 * all('.stage .card')[0].offsetTop + 40}`)")
	expect(t, "flaws", tab.value(flaws), "an arrow crosses node 1")
}
