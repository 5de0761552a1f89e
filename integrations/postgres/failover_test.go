package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/plainpostgres"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

// failover is that of the database from second 10 to second 20.
func failover(old string) faults.Entry {
	return faults.Entry{At: 10 * time.Second, For: 10 * time.Second, Fault: faults.Failover{Node: 1, Old: old}}
}

func sleepUntil(second int) { time.Sleep(time.Until(time.Date(2020, 1, 1, 0, 0, second, 0, time.UTC))) }

// onServer runs a script on a server, whose connections get no help, unlike those of a client of the test.
func onServer(t *testing.T, options postgres.Options, config runner.Config, f func(*script)) (lines []string) {
	t.Helper()
	scenario := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		lines = nil
		s := &script{db: postgres.Add(w, scriptURL, options)}
		w.Machine("service", func() {
			f(s)
			lines = s.lines
			select {}
		})
		return scenarios.Setup{Faults: "calm", Span: time.Minute, Bound: time.Hour, Done: func() bool { return lines != nil }}
	})
	first := must(scenario.Run(t.Context(), config))
	config.Record = true
	second := must(scenario.Run(t.Context(), config))
	if first.Verdict != checkers.Holds || first.Hash != second.Hash {
		t.Fatalf("%s %s %v, with the hashes %v and %v", first.Verdict, first.Reason, first.Violations, first.Hash, second.Hash)
	}
	return lines
}

// ask notes a request with all that a client learns from its answer.
func (s *script) ask(c *pgx.Conn, sql string) {
	results, err := c.PgConn().Exec(ctx, sql).ReadAll()
	line := sql + " ->"
	for _, result := range results {
		if result.Err == nil {
			line += fmt.Sprintf(" %s %s", result.CommandTag, result.Rows)
		}
	}
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		line += fmt.Sprintf(" %v %q %q", e, e.Detail, e.Hint)
	} else if err != nil {
		line += " broken"
	}
	s.say(line, string(c.PgConn().TxStatus()))
}

// detect notes what the drivers make of a server.
func (s *script) detect(url string) {
	s.say("in_hot_standby", must(pgx.Connect(ctx, url)).PgConn().ParameterStatus("in_hot_standby"))
	for _, target := range []string{"any", "read-write", "read-only", "primary", "standby"} {
		for _, driver := range []string{"pgx", "postgres"} {
			db := must(sql.Open(driver, url+"&target_session_attrs="+target))
			err := db.Ping()
			s.say(driver, target, err == nil)
			if target == "any" {
				_, err = db.Exec("update t set v = $1 where k = 0", 1)
				s.say(err)
				_, err = db.Begin()
				s.say(err)
			}
			db.Close()
		}
	}
}

var requestsToStandby = strings.Split(`select k, v from t order by k
select pg_is_in_recovery(), current_setting('in_hot_standby'), current_setting('transaction_read_only')
show in_hot_standby; show transaction_read_only; show default_transaction_read_only
select setting from pg_settings where name in ('in_hot_standby', 'transaction_read_only')
insert into t values (3, 0)
update t set v = 1 where false
with gone as (delete from t returning k) select * from gone
select from t for update skip locked
explain analyze delete from t
select nextval('s')
select setval('s', 1)
truncate t
create table if not exists t (k int)
create temp table scratch (k int)
copy other from stdin
copy other to stdout
select from cache
insert into cache values (1)
begin; delete from t
begin read write
start transaction isolation level repeatable read, read write
begin; set transaction read write
begin; select 1; set transaction read write
begin; savepoint a; set transaction read write
begin; savepoint a; rollback to a; commit and chain; delete from t
set transaction_read_only = off
select set_config('transaction_read_only', 'off', false)
set session characteristics as transaction read write; commit; delete from t
discard all
reset all; delete from t
do $$ declare n int; begin commit; n := nextval('s'); end $$
do $$ begin commit; end $$
begin isolation level serializable
begin isolation level repeatable read read only; select 1; commit
set default_transaction_isolation = serializable
select 1
reset default_transaction_isolation
listen news
unlisten *
notify news
select pg_notify('news', '')
begin; lock t
begin; lock t in share row exclusive mode
begin; lock t in row exclusive mode
vacuum t
analyze t
reindex table t
begin; prepare transaction 'other'
commit prepared 'kept'
select txid_current()
select pg_current_xact_id_if_assigned()
select pg_current_wal_lsn()
select case when pg_is_in_recovery() then null else pg_current_wal_lsn() end
select pg_try_advisory_lock(1), pg_try_advisory_lock(-1, 2) from t`, "\n")

// switchOver is a script in which the primary at a URL becomes a standby. MoveName returns the URL of the new one.
func switchOver(s *script, url string, demote func(), moveName func() string) {
	open := func() *pgx.Conn { return must(pgx.Connect(ctx, url)) }
	before := open()
	s.ask(before, "update t set v = nextval('s') where k = 1; insert into cache values (1); listen news")
	s.ask(before, "begin; insert into other values (1); prepare transaction 'kept'")
	s.ask(before, "select pg_advisory_lock(1); begin; update t set v = 9")

	demote()
	s.say(before.PgConn().WaitForNotification(ctx))
	s.detect(url)
	stuck, alsoStuck := open(), open()

	url = moveName()
	for _, sql := range requestsToStandby {
		s.ask(stuck, sql)
		must(stuck.Exec(ctx, "rollback"))
	}
	s.detect(url)
	after := open()
	for _, c := range []*pgx.Conn{alsoStuck, after} {
		s.ask(c, "select pg_try_advisory_lock(1), pg_try_advisory_xact_lock(-1, 2), pg_is_in_recovery()")
	}
	s.ask(after, "commit prepared 'kept'")
	s.ask(after, "update t set v = nextval('s') where k = 2; select count(*) from cache")
	s.ask(stuck, "select k, v from t order by k; table other; select pg_advisory_unlock(1)")
}

func TestFailoverIsThatOfARealPair(t *testing.T) {
	primary := plainpostgres.New(t, "max_prepared_transactions=2", "fsync=off", "wal_keep_size=64MB")
	primary.Execute(stageSchema)
	standby := primary.NewStandby()
	var plain script
	switchOver(&plain, primary.URL, func() {
		primary.ShutDown()
		standby.Promote()
		primary.Follow(standby)
	}, func() string { return standby.URL })

	const url = scriptURL + "?sslmode=disable"
	options := postgres.Options{Schema: stageSchema + "-- own", Settings: map[string]string{"max_prepared_transactions": "2"}}
	simulated := onServer(t, options, runner.Config{Plan: faults.Plan{failover("readonly")}}, func(s *script) {
		switchOver(s, url, func() { sleepUntil(11) }, func() string {
			sleepUntil(21)
			return url
		})
	})
	for i, want := range plain.lines {
		if simulated[i] != want {
			t.Errorf("simulated: %s\nreal:      %s", simulated[i], want)
		}
	}
	checkOrder(t, strings.Join(plain.lines, "\n"), "57P01", "in_hot_standby on", "25006", "in_hot_standby off", "[[1 1] [2 34]]")
	t.Logf("%d answers were compared", len(plain.lines))
}

func TestSilentFailover(t *testing.T) {
	lines := onServer(t, shop, runner.Config{Plan: faults.Plan{failover("silent")}}, func(s *script) {
		holder, listener := connect(), connect()
		s.do(listener, "listen news")
		s.do(holder, "select from pg_advisory_lock(1); begin; update t set v = 9 where k = 2")
		sleepUntil(9)
		time.Sleep(980 * time.Millisecond)
		s.do(listener, "set synchronous_commit = off; update t set v = 1 where k = 1")
		sleepUntil(11)
		_, err := pgx.Connect(ctx, scriptURL+"?connect_timeout=1")
		s.say("connecting times out:", pgconn.Timeout(err))

		sleepUntil(21)
		s.do(connect(), "notify news; select v, pg_try_advisory_lock(1) from t order by k for update nowait")
		limited, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		s.say("no notification:", pgconn.Timeout(listener.PgConn().WaitForNotification(limited)))
		s.do(holder, "commit")
	})
	checkOrder(t, strings.Join(lines, "\n"), "times out: true", "[1 t] [0 t]", "no notification: true", "after 15m")
}

// A fast shutdown lets a commit finish. If the machine is lost, the standby may have it or not.
func TestCommitDuringFailover(t *testing.T) {
	slowly := faults.Entry{At: 8 * time.Second, For: 3 * time.Second,
		Fault: faults.DBSlow{Node: 1, Rate: choice.Always, By: faults.Duration(time.Minute)}}
	for old, want := range map[string]string{"readonly": "map[[true [1]]:{}]", "silent": "map[[false [0]]:{} [false [1]]:{}]"} {
		outcomes := make(map[string]struct{})
		for seed := range uint64(6) {
			lines := onServer(t, shop, runner.Config{Seed: seed, Plan: faults.Plan{slowly, failover(old)}}, func(s *script) {
				c := connect()
				s.do(c, "begin; update t set v = 1")
				sleepUntil(9)
				_, err := c.Exec(ctx, "commit")
				s.say(err == nil)
				sleepUntil(21)
				s.do(connect(), "select max(v) from t")
			})
			outcomes[fmt.Sprint(lines)] = struct{}{}
		}
		if fmt.Sprint(outcomes) != want {
			t.Errorf("%s: got %v, want %s", old, outcomes, want)
		}
	}
}

func TestStaticAddressFollowsThePrimary(t *testing.T) {
	const url = "postgres://app:s3cret@10.0.0.1:6543/shop"
	lines := onServer(t, shop, runner.Config{Plan: faults.Plan{failover("readonly")}}, func(s *script) {
		sleepUntil(11)
		c := must(pgx.Connect(ctx, url))
		s.ask(c, "show in_hot_standby")
		sleepUntil(21)
		s.ask(c, "show in_hot_standby")
		s.ask(must(pgx.Connect(ctx, url)), "show in_hot_standby")
	})
	checkOrder(t, fmt.Sprint(lines), "[[on]]", "broken", "[[off]]")
}

func TestFailoverOfAServerThatDoesNotRun(t *testing.T) {
	others := []faults.Fault{faults.Crash{Nodes: []sim.NodeID{1}}, faults.Pause{Node: 1}, faults.DBRestart{Node: 1}}
	for _, old := range []string{"readonly", "silent"} {
		for _, other := range append(others, failover("silent").Fault) {
			for _, length := range []time.Duration{10 * time.Second, 20 * time.Second} {
				plan := faults.Plan{{At: 5 * time.Second, For: length, Fault: other}, failover(old)}
				lines := onServer(t, shop, runner.Config{Plan: plan}, func(s *script) {
					s.do(connect(), "update t set v = 1; commit; begin; update t set v = 7")
					sleepUntil(26)
					s.do(connect(), "update t set v = v + 1 returning v")
				})
				if fmt.Sprint(lines) != "[[2] [2]]" {
					t.Errorf("%v: got %q", plan, lines)
				}
			}
		}
	}
}

func TestStandbyDoesNotFillThePrimary(t *testing.T) {
	options := postgres.Options{Settings: map[string]string{"max_connections": "1"}}
	lines := onServer(t, options, runner.Config{Plan: faults.Plan{failover("readonly")}}, func(s *script) {
		for _, second := range []int{11, 21} {
			sleepUntil(second)
			s.do(connect(), "select pg_is_in_recovery()")
		}
	})
	checkOrder(t, fmt.Sprint(lines), "[t] [f]")
}
