package postgres

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

// needsOwn reports whether a run with these statements is repeated on a server of its own.
func needsOwn(t *testing.T, options postgres.Options, sql string) bool {
	t.Helper()
	attempts := 0
	var said []evidence.Slowdown
	run := func(sql string) {
		attempts = 0
		_, result, err := onMachine(func(*script) {
			attempts++
			must(connect().Exec(ctx, sql))
		}).with(options).once(t, runner.Config{})
		if err != nil || len(result.Violations) > 0 {
			t.Fatalf("%s: %v %v", sql, err, result.Violations)
		}
		said = result.Evidence().Slowdowns
	}
	run("select") // the first run of a process is repeated anyway
	run(sql)
	named := len(said) > 0 && said[0].Example == "`"+sql+"`"
	if named != (attempts > 1) {
		t.Errorf("%s: after %d attempts the summary has %q", sql, attempts, said)
	}
	return attempts > 1
}

func TestWhatSharesAServer(t *testing.T) {
	options := postgres.Options{Schema: shop.Schema + "create function f() returns int return pg_backend_pid(); -- shared"}
	for _, sql := range []string{
		"insert into log (text) values ('select txid_current(), xmin from pg_stat_activity')",
		"insert into t values (1) on conflict (k) do update set v = 1 returning xmax = 0",
		"select set_config('app.tenant', '1', false); set app.other = 2",
		"select from information_schema.tables; select from information_schema.columns; select from pg_indexes",
		"select pg_advisory_lock(1), pg_sleep(1), pg_notify('a', 'b'), pg_is_in_recovery(), pg_postmaster_start_time()",
		"create table if not exists t (k int); alter table t add column if not exists v int",
	} {
		if needsOwn(t, options, sql) {
			t.Fatalf("%s needs a server of its own", sql)
		}
	}
}

// The text of most of these does not say what they do.
func TestWhatNeedsAServerOfItsOwn(t *testing.T) {
	all := []string{
		"execute 'select txid_' || 'current()'", "execute 'select to_json(x' || 'min) from t'",
		"execute 'select from pg_' || 'locks'", "execute 'alter ' || 'table t add column w int'",
		"perform set_config('plan_cache' || '_mode', 'auto', false); perform from t",
		"execute 'analy' || 'ze cache'", "execute 'select from t where x' || 'max = 0'", "perform pg_table_size('t')",
		"execute 'select a' || 'ge(x' || 'min) from t'",
	}
	for i, statement := range all[:slow.Or(2, len(all))] {
		options := postgres.Options{Schema: fmt.Sprint(shop.Schema, "-- dynamic ", i)}
		if !needsOwn(t, options, "do $$ begin "+statement+"; end $$") {
			t.Errorf("%s shares a server", statement)
		}
	}
}

func TestOnlyAWriteToTheDatabasePostgresNeedsAServer(t *testing.T) {
	options := postgres.Options{Schema: shop.Schema + "-- visited"}
	for _, c := range []struct{ sql, want string }{
		{"select from pg_database where datname = 'shop'", ""},
		{"create table notes (k int)", "a write to another database"},
	} {
		_, result, err := onMachine(func(*script) {
			must(must(pgx.Connect(ctx, "postgres://app:s3cret@db:6543/postgres")).Exec(ctx, c.sql))
		}).with(options).once(t, runner.Config{})
		said := must(result, err).Evidence().Slowdowns
		if (len(said) == 0) != (c.want == "") || !strings.Contains(fmt.Sprint(said), c.want) {
			t.Errorf("%s: the summary has %q, want %q", c.sql, said, c.want)
		}
	}
}

// What a tool reads of the catalog must not depend on which tables earlier runs have changed.
func TestCatalogIsTheSameInEachRun(t *testing.T) {
	onMachine(func(s *script) {
		c := connect()
		s.do(c, `select md5(string_agg((ctid, relname, relfilenode, relpages, reltuples, relallvisible)::text, '')) from pg_class`)
		s.do(c, "select count(*) from pg_settings; do $$ begin end $$")
		s.do(c, "update t set v = 1; insert into log (k, text) select 1, repeat(md5(n::text), 200) from generate_series(1, 99) n")
	}).with(postgres.Options{Schema: shop.Schema + "-- catalog"}).want(t, "[…]", "[…]")
}

func TestSummaryNamesWhatIsNotSimulated(t *testing.T) {
	result := must(newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		postgres.Add(w, scriptURL, shop)
		w.Go("client", func(p *sim.Process) {
			p.Run(func() { must(connect().Exec(ctx, "select inet_client_addr()")) })
		})
		return scenarios.Setup{Faults: "calm"}
	}).Run(t.Context(), runner.Config{}))
	shown := result.Evidence()
	checkOrder(t, shown.Summary(), "1 run used inet_client_addr of PostgreSQL, which is not simulated")
}

func TestSummarySaysWhyRunsNeedTheirOwnServer(t *testing.T) {
	causes := map[string]string{
		"insert into audit values (1)":               "a call of pg_backend_pid",
		"select xmin from t":                         "the ID of a transaction, such as xmin",
		"select * from pg_stat_user_tables":          "a query of the pg_stat views",
		"grant select on log to reader":              "a change of the schema",
		"create temp table scratch (k serial)":       "a temporary table",
		"truncate cache":                             "TRUNCATE",
		"vacuum full t":                              "VACUUM",
		"select lo_create(0)":                        "a large object",
		"set local track_counts = off; select 2":     "track_counts = off",
		"set local plan_cache_mode = auto; select 1": "another plan_cache_mode",
	}
	options := postgres.Options{Schema: shop.Schema + `create table audit (k int, writer int default pg_backend_pid());
		alter role reader connection limit 5`}
	var all evidence.Evidence
	for range 2 {
		_, result, err := onMachine(func(*script) {
			c := connect()
			must(c.Exec(ctx, "create table if not exists t (k int); alter table t add column if not exists v int"))
			for _, sql := range slices.Sorted(maps.Keys(causes)) {
				must(c.Exec(ctx, sql))
			}
			must(c.Exec(ctx, "insert into audit values (2)"))
			must(pgx.Connect(ctx, "postgres://app:s3cret@db:6543/template1"))
		}).with(options).once(t, runner.Config{})
		all.Add(new(must(result, err).Evidence()))
	}
	causes["reader"], causes["template1"] = "a role with a connection limit", "a connection to another database"
	for example, cause := range causes {
		checkOrder(t, fmt.Sprint(all.Slowdowns), "a new PostgreSQL for db, because of "+cause+": `"+example+"`. ")
	}
	if len(all.Slowdowns) != len(causes) {
		t.Errorf("got %q, want each of %d causes once", all.Slowdowns, len(causes))
	}
}
