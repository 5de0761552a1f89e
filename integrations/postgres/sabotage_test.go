package postgres

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

// A client inserts the numbers from 1, one each second, and makes a table after the first.
func TestSabotagePutsBackEarlierRows(t *testing.T) {
	var left string
	s := newScenario("numbers", func(w *sim.World) scenarios.Setup {
		db := postgres.Add(w, scriptURL, postgres.Options{Schema: "create table numbers (n int); insert into numbers values (0)"})
		client := func(c *scenarios.Client) {
			for i := range 4 {
				c.Sleep(time.Second)
				c.Run(func() {
					if conn, err := pgx.Connect(ctx, scriptURL); err == nil {
						defer conn.Close(ctx)
						_, _ = conn.Exec(ctx, fmt.Sprintf("insert into numbers values (%d); create table if not exists later ()", i+1))
					}
				})
			}
			c.AwaitHeal()
			left = fmt.Sprint(must(db.Query("select min(n), count(*), to_regclass('later') from numbers")))
		}
		return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Client: client, Clients: 1}}
	})
	ends := func(kind sabotage.Kind, seeds uint64) (all []string) {
		for seed := range seeds {
			must(executor.Executor{Scenario: s, Sabotage: kind}.Run(t.Context(), runner.Config{Seed: seed}))
			all = append(all, left)
		}
		return all
	}
	if got := ends(sabotage.Wipe, 3); !slices.Contains(got, "[[0 1 ]]") {
		t.Errorf("no wipe has left only the schema's row: %q", got)
	}
	someLost := func(end string) bool {
		return slices.Contains([]string{"[[0 2 later]]", "[[0 3 later]]", "[[0 4 later]]"}, end)
	}
	if got := ends(sabotage.OldDisk, 6); !slices.ContainsFunc(got, someLost) {
		t.Errorf("no old disk has had some of the rows: %q", got)
	}
	if got := ends("", 1); got[0] != "[[0 5 later]]" {
		t.Errorf("a later run without sabotage ends with %q", got)
	}
}
