package explain_test

import (
	"regexp"
	"testing"
	"time"

	"seedbed.example/internal/faults"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/runner"
	"seedbed.example/sim"
)

func TestShortFormKeepsTheLastDecisionsOfALongStory(t *testing.T) {
	// Two nodes pass a message back and forth, and one logs each that it receives.
	inShort := func(rounds int) string {
		run := recordedRun(t, faults.Plan{}, func(w *sim.World) runner.Setup {
			round := 0
			addMember(w, "a", member{
				start: func(m *member) { m.env.Send(2, Next{}) },
				receive: func(m *member, from sim.NodeID, _ sim.Message) {
					round++
					m.env.Log("decides %c", 'A'+round-1)
					if round == rounds {
						w.Violate("test", "", "too many")
					}
					m.env.Send(from, Next{})
				},
			})
			addMember(w, "b", member{receive: func(m *member, from sim.NodeID, _ sim.Message) { m.env.Send(from, Next{}) }})
			return runner.Setup{Span: time.Minute}
		})
		return explain.Run(run).InShort(run)
	}
	short := inShort(20)
	want := regexp.MustCompile(`\A\(This leaves out 6 such steps.*\n` +
		` +14 +\S+ +a: decides G\n(.* a: decides .\n){12} +40 .* !! a: decides T\n\z`)
	if !want.MatchString(short) {
		t.Errorf("got:\n%s", short)
	}
	short = inShort(5)
	if short != "" {
		t.Errorf("a story of 10 steps has the short form:\n%s", short)
	}
}
