package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/chromedp/chromedp"
)

// withFile returns a directory with the command, and with a text as run.json.
func withFile(t *testing.T, text string) userModule {
	t.Helper()
	if err := archive(); err != nil {
		t.Fatal(err)
	}
	m := userModule{t, t.TempDir()}
	if err := os.Symlink(filepath.Join(room, "bin", "seedbed-"+runtime.GOOS+"-"+runtime.GOARCH), filepath.Join(m.dir, "seedbed")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(m.dir, "run.json"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return m
}

// openWhatIf serves run.json.
func (m userModule) openWhatIf() playTab {
	tab := openPlayTab(m.t, m.serve("What if: seedbed serve run.json"))
	tab.attachWhatIf()
	return tab
}

func (tab playTab) attachWhatIf() {
	tab.t.Helper()
	tab.value("Object.assign(self, await import('seedbed/whatif.js'), {all: s => [...document.querySelectorAll(s)]})")
	tab.value("self.bench = revision")
	tab.rest()
}

// openStored serves the stored failure of an injected bug, as a list of steps.
func openStored(t *testing.T, mistake string) (playTab, userModule) {
	t.Helper()
	text, err := os.ReadFile("../../search/explore/testdata/repros/" + mistake + ".repro.json")
	if err != nil {
		t.Fatal(err)
	}
	m := withFile(t, string(text))
	tab := m.openWhatIf()
	if tab.value("revision.now.listed") != "true" {
		tab.press("#list")
	}
	return tab, m
}

// downloadRepro presses that button, and returns the text of the file.
func (tab playTab) downloadRepro() string {
	tab.t.Helper()
	tab.value("URL.createObjectURL = blob => (self.file = blob, ''), HTMLAnchorElement.prototype.click = () => {}")
	tab.press("#more", "#repro", "#close")
	return tab.value("file.text()")
}

// removeEachFault checks that the crashes and restarts which are left have their times.
func (tab playTab) removeEachFault() {
	tab.t.Helper()
	const outages = `viewer.run.data.lines.filter(l => l.step && ['crash', 'boot'].includes(viewer.run.event(l.event)?.kind))
		.map(l => [viewer.run.event(l.event).kind, viewer.run.event(l.event).node, l.at].join())`
	tab.holds("(self.saved = " + outages + ").length > 1")
	for i := 1; tab.value(fmt.Sprint("all('#faults li').length >= ", i)) == "true"; i++ {
		fault := fmt.Sprintf("#faults li:nth-child(%d)", i)
		if tab.value(fmt.Sprintf("all(%q)[0].hidden", fault)) == "true" { // a part of a fault, which is folded
			continue
		}
		removed := tab.value(fmt.Sprintf("/the crash of node (\\d)/.exec(all(%q)[0].innerText)?.[1]", fault))
		tab.press(fault + " [data-do=remove]")
		lacking := tab.value(fmt.Sprintf("saved.filter(o => o.split(',')[1] !== %q && !%s.includes(o))", removed, outages))
		if lacking != "" {
			tab.t.Errorf("%s: the run lacks %s, and has %s", tab.value("JSON.stringify(revision.now.deeds.at(-1))"), lacking, tab.value(outages))
		}
		tab.press("#undo")
	}
}

func TestWhatIfKeepsTheTimesOfOtherFaults(t *testing.T) {
	for _, mistake := range []string{"raft.ackBeforeFsync", "raft.readIndexNoTermCommit"} {
		tab, _ := openStored(t, mistake)
		tab.removeEachFault()
	}
}

func TestWhatIfNamesACrashThatAChangePrevents(t *testing.T) {
	tab, _ := openStored(t, "raft.ackBeforeFsync")
	node := tab.value("viewer.run.events.find(e => e.kind === 'crash').node")
	tab.value("viewer.openStep(1)")
	tab.press(".cluster [data-node='"+node+"']", "#menu [data-do=crash]")
	tab.shows("#deeds", "Also: the crash of node "+node, "no longer happens")
	tab.screenshot("what-if-also")
}

func TestFileOfThePlaygroundIsOneRunInEachCommand(t *testing.T) {
	found := openPlayground(t)
	found.press("#more")
	found.set("#mistake", "raft.ackBeforeFsync")
	found.set("#seed", "7")
	found.set("#parameter-clients", "3")
	found.press("#hunt")
	const events = "viewer.run.events.map(e => [e.kind, e.node, e.at]).join(' ')"
	want := found.value(events)

	m := withFile(t, found.downloadRepro())
	expect(t, "replay", m.shell("./seedbed replay run.json --html run.html"), "event for event")
	if openRun(t, "file://"+filepath.Join(m.dir, "run.html")).value(events) != want {
		t.Error("replay shows another run")
	}
	tab := m.openWhatIf()
	if tab.value(events) != want {
		t.Error("serve shows another run")
	}
	tab.screenshot("what-if-unlisted")

	tab.press("#list")
	tab.shows("#deeds", "shorten the failure")
	tab.holds("revision.now.listed && !all('#list').length")
	tab.removeEachFault()
}

func TestChangedFailureReplaysAsItWasSaved(t *testing.T) {
	tab, m := openStored(t, "raft.readIndexNoTermCommit")
	tab.value("viewer.openStep(viewer.run.data.lines.findLast(l => l.step).step - 1)")
	bystander := tab.value("all('.cluster .node:not(.client, .buggy)')[0].dataset.node")
	tab.press(".cluster [data-node='"+bystander+"']", "#menu [data-do=crash]", "#save")
	tab.shows("header", "Violated")
	expect(t, "replay", m.shell("./seedbed replay repros/*"), "the run is the same as the saved one")
}

func TestWhatIfKeepsItsFaultsAndItsComparison(t *testing.T) {
	tab, _ := openStored(t, "raft.readIndexNoTermCommit")
	tab.holds("(self.count = all('#faults li').length) > 1")
	tab.press("#faults li:last-child [data-do=remove]")
	tab.shows("header", "Holds")
	tab.holds("all('#faults li').length === count - 1")
	faults := tab.value("all('#faults')[0].innerText")

	tab.do(chromedp.Reload())
	tab.attachWhatIf()
	tab.holds(fmt.Sprintf("all('#faults')[0].innerText === %q", faults))
	tab.press("[data-run='1']")
	tab.shows("header", "Violated")
	tab.press("[data-run='0']", "#reset")
	tab.holds("!all('[data-run]').length")
}
