package postgres

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/plainpostgres"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

// The load has 230 requests on 7 connections: 23 transfers of 10 statements, which wait for each other's locks.
const connections, transfers, requests = 7, 23, 230

// load sends each statement in one request.
func load(url string) {
	var all sync.WaitGroup
	for i := range connections {
		all.Go(func() {
			c := must(pgx.Connect(ctx, url+"&default_query_exec_mode=exec"))
			defer c.Close(ctx)
			for n := i; n < transfers; n += connections {
				id, from, to := fmt.Sprint("t", n), string(rune('a'+n%3)), string(rune('b'+n%3))
				must(c.Exec(ctx, "begin"))
				must(c.Exec(ctx, "insert into requests values ($1) on conflict do nothing", id))
				for _, name := range []string{from, to} {
					must(c.Exec(ctx, "select balance from accounts where name = $1 for no key update", name))
					must(c.Exec(ctx, "update accounts set balance = balance + 1 where name = $1", name))
				}
				must(c.Exec(ctx, "insert into ledger (id, source, target) values ($1, $2, $3)", id, from, to))
				must(c.Exec(ctx, "select count(*) from ledger where source = $1", from))
				must(c.Exec(ctx, "commit"))
				must(c.Exec(ctx, "select balance from accounts where name = $1", to))
			}
		})
	}
	all.Wait()
}

func measure(b *testing.B, run func()) {
	run() // which starts the server
	before := plainpostgres.CPUTime()
	for b.Loop() {
		run()
	}
	b.ReportMetric(float64(plainpostgres.CPUTime()-before)/float64(b.N)/1e6, "cpu-ms/op")
	b.ReportMetric(requests, "requests/op")
}

func BenchmarkRun(b *testing.B) {
	simulated := func(schema string) func(*testing.B) {
		scenario := newScenario("load", func(w *sim.World) scenarios.Setup {
			postgres.Add(w, bankURL, postgres.Options{Schema: schema})
			w.Go("client", func(p *sim.Process) { p.Run(func() { load("postgres://bank:secret@postgres/bank?sslmode=prefer") }) })
			return scenarios.Setup{Faults: "calm"}
		})
		return func(b *testing.B) {
			var seed uint64
			measure(b, func() {
				seed++
				if r := must(scenario.Run(context.Background(), runner.Config{Seed: seed})); r.Verdict != checkers.Holds {
					b.Fatal(r.Reason, r.Violations)
				}
			})
		}
	}
	b.Run("simulated", simulated(bankSchema))
	b.Run("own server", simulated(bankSchema+"alter role bank connection limit 1000"))
	// The sessions of a migration are ordinary ones, with a new backend each, on a Unix socket and without a password.
	b.Run("without simulation", func(b *testing.B) {
		_, err := newScenario(b.Name(), func(w *sim.World) scenarios.Setup {
			postgres.Add(w, bankURL, postgres.Options{Schema: bankSchema, Migrate: func(url string) error {
				measure(b, func() { load(url) })
				return nil
			}})
			return scenarios.Setup{Faults: "calm"}
		}).Run(context.Background(), runner.Config{})
		if err != nil {
			b.Fatal(err)
		}
	})
}
