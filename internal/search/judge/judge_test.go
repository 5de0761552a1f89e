package judge_test

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A register refuses the operations for which refuses returns an error.
type register struct {
	value   *history.Output
	refuses func(history.Input) error
}

func (r register) Do(in history.Input) (history.Output, error) {
	if err := r.refuses(in); err != nil {
		return history.Output{}, err
	}
	if in.F == history.Read {
		return *r.value, nil
	}
	*r.value = history.Output{Value: in.Value, Found: true}
	return history.Output{}, nil
}

// hunt returns the facts of some runs with crashes.
func hunt(t *testing.T, runs uint64, refuses func(*sim.World, history.Input) error) *judge.Facts {
	s := runner.New("register", func(w *sim.World) runner.Setup {
		w.Serve("server", func(*sim.Process) {})
		value := new(history.Output)
		connect := func(p *sim.Process) runner.Store {
			return register{value, func(in history.Input) error {
				p.Sleep(time.Second) // so that some operations are left when the faults end
				return refuses(w, in)
			}}
		}
		return runner.Setup{
			Workload: runner.Workload{Store: connect}, Faults: "crash", Check: runner.Linearizable(w, "register"),
		}
	})
	report, err := explore.Hunt{Scenario: s, Seeds: runs}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report.Facts()
}

func expect(t *testing.T, facts *judge.Facts, want checkers.Verdict, pattern string) {
	t.Helper()
	got, why := facts.Verdict()
	if got != want || !regexp.MustCompile("(?s)"+pattern).MatchString(why.Text) {
		t.Errorf("got %s: %v\nwant %s: %s", got, why, want, pattern)
	}
}

func TestReasonHasTheMostCommonErrorWhateverItsPort(t *testing.T) {
	facts := hunt(t, 5, func(w *sim.World, in history.Input) error {
		switch n := w.History().Len(); {
		case in.F == history.Read:
			return nil
		case n%4 == 0:
			return errors.New("timeout")
		default:
			return fmt.Errorf("401 for port %d\x1b", 40000+n)
		}
	})
	expect(t, facts, checkers.Unknown, `no read returned.* in write: "401 for port 4\d+\\x1b"$`)
}

func TestServerThatIsReadyOnlyAfterTheFaultsIsNotTested(t *testing.T) {
	starting := func(w *sim.World, _ history.Input) error {
		if w.Now() < 6*time.Second {
			return errors.New("still starting")
		}
		return nil
	}
	expect(t, hunt(t, 10, starting), checkers.Unknown, "no operation succeeded before the faults had ended.*still starting")
	few := hunt(t, 3, starting)
	expect(t, few, checkers.Holds, "^$")
	if !slices.Contains(few.NotTested(), "no operation succeeded before the faults had ended") {
		t.Errorf("not tested: %q", few.NotTested())
	}
}

func TestEvidenceOfOneRunIsEnoughForItsHunt(t *testing.T) {
	facts := hunt(t, 20, func(w *sim.World, in history.Input) error {
		if in.F == history.Write && choice.NewStream(w.Choices(), "test", "read-only").N(4) > 0 {
			return errors.New("read-only")
		}
		return nil
	})
	expect(t, facts, checkers.Holds, "^$")
}

func TestEvidenceSaysWhatCameAfterAFaultAndARestart(t *testing.T) {
	s := runner.New("counted", func(w *sim.World) runner.Setup {
		w.Serve("server", func(*sim.Process) {})
		w.Go("client", func(p *sim.Process) {
			p.Invoke(history.Input{F: history.Write, Value: "1"}).OK(history.Output{})
			for range 4 {
				p.Invoke(history.Input{F: history.Read}).OK(history.Output{Value: "1", Found: true})
				p.Always("it is true", true)
				w.Examined("rows were compared", 500)
				p.Sleep(time.Second)
			}
		})
		return runner.Setup{Check: runner.Linearizable(w, "register")}
	})
	crash := faults.Entry{At: time.Millisecond, For: 2 * time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	result, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{crash}})
	if err != nil {
		t.Fatal(err)
	}
	const want = "4 reads returned a written value (3 after a fault, 1 after a restart); " +
		"2,000 rows were compared (1,500 after a fault, 500 after a restart); " +
		"4 assertions were evaluated (3 after a fault, 1 after a restart)"
	if got := judge.FactsOf(result).Basis.Evidence.Summary(); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
