package browser

import (
	"fmt"
	"testing"
)

func TestShrinkSaysWhatItHasDoneAndCanBeUndone(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#hint", "#solve", "#more", "#shrink")
	tab.shows("#status", "The failure needs all 3 actions.")
	tab.holds("!all('#settings')[0].open")

	tab.value("viewer.seek(1500e6)")
	tab.press(".stage [data-node='3']", "[data-do=pause]", ".stage [data-node='2']", "[data-do=pause]")
	const actions = "JSON.stringify(bench.now.run.actions)"
	before := tab.value(actions)
	tab.press("#more", "#shrink")
	tab.shows("#status", "5 actions → 3")
	tab.screenshot("shrunk")
	tab.press("#undo")
	tab.holds(fmt.Sprintf("%s === %q", actions, before))
	tab.press("#undo")
	tab.holds("bench.now.run.actions.length === 4")
}

func TestUndoBringsBackAnActionThatACrossHasRemoved(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#scenario", "saga")
	tab.press("#hint", "#solve")
	tab.value("all('.deeds')[0].open = true")
	tab.press("#deeds .square")
	tab.holds("bench.now.run.actions.map(a => a.do).join() === 'restart'")
	tab.press("#undo")
	tab.holds("bench.now.run.actions.map(a => a.do).join() === 'crash,restart'")
}

func TestButtonLeadsBackToTheBug(t *testing.T) {
	tab := openPlayground(t)
	roundTrip := func(label string) {
		t.Helper()
		const events = "JSON.stringify(bench.now.page.events)"
		broken := tab.value(events)
		tab.press("#correct")
		tab.shows("#faulty", label)
		tab.press("#faulty")
		tab.shows("#verdict", "Claim broken")
		if tab.value(events) != broken {
			t.Errorf("%q leads to another run", label)
		}
	}
	tab.press("#hint", "#solve")
	roundTrip("With the bug")
	tab.set("#scenario", "quorum")
	tab.press("#hint", "#solve")
	roundTrip("With weaker settings")
	tab.set("#scenario", "outbox")
	tab.press("#more", "#hunt")
	roundTrip("With the bug")
}

func TestStopKeepsTheFailureSoFar(t *testing.T) {
	tab := openPlayground(t)
	// The observer presses Stop before the page can get another answer of the simulator.
	stopAt := func(words string) (status string) {
		t.Helper()
		tab.set("#scenario", "outbox")
		tab.press("#more")
		tab.value(fmt.Sprintf(`new MutationObserver((_, observer) => {
			if (!all('#status')[0].value.includes(%q)) return
			observer.disconnect()
			self.stoppedAt = all('#status')[0].value
			all('#hunt')[0].click()
		}).observe(all('#status')[0], { childList: true })`, words))
		tab.press("#hunt")
		tab.holds("bench.now.failed && !all('#settings')[0].open")
		tab.shows("#status", "fails", "Stopped")
		return tab.value("self.stoppedAt")
	}
	stopAt("Looking for a smaller run")
	found := tab.value("bench.now.run.plan.length")

	status := stopAt("left so far")
	expect(t, "the status", status, ": "+tab.value("bench.now.run.plan.length")+" fault")
	tab.holds("bench.now.run.plan.length <= " + found)

	// How far a shrink comes depends on the speed of the computer.
	tab.press("#more", "#shrink")
	tab.holds(`/faults? → \d|no failure with fewer than|without any fault/.test(all('#status')[0].value)`)
}

func TestSearchCanBeStoppedOutsideOfTheSettings(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#variant", "correct") // so the search has no end
	tab.click("#more")
	tab.click("#hunt")
	tab.click("#close")
	tab.until("all('#status')[0].value.includes('so far')")
	if tab.value("all('#stop').length") == "0" {
		t.Fatal("the page has no button that stops the search")
	}
	for _, screen := range []Screen{Screens[2], Screens[0]} {
		tab.do(screen.Emulate(), Settle())
		tab.screenshot("searching-" + screen.Name)
		tab.holds("(r => r.width > 0 && r.top >= 0 && r.right <= innerWidth)(all('#stop')[0].getBoundingClientRect())")
	}
	tab.press("#stop")
	tab.shows("#status", "Stopped after", "runs")
	tab.holds("!all('#stop')[0].offsetWidth")
}
