package browser

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// doubleClick clicks twice at one place. The page has time to change in between, as it has with a person.
func (tab playTab) doubleClick(selector string) {
	tab.t.Helper()
	x, y := tab.center(selector)
	for count := 1; count <= 2; count++ {
		tab.do(chromedp.MouseClickXY(x, y, chromedp.ClickCount(count)))
		tab.rest()
	}
}

func TestDoubleClickActsOnce(t *testing.T) {
	tab := openPlayground(t)
	tab.doubleClick("#hint")
	tab.holds("!bench.now.run.actions")
	tab.doubleClick("#unfold")
	tab.shows("#unfold", "Hide details")

	tab.press(".node[title='client 1']")
	tab.doubleClick("[data-do='write x']") // a menu of servers takes its place
	tab.holds("!bench.now.run.actions")
	tab.set("#scenario", "quorum")
	tab.set("#variant", "noWriteBack")
	tab.press("#hint")
	tab.doubleClick("#solve")
	tab.shows("#verdict", "Claim broken")

	tab.doubleClick("#undo")
	tab.holds("bench.now.run.actions.length === 5")
	tab.value("all('.deeds')[0].open = true")
	tab.doubleClick("#deeds .square")
	tab.holds("bench.now.run.actions.length === 4")
}

func TestDoubleClickStillWaitsTwiceAndOpensMenus(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#unfold")
	for _, anchor := range []string{".node.leads", "#messages"} {
		tab.doubleClick(anchor)
		tab.holds("all('#menu:popover-open').length === 1")
		tab.value("all('#menu')[0].hidePopover()")
	}
	tab.doubleClick("#wait10")
	tab.holds("viewer.cursor.at === bench.now.stage.cursor + 20e6")
	tab.doubleClick(".speed")
	tab.shows(".speed", "16×")
}

func TestClickOnAHandleLeavesItsFault(t *testing.T) {
	tab := openPlayground(t)
	tab.openFrozen("ebdbc4f", "first")
	tab.value("self.before = bench.now")
	tab.doubleClick("#handle-0-end")
	tab.holds("bench.now === before")
}
