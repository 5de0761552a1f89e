package browser

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"seedbed.example/internal/teach/compare"
)

func TestFailuresOfWeakerSettingsHaveReproFiles(t *testing.T) {
	tab := openPlayground(t)
	for _, scenario := range []string{"primarybackup", "quorum"} {
		tab.set("#scenario", scenario)
		tab.press("#more")
		tab.shows("#no-repro", "Find a failure")
		tab.value("all('#no-repro')[0].scrollIntoView()")
		tab.screenshot("no-repro")
		tab.press("#hunt")
		tab.shows("#verdict", "Claim broken")
		expect(t, scenario, withFile(t, tab.downloadRepro()).shell("./seedbed replay run.json"), "linearizability", "event for event")
		tab.press("#correct")
		tab.shows("#verdict", "Holds")
	}
}

func TestSearchUsesTheSettingsOrRefusesThem(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#more")
	tab.set("#parameter-nodes", "five")
	tab.press("#hunt")
	tab.shows("#settings .said", "nodes", "five")
	tab.holds("all('#settings')[0].open && !bench.now.failed && all('#parameter-nodes')[0].value === 'five'")
	tab.screenshot("refused")

	tab.set("#parameter-nodes", "3")
	tab.set("#parameter-clients", "4")
	tab.set("#parameter-tuning", "small")
	const settings = "all('#parameters .field').map(e => e.value).join()"
	for _, mistake := range []string{"raft.quorumOffByOne", "raft.noUpToDateCheck"} {
		tab.set("#mistake", mistake)
		want := tab.value(settings)
		tab.press("#hunt")
		tab.holds("bench.now.failed && bench.now.run.parameters.tuning === 'small' && viewer.run.nodes.filter(n => n.client).length === 4")
		tab.press("#more")
		tab.holds(fmt.Sprintf("%s === %q", settings, want))
	}
}

func TestFoundFailureCanBeSeenWithoutTheBug(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#variant", "noUpToDateCheck")
	tab.press("#more", "#hunt")
	tab.shows("#status", "default tuning")
	plan := tab.value("JSON.stringify(bench.now.run.plan)")
	tab.press("#correct")
	tab.shows("#verdict", "Holds")
	tab.holds(fmt.Sprintf("!bench.now.run.mistake && JSON.stringify(bench.now.run.plan) === %q", plan))
	tab.screenshot("found-without-the-bug")
	tab.press("[data-run='1']")
	tab.shows("#verdict", "Claim broken")
}

func TestBadgeOfABugHasItsColorInTheViolation(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#scenario", "paxos")
	tab.press("#hint", "#solve")
	tab.screenshot("badge")
	tab.holds("all('#lines .wrong .mark').length > 0")
	tab.holds("all('#lines .mark').every(e => getComputedStyle(e).backgroundColor !== 'rgba(0, 0, 0, 0)')")
}

func TestStartSaysWhichSettingDoesNotFit(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#more")
	tab.set("#parameter-clients", "1")
	tab.shows("#settings .said", "client 2 sends it, but the parameter clients is 1: want at least 2")
}

func TestReloadKeepsTheViewWithoutTheBug(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#hint", "#solve", "#correct")
	const view = `[viewer.cursor.at, all('header')[0].innerText, all('.stage .node').map(e => e.innerText), all('.stage .message').map(e => e.ariaLabel),
		all('.views')[0].offsetWidth].join()`
	want := tab.value(view)
	tab.do(chromedp.Reload())
	tab.attach()
	expect(t, "the view", tab.value(view), want)
}

// The command has no sliders. So it is compared with a slider that has come back, and its code with one that has not.
func TestComparisonHasTheFiguresOfTheCommand(t *testing.T) {
	tab := openPlayground(t)
	tab.navigate(`location.hash = '{"comparison":"migration"}'`)
	barsAt := func(crashes string) string {
		tab.set("#slider-crashes", crashes)
		tab.until("all('#computing')[0].value.startsWith('Simulated')")
		return tab.value("all('#charts dd div').map(e => e.lastChild.textContent.replace(',', '')).join(' ')")
	}

	figure, err := compare.Draw("migration", 1, compare.Settings{"crashes": 50}, func(compare.Figure) {})
	if err != nil {
		t.Fatal(err)
	}
	var native []string
	for _, chart := range figure.Charts {
		for row := range chart.X.Names {
			for _, series := range chart.Series {
				native = append(native, fmt.Sprint(series.Points[row][1]))
			}
		}
	}
	moved := barsAt("50")
	if moved != strings.Join(native, " ") {
		t.Errorf("the page has %s, and the code of the command %s", moved, native)
	}

	var printed struct{ Results []compare.MigrationResult }
	if err := json.Unmarshal([]byte(withFile(t, "").shell("./seedbed compare migration --format json")), &printed); err != nil {
		t.Fatal(err)
	}
	var differ, totals string
	for _, m := range printed.Results {
		differ += fmt.Sprint(m.Differ, " ")
		totals += fmt.Sprint(m.Rows, " ", m.Writes, " ")
	}
	back := barsAt("200")
	if back != strings.TrimSpace(differ+totals) || back == moved {
		t.Errorf("the page has %s, after %s, and the command %s", back, moved, differ+totals)
	}
}
