package postgres

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

// openDirectory returns an empty directory in which the server may write, although it may be another user.
func openDirectory(t *testing.T) string {
	dir := must(os.MkdirTemp("", "outside"))
	t.Cleanup(func() { os.RemoveAll(dir) })
	if err := os.Chmod(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	return dir
}

// outsideSchema only defines things, which is allowed. In it and the statements, DIR is the test's directory, where no
// server listens.
const outsideSchema = `
	create table t (k text);
	create extension dblink;
	create extension file_fdw;
	create extension postgres_fdw;
	create server files foreign data wrapper file_fdw;
	create foreign table lines (line text) server files options (filename 'DIR/in');
	create server other foreign data wrapper postgres_fdw options (host 'DIR');
	create user mapping for current_user server other;
	create foreign table remote (k text) server other;
	create function alias(text) returns text language internal as 'pg_read_file_all';
	create function export() returns void language plpgsql as $$ begin execute 'copy t to ''DIR/out'''; end $$;`

// outsideStatements has the words with which each is refused.
var outsideStatements = []struct{ sql, what string }{
	{"copy t to 'DIR/out'", "COPY with a file of the server"},
	{"copy t from 'DIR/in'", "COPY with a file of the server"},
	{"copy (select 1) to program 'cat > DIR/out'", "COPY with a program"},
	{"select export()", "COPY with a file of the server"},
	{"do $$ begin perform export(); exception when others then null; end $$", "COPY with a file of the server"},
	{"select pg_read_file('DIR/in')", "the function pg_read_file"},
	{"select pg_read_binary_file('DIR/in', 0, 1)", "the function pg_read_binary_file"},
	{"select alias('DIR/in')", "the function alias"},
	{"select pg_ls_dir('DIR')", "the function pg_ls_dir"},
	{"select pg_stat_file('DIR/in')", "the function pg_stat_file"},
	{"select lo_import('DIR/in')", "the function lo_import"},
	{"select lo_export(lo_create(0), 'DIR/out')", "the function lo_export"},
	{"select dblink_exec('host=DIR', 'select 1')", "the function dblink_exec"},
	{"select dblink_connect_u('host=DIR')", "the function dblink_connect_u"},
	{"select * from lines", "a foreign table"},
	{"insert into remote values ('a')", "a foreign table"},
	{"import foreign schema public from server other into public", "a foreign table"},
	{"create subscription s connection 'host=DIR' publication p", "a subscription"},
	{"create tablespace s location 'DIR'", "a tablespace with a directory"},
	{"create language unsafe handler plpgsql_call_handler", "an untrusted language"},
}

func TestSQLStaysOffTheRealComputer(t *testing.T) {
	dir := openDirectory(t)
	if err := os.WriteFile(dir+"/in", []byte("line\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	here := strings.NewReplacer("DIR", dir).Replace
	options := postgres.Options{Schema: here(outsideSchema)}
	run := func(use func(*sim.Process, *postgres.Database)) *runner.Result {
		return must(newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
			db := postgres.Add(w, scriptURL, options)
			w.Go("client", func(p *sim.Process) { use(p, db) })
			return scenarios.Setup{Faults: "calm"}
		}).Run(t.Context(), runner.Config{}))
	}
	// The client insists on success, as it may with a real server.
	send := func(sql string) *runner.Result {
		return run(func(p *sim.Process, _ *postgres.Database) {
			p.Run(func() { must(connect().Exec(ctx, here(sql))) })
		})
	}
	wantRefusal := func(result *runner.Result, sql, what string) {
		t.Helper()
		if result.Verdict != checkers.Unknown || !strings.Contains(result.Reason, "the simulation refuses "+what+", which") {
			t.Errorf("%s: got %s (%s), want a refusal of %s", sql, result.Verdict, result.Reason, what)
		}
	}

	for _, s := range outsideStatements {
		wantRefusal(send(s.sql), s.sql, s.what)
	}
	check := run(func(_ *sim.Process, db *postgres.Database) { db.Query("select * from lines") })
	wantRefusal(check, "a check", "a foreign table")

	const harmless = "copy t to stdout; create trusted language safe handler plpgsql_call_handler; select lo_create(0)"
	if result := send(harmless); result.Verdict != checkers.Holds {
		t.Errorf("got %s (%s) for harmless SQL", result.Verdict, result.Reason)
	}

	for sql, want := range map[string]string{
		"select export()": "Options.Schema:13: ERROR:  the simulation refuses COPY with a file of the server",
		"do $$ begin perform * from lines; exception when others then null; end $$": "a migration has caught an error: " +
			"the simulation refuses a foreign table",
	} {
		err := add(t, scriptURL, postgres.Options{Schema: options.Schema + "\n" + sql})
		checkOrder(t, fmt.Sprint(err), want)
	}
	if files := must(os.ReadDir(dir)); len(files) != 1 {
		t.Errorf("the directory has %v, want only the test's own file", files)
	}
}
