package fleet

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// idle is a server that does nothing.
type idle struct{}

func (idle) Start(sim.Env)                   {}
func (idle) Receive(sim.NodeID, sim.Message) {}

// failing returns a scenario whose check finds these violations in each run.
func failing(found ...checkers.Violation) *runner.Scenario {
	return runner.New("failing", func(w *sim.World) runner.Setup {
		w.AddNode("server", func() sim.Node { return idle{} })
		return runner.Setup{Faults: "crash", Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(append([]checkers.Violation(nil), found...))
		}}
	})
}

// runApart runs a hunt with a worker that knows it only through the server.
func runApart(t *testing.T, fleet explore.Fleet, h explore.Hunt) *explore.Report {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() {
		err := fleet.Work(ctx, explore.Worker{Scenarios: []*runner.Scenario{h.Scenario}, Workers: 1, Log: t.Logf})
		stop()
		ended <- err
	}()
	report, err := fleet.Run(ctx, h, nil)
	stop()
	if worker := <-ended; err != nil || worker != nil {
		t.Fatalf("the hunt ends with %v, and its worker with %v", err, worker)
	}
	return report
}

func TestValuesLargerThanAMessage(t *testing.T) {
	huge := checkers.Violation{Checker: "huge", Message: strings.Repeat("é", 600_000)}
	long := strings.Repeat("x", 99_000)
	var many []checkers.Violation
	for i := range 12 {
		many = append(many, checkers.Violation{Checker: "many", Kind: fmt.Sprint(i), Message: long})
	}
	for name, h := range map[string]explore.Hunt{
		"message":    {Scenario: failing(huge), Seeds: 1},
		"violations": {Scenario: failing(many...), Seeds: 1},
		"failures":   {Scenario: failing(checkers.Violation{Checker: "each", Message: long}), Seeds: 300},
	} {
		t.Run(name, func(t *testing.T) {
			fleet := embedded(t)
			h.KeepGoing = true
			got, alone := runApart(t, fleet, h), mustRun(t, h)
			if diff := cmp.Diff(summary(alone), summary(got)); diff != "" || len(got.Notes) > 0 {
				t.Fatalf("notes %q; -alone +fleet:\n%s", got.Notes, diff)
			}
			first, want := got.Failures[0], alone.Failures[0].Violations
			if len(first.Violations) != len(want) {
				t.Errorf("the failure has %d of %d violations", len(first.Violations), len(want))
			}
			message := first.Violations[0].Message
			if message != want[0].Message && !strings.Contains(message, "more bytes") {
				t.Errorf("the message has %d of %d bytes, and does not say so", len(message), len(want[0].Message))
			}
			findings, err := fleet.Findings(t.Context())
			if err != nil || len(findings) != 1 || findings[0].Message != want[0].Message {
				t.Fatalf("%d findings, %v; want one with the whole message", len(findings), err)
			}
			if _, err := store.ReadRepro(strings.NewReader(findings[0].Repro)); err != nil {
				t.Error(err)
			}
		})
	}
}

// largePlan does not fit into a message.
var largePlan = faults.Plan{{Fault: faults.Buggify{Name: strings.Repeat("x", 1_100_000), Rate: choice.Always}}}

func TestResultDoesNotRepeatThePlanOfTheHunt(t *testing.T) {
	h := explore.Hunt{Scenario: failing(checkers.Violation{Checker: "each"}), Seeds: 3, KeepGoing: true}
	h.Config.Plan = largePlan
	joined, _ := mustJoin(t, embedded(t).(*client), h)
	message, err := joined.pack(t.Context(), joined.newResult([]*explore.Part{mustRun(t, h).Part()}))
	if err != nil || strings.HasPrefix(string(message), referenceMark) {
		t.Fatalf("the result is %.100s, %v; want a small one", message, err)
	}
	parts, err := joined.readResult(t.Context(), message)
	if err != nil || len(parts[0].Failures) != 3 || !cmp.Equal(parts[0].Failures[2].Plan, largePlan) {
		t.Errorf("the failures lack the plan: %v", err)
	}
}

// Each finding fits into a message, but not all of them together.
func TestManyFindingsOfAProperty(t *testing.T) {
	c := embedded(t).(*client)
	h := &hunt{client: c}
	for i := range 5 {
		found := store.Finding{Checker: "one", Families: []string{fmt.Sprint(i)}, Repro: strings.Repeat("x", 400_000)}
		if err := h.save(t.Context(), found); err != nil {
			t.Fatal(err)
		}
	}
	if findings, err := c.Findings(t.Context()); err != nil || len(findings) != 5 {
		t.Errorf("%d findings, %v; want 5", len(findings), err)
	}
	pieces, err := c.streams.KeyValue(t.Context(), "seedbed-pieces")
	if err != nil {
		t.Fatal(err)
	}
	if keys, err := pieces.Keys(t.Context()); err != nil || len(keys) != 2 {
		t.Errorf("the pieces are %v, %v; want only the two of the last value", keys, err)
	}
}

func TestVersionsOfFindings(t *testing.T) {
	c := embedded(t).(*client)
	for value, want := range map[string]string{
		`[{"scenario": "raft"}]`:                              "raft <nil>",
		`[{"seedbed-finding": 1, "scenario": "raft"}]`:        "raft <nil>",
		`[{"seedbed-finding": 3, "scenario": "raft"}]`:        "format version 3 is too new",
		`{"seedbed-finding": 3, "pieces": "other"}`:           "format version 3 is too new",
		`{"seedbed-finding": 2, "name": "lost", "pieces": 1}`: "piece lost.0 in bucket seedbed-pieces",
		`{}`: "want a list of findings",
	} {
		if _, err := c.findings.PutString(t.Context(), "key", value); err != nil {
			t.Fatal(err)
		}
		findings, err := c.Findings(t.Context())
		got := fmt.Sprint(err)
		for _, f := range findings {
			got = f.Scenario + " " + got
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", value, got, want)
		}
	}
}

// takeAndEnd takes the first task of a kind so many times, as workers do that it ends.
func takeAndEnd(t *testing.T, tasks jetstream.Consumer, times int) {
	t.Helper()
	for range times {
		m, err := tasks.Next()
		if err == nil {
			err = m.Nak() // in place of waiting for the end of the lease
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func mustJoin(t *testing.T, c *client, h explore.Hunt) (*hunt, tasks) {
	t.Helper()
	joined, err := c.join(t.Context(), &h)
	if err != nil {
		t.Fatal(err)
	}
	shared, err := joined.tasks(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return joined, shared
}

func TestHuntWithoutWorkers(t *testing.T) {
	c := embedded(t).(*client)
	c.abandonAfter = 0
	h := explore.Hunt{Scenario: failing(), Seeds: 1}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	looks := 0
	h.Progress = func(r *explore.Report) {
		if looks++; looks <= 3 && r.Idle == 0 {
			t.Error("the progress does not say that there is no worker")
		}
		if looks == 3 {
			stop()
		}
	}
	if report, err := c.Run(ctx, h, nil); err != nil || !report.Interrupted {
		t.Errorf("%+v, %v; want a hunt that waits until it is interrupted", report, err)
	}

	h.Progress = nil
	_, shared := mustJoin(t, c, h)
	takeAndEnd(t, shared.seeds, 1)
	report, err := c.Run(t.Context(), h, nil)
	if err != nil || report.Verdict() != checkers.Unknown ||
		!strings.Contains(fmt.Sprint(report.Reason(), report.Notes), "all workers have ended") {
		t.Errorf("after the only worker has ended: %+v, %v", report, err)
	}
}

func TestTasksThatEndEveryWorkerAreGivenUp(t *testing.T) {
	c := embedded(t).(*client)
	h := explore.Hunt{Scenario: failing(), Seeds: 1}
	joined, shared := mustJoin(t, c, h)
	if _, err := joined.add(t.Context(), joined.subject("task", "finding", "shrink-fatal-0"), nil); err != nil {
		t.Fatal(err)
	}
	takeAndEnd(t, shared.seeds, deliveries)
	takeAndEnd(t, shared.findings, deliveries)
	report := runApart(t, c, h)
	for _, text := range []string{report.Reason(), strings.Join(report.Notes, "\n")} {
		if !strings.Contains(text, "given out 30 times") {
			t.Errorf("the report says %q, want that the task was given up", text)
		}
	}
}

func TestHuntWhoseServerIsGoneDoesNotHold(t *testing.T) {
	h := explore.Hunt{Scenario: failing(), Seeds: 5}
	report := mustRun(t, h)
	report.Wanted = 10
	err := conclude(t.Context(), report, context.DeadlineExceeded)
	if err != nil || report.Verdict() != checkers.Unknown {
		t.Errorf("after half of the runs: %v, %v", report.Verdict(), err)
	}
}

// Each setting makes another hunt, and a worker gets it.
func TestWorkersGetTheWholeHunt(t *testing.T) {
	c := embedded(t).(*client)
	s := failing(checkers.Violation{Checker: "known"})
	hunts := []explore.Hunt{
		{}, {Ignore: regexp.MustCompile("known")}, {From: 1}, {Strategy: "any"},
		{Domains: []string{"network"}}, {Config: runner.Config{Plan: faults.Plan{}}},
		{Config: runner.Config{Plan: largePlan}}, {Config: runner.Config{Guard: true}},
		{Config: runner.Config{EventLimit: 1000}},
		{Config: runner.Config{Parameters: map[string]string{"span": "1s"}}},
	}
	want := make(map[string]store.HuntSpec)
	for _, h := range hunts {
		h.Scenario, h.Seeds = s, 2
		joined, _ := mustJoin(t, c, h)
		want[joined.id] = h.Define()
	}
	worker := explore.Worker{Scenarios: []*runner.Scenario{s}, Log: t.Logf}
	open, err := c.open(t.Context(), worker, make(map[string]bool))
	if err != nil || len(open) != len(hunts) {
		t.Fatalf("a worker finds %d of %d hunts, %v", len(open), len(hunts), err)
	}
	for _, h := range open {
		runs, err := h.runs([]*runner.Scenario{s})
		if diff := cmp.Diff(want[h.id], runs.Define()); err != nil || diff != "" {
			t.Errorf("%v; -started +worker:\n%s", err, diff)
		}
	}
}
