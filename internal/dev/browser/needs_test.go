package browser

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// hiddenNeeds counts the needed faults that are not in sight as a whole.
const hiddenNeeds = `all('#needs strong').map(label => label.parentElement.getBoundingClientRect()).filter(r =>
	!r.height || r.bottom > all('#needs')[0].getBoundingClientRect().bottom + 1).length`

func openLeaseClock(t *testing.T) (runTab, *explain.Explanation) {
	t.Helper()
	scenario, r := reproRun(t, "raft.leaseClock")
	return openListed(t, scenario, r)
}

func TestHeadingShowsEachNeededFaultOrCountsTheRest(t *testing.T) {
	tab, explanation := openLeaseClock(t)
	abridged := false
	for _, screen := range []Screen{{Name: "720p", Width: 1280, Height: 720, Scheme: "light"}, Screens[2]} {
		tab.do(screen.Emulate(), Settle())
		tab.screenshot("needs-" + screen.Name)
		hidden := tab.value(hiddenNeeds)
		if hidden == "0" {
			tab.holds("!all('#needs button')[0]?.offsetWidth")
			continue
		}
		abridged = true
		tab.shows("#needs button", hidden+" more fault")
		accessible(t, tab.ctx)
		tab.click("#needs button")
		tab.screenshot("all-needs-" + screen.Name)
		tab.holds(hiddenNeeds + " === 0")
		for _, fault := range explanation.Needs.Faults {
			tab.shows("#needs", fault.Label+" "+strings.ReplaceAll(fault.Text, "\n", " "))
		}
		fits(t, tab.ctx, screen)
		tab.click("#needs button")
		tab.holds(hiddenNeeds + " === " + hidden)
	}
	if !abridged {
		t.Error("each screen has room for all faults of this run, so the test needs a run with more")
	}
}

// A lateRenewer fails if the timer that renews its lease fires too late.
type lateRenewer struct{}

func (lateRenewer) Receive(sim.NodeID, sim.Message) {}

func (lateRenewer) Start(env sim.Env) {
	env.After(100*time.Millisecond, func() { env.Always("the lease is renewed in time", env.Elapsed() < 300*time.Millisecond) })
}

// A list of steps has no event for a pause, but only a timer that fires late.
func TestPageDrawsTheNeededPauseOfAListOfSteps(t *testing.T) {
	s := runner.New("lease", func(w *sim.World) runner.Setup {
		w.AddNode("holder", func() sim.Node { return lateRenewer{} })
		return runner.Setup{Faults: "crash"}
	})
	pause := faults.Entry{At: 50 * time.Millisecond, For: time.Second, Fault: faults.Pause{Node: 1}}
	r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{pause}})
	if err != nil {
		t.Fatal(err)
	}
	tab, _ := openListed(t, s, r)
	tab.shows("#needs", "holder is paused, so its timer fires")
	tab.shows(".timeline .trouble", "holder is paused")
	tab.holds("all('#diagram .bar.pause').length === 1")
	for at, paused := range map[string]string{"99e6": "0", "101e6": "1", "299e6": "1", "viewer.run.end": "0"} {
		tab.value("viewer.seek(" + at + ")")
		tab.holds("all('.stage .node.paused').length === " + paused)
	}
}
