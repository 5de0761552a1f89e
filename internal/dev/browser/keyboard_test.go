package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// tabTo presses Tab until an element has the focus. It fails if that takes more than some presses.
func (tab runTab) tabTo(selector string, most int) {
	tab.t.Helper()
	for range most {
		tab.keys(kb.Tab)
		if tab.value(fmt.Sprintf("document.activeElement.matches(%q)", selector)) == "true" {
			return
		}
	}
	tab.t.Fatalf("%d presses of Tab don't reach %s", most, selector)
}

// enter presses Enter on an element, and checks that a control has the focus afterwards.
func (tab playTab) enter(selector, next string) {
	tab.t.Helper()
	tab.value(fmt.Sprintf("all(%q)[0].focus()", selector))
	tab.keys(kb.Enter)
	tab.rest()
	tab.holds(fmt.Sprintf("(e => e.matches(%q) && e.checkVisibility() && !e.disabled || e.outerHTML.slice(0, 80))(document.activeElement)", next))
}

func TestEachListIsOneStopForTheKeyboard(t *testing.T) {
	tab, _ := openLeaseClock(t)
	tab.holds("all('#lines button').length > 50")
	tab.tabTo("#lines [aria-current=step]", 8)
	tab.screenshot("keyboard")
	tab.keys(kb.Home + kb.ArrowDown + kb.Enter)
	tab.holds("all('#lines button')[1].ariaCurrent === 'step'")
	tab.keys(kb.End + kb.ArrowUp + kb.Enter)
	tab.holds("all('#lines button').at(-2).ariaCurrent === 'step'")

	tab.tabTo(".node", 6)
	tab.keys(kb.ArrowDown)
	tab.holds("document.activeElement.dataset.node === '2'")
	tab.value("viewer.open('Operations')")
	tab.tabTo(".operations td button", 6)
	tab.tabTo("#play", 2)
}

func TestPlaygroundHasFewStopsForTheKeyboard(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#hint", "#solve")
	tab.value("all('#correct')[0].focus()")
	tab.tabTo(".link", 10)
	tab.tabTo(".node", 1)
	tab.tabTo("#play", 10)
}

func TestFocusOutlivesItsControl(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#variant", "correct") // whose hint has no button "Show me"
	tab.enter("#hint", "button")

	tab.set("#variant", "staleLeaderRead")
	tab.press("#unfold") // so that the list of actions stays when the claim holds again
	tab.enter("#hint", "#solve")
	tab.enter("#solve", "#correct")
	tab.value("all('.deeds')[0].open = true")
	for _, next := range []string{"#deeds .square", "#deeds .square", ".deeds summary"} {
		tab.enter("#deeds .square", next)
	}

	tab.set("#scenario", "raft")
	tab.enter("#answer", ".wait button") // and is disabled, since nothing else waits for an answer

	tab.openFrozen("ebdbc4f", "first")
	tab.press("#more")
	tab.enter("#plan button", "#settings *")
}

func TestFocusOutlivesTheControlsOfARun(t *testing.T) {
	tab := openRun(t, reproPage(t, "quorum.noWriteBack"))
	tab.value("all('[data-action=cause]')[0].focus()")
	for tab.value("all('[data-action=cause]')[0].disabled") == "false" {
		tab.keys(kb.Enter)
	}
	tab.do(Settle())
	tab.holds("document.activeElement.matches('.transport :enabled')")
}
