package postgres

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

func TestNeverHoldsOnlyByWhatItHasChecked(t *testing.T) {
	const insert = "insert into orders values (1); insert into outbox values (1)"
	crash := faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	for _, c := range []struct {
		parameters, sql string
		plan            faults.Plan
		want            string
	}{
		{sql: insert, want: "holds 1 commit was checked"},
		{sql: "select 1", want: "unknown no client has committed"},
		{sql: insert, parameters: "?sslmode=require", want: "unknown sslmode=disable"},
		{sql: insert, plan: crash, want: "violated an order has no message"},
	} {
		s := newScenario("orders", func(w *sim.World) scenarios.Setup {
			const schema = "create table orders (id int); create unlogged table outbox (id int)"
			db := postgres.Add(w, scriptURL, postgres.Options{Schema: schema})
			db.Never("an order has no message", "select id from orders except select id from outbox")
			w.Go("client", func(p *sim.Process) {
				p.Run(func() {
					for range 3 {
						if conn, err := pgx.Connect(ctx, scriptURL+c.parameters); err == nil {
							must(conn.Exec(ctx, c.sql))
							return
						}
					}
				})
			})
			return scenarios.Setup{Faults: "calm"}
		})
		result := must(s.Run(t.Context(), runner.Config{Plan: c.plan}))
		judge.Alone(result)
		got := fmt.Sprint(result.Verdict, result.Reason, result.Violations, judge.FactsOf(result).Basis.Evidence.Summary())
		verdict, message, _ := strings.Cut(c.want, " ")
		checkOrder(t, got, verdict, message)
	}
}

func TestClosuresOfOneFunctionMigrateTheirOwnDatabases(t *testing.T) {
	var migrated []int
	for version := range 2 {
		s := newScenario("versions", func(w *sim.World) scenarios.Setup {
			postgres.Add(w, scriptURL, postgres.Options{Migrate: func(string) error {
				migrated = append(migrated, version)
				return nil
			}})
			return scenarios.Setup{Faults: "calm"}
		})
		for seed := range uint64(2) {
			must(s.Run(t.Context(), runner.Config{Seed: seed}))
		}
	}
	if !slices.Equal(migrated, []int{0, 1}) {
		t.Errorf("the migrations were %v, want each version once", migrated)
	}
}
