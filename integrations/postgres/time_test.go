package postgres

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

func TestClock(t *testing.T) {
	onMachine(func(s *script) {
		c := connect()
		time.Sleep(time.Hour)
		s.do(c, "select now()::timestamp(0), current_date, clock_timestamp()::timestamp(0)")
		s.do(c, "select pg_sleep(90), now()::time(0), clock_timestamp()::time(0)")
	}).want(t, "[2020-01-01 01:00:00 2020-01-01 2020-01-01 01:00:00]", "[ 01:00:00 01:01:30] after 1m30s")
}

func TestTimeouts(t *testing.T) {
	onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(a, "begin; update t set v = 1 where k = 1")
		s.do(b, "set lock_timeout = '5s'; update t set v = 2 where k = 1")
		s.do(b, "set statement_timeout = '7s'")
		s.do(b, "update t set v = 2 where k = 1")
		s.do(a, "set idle_in_transaction_session_timeout = '3s'")
		s.do(b, "update t set v = v + 2 where k = 1 returning v")
		s.do(a, "commit")
		s.do(b, "set idle_session_timeout = '1s'")
		time.Sleep(2 * time.Second)
		s.do(b, "select 1")
	}).want(t, "ERROR: canceling statement due to lock timeout (SQLSTATE 55P03) after 5s",
		"ERROR: canceling statement due to statement timeout (SQLSTATE 57014) after 7s", "[2] after 3s",
		"FATAL: terminating connection due to idle-in-transaction timeout (SQLSTATE 25P03)",
		"FATAL: terminating connection due to idle-session timeout (SQLSTATE 57P05)")
}

func TestTimeoutsIgnoreJumpsOfTheClock(t *testing.T) {
	onMachine(func(s *script) {
		c := connect()
		s.do(connect(), "begin; update t set v = 1")
		s.do(c, "set lock_timeout = '5s'; update t set v = 2")
		s.do(c, "select now()::timestamp(0)")
	}).under(faults.Entry{At: time.Second / 2, Fault: faults.ClockJump{Node: 1, By: faults.Duration(-time.Minute)}}).
		want(t, "ERROR: canceling statement due to lock timeout (SQLSTATE 55P03) after 5s", "[2019-12-31 23:59:05]")
}

func TestDeadlock(t *testing.T) {
	result := onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(a, "begin; update t set v = 1 where k = 1")
		s.do(b, "begin; update t set v = 2 where k = 2")
		wait := s.beside(a, "update t set v = 1 where k = 2")
		time.Sleep(2 * time.Second) // a has looked for a deadlock by then
		s.do(b, "update t set v = 2 where k = 1")
		wait()
	}).want(t, "after 3s", "ERROR: deadlock detected (SQLSTATE 40P01) after 1s")
	checkTrace(t, result, "(session 1): update t set v = 1 where k = 2 waits for a row, behind client (session 2)",
		"(session 2): update t set v = 2 where k = 1 waits for a row, behind client (session 1)",
		"(session 2): update t set v = 2 where k = 1 -> ERROR: deadlock detected (SQLSTATE 40P01): Process 5000002 waits",
		"blocked by process 5000001", "(session 1): update t set v = 1 where k = 2 -> UPDATE 1")
}

func TestSerializationFailure(t *testing.T) {
	onMachine(func(s *script) {
		a, b, c := connect(), connect(), connect()
		s.do(a, "begin isolation level serializable; update t set v = (select sum(v) + 1 from t) where k = 1")
		s.do(b, "begin isolation level serializable; update t set v = (select sum(v) + 1 from t) where k = 2")
		wait := s.beside(c, "begin isolation level serializable read only deferrable; select sum(v) from t")
		s.do(a, "commit")
		time.Sleep(time.Second)
		s.do(b, "commit")
		wait()
	}).want(t, "…(SQLSTATE 40001)", "[…] after 1s")
}

func TestRandomNumbersFollowTheSeed(t *testing.T) {
	p := onMachine(func(s *script) {
		for range 2 {
			c := connect()
			for _, sql := range []string{
				"select random()", "select gen_random_uuid()", "select uuid_generate_v4()", "select gen_random_bytes(8)",
				"select sum(n) from many tablesample bernoulli (50)",
			} {
				s.do(c, sql)
			}
			c.Close(ctx)
		}
	}).with(postgres.Options{Schema: `create extension "uuid-ossp"; create extension pgcrypto;
		create table many as select generate_series(1, 1000) * 1000003::int8 n`})
	p.want(t, "[…]", "[…]", "[…]", "[…]", "[…]", "[…]", "[…]", "[…]", "[…]", "[…]")
	seen := make(map[string]bool)
	for seed := range uint64(2) {
		lines, _, err := p.once(t, runner.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.SplitSeq(lines, "\n") {
			seen[line] = true
		}
	}
	if len(seen) != 20 {
		t.Errorf("two sessions of two seeds have %d different values, want 20: %v", len(seen), seen)
	}
}

// Even the IDs of transactions, processes and objects are the same each time.
func TestIdentifiers(t *testing.T) {
	onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(a, "select txid_current(), pg_backend_pid(), xmin from t limit 1")
		s.do(a, "create type mood as enum ('good'); select 'mood'::regtype::oid")
		s.do(a, "select count(*) from pg_stat_activity where backend_type = 'client backend' and application_name = ''")
		s.do(a, fmt.Sprintf("select pg_terminate_backend(%d)", b.PgConn().PID()))
		time.Sleep(time.Second)
		s.do(b, "select 1")
		s.do(a, "do $$ begin if version() > 'PostgreSQL 18' then raise notice '%', uuidv7(); end if; end $$")
	}).with(postgres.Options{Schema: shop.Schema + "-- identifiers"}).
		want(t, "[… 5000001 …]", "[…]", "[2]", "[t]", "FATAL: terminating connection due to administrator command …")
}
