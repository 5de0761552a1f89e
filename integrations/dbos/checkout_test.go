// Package dbos tests a checkout service on DBOS Transact, with two replicas on PostgreSQL. Each order that it accepts must be
// shipped, and no step that is a transaction may run twice.
package dbos

import (
	"os"
	"strings"
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

const url = "postgres://app:secret@db:5432/app?sslmode=disable&connect_timeout=2&target_session_attrs=read-write"

func checkout(w *sim.World) scenarios.Setup {
	app := sim.Command{Package: "./cmd/checkout", Env: []string{"DATABASE_URL=" + url}}
	w.Program("app1", app)
	w.Program("app2", app)
	db := postgres.Add(w, url, postgres.Options{
		MigrateWith: app,
		Schema:      "create table ledger (ref text, what text)",
		Settings:    map[string]string{"idle_in_transaction_session_timeout": "10s"},
	})
	db.Never("a transaction step has run twice", "select ref, what from ledger group by ref, what having count(*) > 1")
	return web.Service{
		Hosts:      []string{"app1", "app2"},
		Create:     web.Request("POST", "http://{host}:8080/orders/{name}", ""),
		Read:       web.Request("GET", "http://{host}:8080/orders/{name}", ""),
		Want:       "{name} SUCCESS",
		Idempotent: true,
	}.Setup(w)
}

// staysPending matches the failure of findings/dbos-lost-dequeue.md.
const staysPending = `durability: .* returns .\w+\W* PENDING <nil>`

func TestCheckout(t *testing.T) { released.Run(t, 12, checkout, staysPending) }

func TestFailuresRemain(t *testing.T) { released.KnownFailures(t, checkout, "dbos-*") }

// failing is a run with eight faults that shows the finding.
var failing = runner.Config{Seed: 35, Mixed: true}

// The time of a test may run out while its failure is shrunk.
func TestReportOfAnUnfinishedShrink(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New(t.Name(), checkout))
	how := triage.Triage{Shrink: shrinker.Shrink{Scenario: scenario, Runs: 5}, Path: triage.In(t.TempDir())}
	failure, err := how.Run(t.Context(), triage.Failure{Config: failing})
	if err != nil {
		t.Fatal(err)
	}
	recorded, err := triage.Record(t.Context(), scenario, failure.Result)
	if err != nil {
		t.Fatal(err)
	}
	report := explain.Run(recorded).String()
	t.Log(report)
	if !strings.Contains(report, "just after its commit, which has succeeded but is never acknowledged") {
		t.Error("the report lacks the commit whose answer is lost")
	}
	file, err := os.Stat(failure.Path)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("the saved file has %d bytes", file.Size())
	if file.Size() >= 100_000 {
		t.Error("want less than 100 KB")
	}
}
