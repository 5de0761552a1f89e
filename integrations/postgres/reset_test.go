package postgres

import (
	"fmt"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/jackc/pgx/v5"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/postgres"
)

const everything = `
	create schema "My Schema";
	create table "My Schema".parent (id int generated always as identity primary key, name text, at timestamptz default now(),
		twice int generated always as (id * 2) stored, real float8 default random());
	create table child (id serial, parent int references "My Schema".parent, long text);
	create table parts (k int) partition by range (k);
	create table low partition of parts for values from (0) to (10);
	create table high partition of parts for values from (10) to (20);
	create table audit (what text);
	create function note() returns trigger language plpgsql as $$ begin insert into audit values (tg_op); return new; end $$;
	create trigger note after insert on child for each row execute function note();
	create materialized view names as select name from "My Schema".parent;
	create sequence unused;
	insert into "My Schema".parent (name) values ('one'), (null), (E'tab\t');
	insert into child (parent, long) values (1, (select string_agg(md5(n::text), '') from generate_series(1, 500) n));
	insert into parts values (1), (11);
	delete from "My Schema".parent where id = 2;`

// describe notes all that a run could have left.
func describe(s *script, c *pgx.Conn) {
	s.do(c, `select md5(concat((select array_agg((ctid, p)) from "My Schema".parent p), (select array_agg((ctid, c)) from child c),
		(select array_agg((ctid, k)) from parts), (select array_agg(n) from names n))), (select array_agg(what) from audit)`)
	s.do(c, `insert into "My Schema".parent (name) values ('new') returning id, ctid, nextval('unused')`)
	s.do(c, `select (select count(*) from pg_class where relnamespace <> 'pg_toast'::regnamespace and oid > 16383),
		(select count(*) from pg_roles where oid > 16383), current_setting('my.tenant', true) is null, current_setting('work_mem'),
		pg_try_advisory_lock(1), (select count(*) from pg_prepared_statements), (select count(*) from pg_largeobject_metadata)`)
}

func TestEachRunStartsFromTheSameDatabase(t *testing.T) {
	var first string
	for i, changes := range [][]string{
		{ // these share a server
			`update "My Schema".parent set name = 'x'`, "insert into child (parent) values (1)", "delete from parts where k > 10",
			"begin; insert into parts values (2); rollback", "select setval('unused', 50)", "vacuum child",
			"set work_mem = '1MB'; select pg_advisory_lock(1); prepare p as select; begin; delete from child",
		},
		{"do $$ begin execute 'alter table child drop column long'; end $$", "create role other", "select lo_create(0)"},
		{"set my.tenant = 'a'", "alter system set work_mem = '2MB'", "drop table parts", "create temp table child ()"},
	} {
		options := postgres.Options{Schema: fmt.Sprint(everything, "-- ", i)}
		for _, change := range slices.Concat([]string{"select"}, changes, []string{"select"}) {
			var seen []string
			p := onMachine(func(s *script) {
				c := connect()
				describe(s, c)
				seen = slices.Clone(s.lines)
				must(c.Exec(ctx, change))
			}).with(options)
			if _, result, err := p.once(t, runner.Config{}); err != nil || len(result.Violations) > 0 || result.Reason != "" {
				t.Fatalf("%s: %v, %+v", change, err, result)
			}
			if got := fmt.Sprint(seen); first == "" {
				first = got
				checkOrder(t, got, " {INSERT}]", "[4 (0,3) 1]", " 0 t 4MB t 0 0]")
			} else if got != first {
				t.Errorf("the run with %q has begun with\n%s, want\n%s", change, got, first)
			}
		}
	}
}

// The files of a large table are copied back, while other backends still know the table as the last run has left it.
func TestEachRunStartsFromTheSameLargeTable(t *testing.T) {
	options := postgres.Options{Schema: `create table large (k int primary key, v text, long text); create index on large (v);
		insert into large select n, md5(n::text) from generate_series(1, 10000) n;
		update large set long = (select string_agg(md5(n::text), '') from generate_series(1, 500) n) where k = 7`}
	var first string
	for _, change := range []string{
		"select", "insert into large select n, md5(n::text) from generate_series(10001, 200000) n", "delete from large where k % 2 = 0",
		"update large set v = 'x', long = (select string_agg(md5(n::text), '') from generate_series(2, 900) n) where k < 50", "select",
	} {
		var seen []string
		_, result, err := onMachine(func(s *script) {
			c := connect()
			s.do(c, "select md5(string_agg((ctid, l)::text, '')) from large l")
			s.do(c, "set enable_seqscan = off; select count(*), max(k) from large where k > 0; select count(*) from large where v > 'a'")
			s.do(c, "insert into large values (0, 'new') returning ctid")
			seen = slices.Clone(s.lines)
			must(c.Exec(ctx, change))
		}).with(options).once(t, runner.Config{})
		if err != nil || len(result.Violations) > 0 || len(result.Evidence().Slowdowns) > 0 {
			t.Fatalf("%s: %v, %+v", change, err, result)
		}
		if got := fmt.Sprint(seen); first == "" {
			first = got
			checkOrder(t, got, "[10000 10000]")
		} else if got != first {
			t.Errorf("the run with %q has begun with\n%s, want\n%s", change, got, first)
		}
	}
}

// Once a run of a process needs a server of its own, all later ones get one. Other processes don't know.
func TestRunsAreTheSameOnAServerOfTheirOwn(t *testing.T) {
	shared := newScenario("shared", bank{}.world())
	own := newScenario("own", bank{own: true}.world())
	for seed := range uint64(6) {
		config := runner.Config{Seed: seed, Mixed: true}
		a, b := must(shared.Run(t.Context(), config)), must(own.Run(t.Context(), config))
		if a.Hash != b.Hash || a.Answered == 0 {
			t.Errorf("seed %d has the hashes %v and %v, and %d answers", seed, a.Hash, b.Hash, a.Answered)
		}
	}
}

func TestMigrations(t *testing.T) {
	file := func(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text)} }
	step := func(name string) string { return "insert into steps (name) values ('" + name + "');" }
	options := postgres.Options{
		Migrations: fstest.MapFS{
			"db/1_first.up.sql":   file("\ufeffcreate table steps (n serial, name text);\r\nselect pg_sleep(100);\r\n"),
			"db/1_first.down.sql": file("drop table steps"),
			"db/2_goose.sql":      file("-- +goose Up\n" + step("goose") + "\n-- +goose Down\ndrop table steps;"),
			"db/10_dump.sql":      file("create index concurrently on steps (n);\ncopy steps (name) from stdin;\ndump\n\\.\n"),
			"db/README.md":        file("not SQL"),
		},
		Schema: step("schema"),
		Migrate: func(url string) error {
			c := must(pgx.Connect(ctx, url))
			defer c.Close(ctx)
			_, err := c.Exec(ctx, step("function"))
			return err
		},
	}
	onMachine(func(s *script) { s.do(connect(), "select name from steps order by n") }).with(options).
		want(t, "[goose] [dump] [schema] [function]")
}
