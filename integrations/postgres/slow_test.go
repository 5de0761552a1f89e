//go:build slow

package postgres

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

func TestEndlessStatementIsUnknown(t *testing.T) {
	_, result, err := onMachine(func(s *script) { s.do(connect(), "do $$ begin loop end loop; end $$") }).
		once(t, runner.Config{})
	if err != nil || result.Verdict != checkers.Unknown {
		t.Fatalf("got %v and %+v, want unknown", err, result)
	}
	checkOrder(t, result.Reason, "has not ended within", "client (session 1) was: do $$ begin loop")
	onMachine(func(s *script) { s.do(connect(), "select 1") }).want(t, "[1]")
}

// The program does not migrate in one transaction.
func TestSweepBreaksAMigration(t *testing.T) {
	s := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		w.Program("service", migrating("hurries", scriptURL))
		postgres.Add(w, scriptURL, postgres.Options{})
		return scenarios.Setup{}
	})
	report := must(explore.Hunt{Scenario: s, Strategy: "sweep", Seeds: 200, Workers: 1}.Run(t.Context()))
	if len(report.Failures) == 0 {
		t.Fatalf("%d runs: %s %s", report.Runs, report.Verdict(), report.Reason())
	}
	checkOrder(t, report.Failures[0].Violations[0].Message, `relation "members" does not exist`)
}
