package explore_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

type question struct{ N int }

// questions returns a scenario whose client records what record makes of each answer. A test completes its setup.
func questions(record func(*sim.Process, question), complete func(*sim.World, *runner.Setup)) *runner.Scenario {
	return runner.New("questions", func(w *sim.World) runner.Setup {
		server := w.Serve("server", func(p *sim.Process) {
			for {
				from, m, _ := p.Receive(sim.MaxTime)
				p.Send(from, m)
			}
		})
		w.Go("client", func(p *sim.Process) {
			for n := range 3 {
				answer, err := p.Call(server, question{n}, time.Second)
				if err == nil {
					record(p, answer.(question))
				}
			}
		})
		setup := runner.Setup{Faults: "calm"}
		complete(w, &setup)
		return setup
	})
}

// expectUnknown fails unless a search is unknown for a reason with some words. Without words, it must hold.
func expectUnknown(t *testing.T, name string, h explore.Hunt, words string) {
	t.Helper()
	verdict, why := run(t, h).Facts().Verdict()
	want := checkers.Unknown
	if words == "" {
		want = checkers.Holds
	}
	if verdict != want || !strings.Contains(why.Text, words) {
		t.Errorf("%s: got %s (%v), want %s (%s)", name, verdict, why, want, words)
	}
}

func TestAnswersThatNothingJudgesAreUnknown(t *testing.T) {
	const unjudged = "nothing has judged the answers"
	for name, test := range map[string]struct {
		record func(*sim.Process, question)
		want   string
	}{
		"of a store":    {func(p *sim.Process, _ question) { p.Invoke(history.Input{F: history.Read}).OK(history.Output{}) }, unjudged},
		"of own types":  {func(p *sim.Process, q question) { p.Invoke("ask").OK(q) }, unjudged},
		"all the same":  {func(p *sim.Process, _ question) { p.Invoke("ping").OK("pong") }, ""},
		"an assertion":  {func(p *sim.Process, q question) { p.Invoke("ask").OK(q); p.Always("it is small", q.N < 3) }, ""},
		"none recorded": {func(*sim.Process, question) {}, ""},
	} {
		s := questions(test.record, func(*sim.World, *runner.Setup) {})
		expectUnknown(t, name, explore.Hunt{Scenario: s, Seeds: 2}, test.want)
	}
}

func TestKindOfMessageThatIsNeverSentIsUnknown(t *testing.T) {
	for way, name := range map[string]func(*sim.World, *runner.Setup, string){
		"Setup.Kinds": func(_ *sim.World, s *runner.Setup, kind string) { s.Kinds = []string{kind} },
		"AtSend":      func(w *sim.World, _ *runner.Setup, kind string) { w.AtSend(1, 1, kind, func(time.Duration) {}) },
		"Impose": func(w *sim.World, _ *runner.Setup, kind string) {
			w.Network().Impose(network.Condition{Kinds: []string{kind}, Ordered: true})
		},
	} {
		for kind, want := range map[string]string{"question": "", "qestion": `no message of the kind "qestion" was sent`} {
			s := questions(func(*sim.Process, question) {}, func(w *sim.World, s *runner.Setup) { name(w, s, kind) })
			expectUnknown(t, way, explore.Hunt{Scenario: s, Seeds: 2}, want)
		}
	}
}

func TestSweepAimsFaultsAtActions(t *testing.T) {
	s := questions(func(*sim.Process, question) {}, func(_ *sim.World, s *runner.Setup) {
		s.Faults = ""
		s.Actions = map[string]func(*sim.Process){"backup": func(p *sim.Process) {
			_, err := p.Call(1, "backup", time.Second)
			p.Always("the backup succeeds", err == nil)
		}}
	})
	report := run(t, explore.Hunt{Scenario: s, Strategy: "sweep", KeepGoing: true})
	if len(report.Failures) == 0 || report.Runs != report.Sweep.Runs {
		t.Errorf("%d failures in %d of %d runs: want some, and all runs", len(report.Failures), report.Runs, report.Sweep.Runs)
	}
}

func TestSweepThatSkipsAnActionIsUnknown(t *testing.T) {
	s := questions(func(*sim.Process, question) {}, func(_ *sim.World, s *runner.Setup) {
		s.Faults = ""
		s.Actions = map[string]func(*sim.Process){
			"backup":  func(p *sim.Process) { p.Sleep(10 * time.Second) },
			"restore": func(*sim.Process) {},
		}
	})
	expectUnknown(t, "sweep", explore.Hunt{Scenario: s, Strategy: "sweep"}, `has not carried out the action "restore"`)
}
