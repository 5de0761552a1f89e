package runner_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// A fakeHost stands for real code in a world of nodes. It outlives the worlds of one verdict.
type fakeHost struct {
	err       error
	doubt     string
	causes    []*guests.Cause
	leaks     bool
	deadlines []time.Duration
	awaited   int
	learned   int
}

func (h *fakeHost) Err() error          { return h.err }
func (h *fakeHost) NeedsTimeouts() bool { return false }

func (h *fakeHost) KeepConnections() {}

func (h *fakeHost) ProbeDelay() time.Duration { return 0 }

func (h *fakeHost) LimitStarts(time.Duration) {}

func (h *fakeHost) ExpectStarts(deadline, _ time.Duration, _ []engine.NodeID) {
	h.deadlines = append(h.deadlines, deadline)
}

func (h *fakeHost) AwaitPrograms(time.Duration, func(), ...engine.NodeID) { h.awaited++ }

func (h *fakeHost) Doubt(string) string              { return h.doubt }
func (h *fakeHost) AddEvidence(e *evidence.Evidence) { e.Omit("the fake") }
func (h *fakeHost) Inventory() guests.Inventory      { return guests.Inventory{Postgres: "18.0"} }

func (h *fakeHost) Causes() []*guests.Cause          { return h.causes }
func (h *fakeHost) Learn(guests.Run)                 { h.learned++ }
func (h *fakeHost) MayHaveLeaked(*engine.World) bool { return h.leaks }

// hosted returns a scenario with the host, whose check fails if fails says so.
func hosted(h *fakeHost, fails func(*surroundings.Run) bool) *runner.Scenario {
	return runner.New("hosted", func(w *sim.World) runner.Setup {
		inner := (*engine.World)(w)
		*guests.Of(inner) = guests.Host{Supervisor: h, Witness: h, Shortcuts: h}
		w.AddNode("server", func() sim.Node { return new(echo) })
		return runner.Setup{Faults: "calm", Check: func() (checkers.Verdict, []checkers.Violation) {
			if fails(surroundings.Of(inner)) {
				return checkers.Violated, []checkers.Violation{{Checker: "own", Message: "it is wrong"}}
			}
			return checkers.Holds, nil
		}}
	})
}

func failsNever(*surroundings.Run) bool  { return false }
func failsAlways(*surroundings.Run) bool { return true }

func TestHostSupervisesAndWitnessesARun(t *testing.T) {
	h := new(fakeHost)
	r := mustRun(t, hosted(h, failsNever), runner.Config{})
	if want := []time.Duration{30 * time.Second, 35 * time.Second}; !slices.Equal(h.deadlines, want) || h.awaited != 1 {
		t.Errorf("the programs must work at %v and were awaited %d times, want %v and once", h.deadlines, h.awaited, want)
	}
	if !slices.Contains(r.Evidence().Omissions, "the fake") || r.Inventory().Postgres != "18.0" {
		t.Errorf("the result has the omissions %q and the inventory %+v", r.Evidence().Omissions, r.Inventory())
	}

	r = mustRun(t, hosted(&fakeHost{doubt: "it needs a GPU"}, failsAlways), runner.Config{})
	if r.Verdict != checkers.Unknown || r.Reason != "it needs a GPU" {
		t.Errorf("a failure that the host doubts is %s: %s", r.Verdict, r.Reason)
	}

	broken := errors.New("it does not compile")
	if _, err := hosted(&fakeHost{err: broken}, failsNever).Run(t.Context(), runner.Config{}); !errors.Is(err, broken) {
		t.Errorf("got the error %v, want that of the host", err)
	}
}

func TestSettlingCauseIsDealtWithUpToItsLimit(t *testing.T) {
	h := &fakeHost{causes: []*guests.Cause{{
		Stage: guests.Settling, Most: 3,
		Applies: func(guests.Run) bool { return true },
		Repeat:  func(s guests.Series, r guests.Run) (guests.Run, error) { return s.Again(r.Surroundings()) },
	}}}
	r := mustRun(t, hosted(h, failsNever), runner.Config{})
	if r.Verdict != checkers.Holds || h.learned != 4 || r.IsRepetition() {
		t.Errorf("got %s after %d runs, want it to hold after 4", r.Verdict, h.learned)
	}
}

func TestConfirmingCauseDecidesAboutFailures(t *testing.T) {
	confirm := &guests.Cause{
		Stage: guests.Confirming, Most: 1,
		Applies: func(guests.Run) bool { return true },
		Repeat: func(s guests.Series, failed guests.Run) (guests.Run, error) {
			careful := failed.Surroundings()
			careful.AllVariables = true
			again, err := s.Confirm(careful)
			if err == nil && guests.FailsOnlyOnce(failed, again) {
				again.SetUnrepeated(failed, "it has not repeated.")
			}
			return again, err
		},
	}
	failsInHaste := func(around *surroundings.Run) bool { return !around.AllVariables }
	for name, test := range map[string]struct {
		fails  func(*surroundings.Run) bool
		leaks  bool
		want   checkers.Verdict
		runs   int
		reason string
	}{
		"no failure":                {fails: failsNever, want: checkers.Holds, runs: 1},
		"a real failure":            {fails: failsAlways, want: checkers.Violated, runs: 2},
		"a failure of the shortcut": {fails: failsInHaste, leaks: true, want: checkers.Holds, runs: 2},
		"a failure by chance":       {fails: failsInHaste, want: checkers.Unknown, runs: 2, reason: "not repeated. The failure was: own: it is wrong"},
	} {
		h := &fakeHost{causes: []*guests.Cause{confirm}, leaks: test.leaks}
		r := mustRun(t, hosted(h, test.fails), runner.Config{})
		if r.Verdict != test.want || h.learned != test.runs || !strings.Contains(r.Reason, test.reason) {
			t.Errorf("%s: got %s (%s) after %d runs, want %s after %d", name, r.Verdict, r.Reason, h.learned, test.want, test.runs)
		}
	}
}
