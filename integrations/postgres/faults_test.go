package postgres

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

func TestConnectionLostAtCommit(t *testing.T) {
	for when, want := range map[string]string{"before": "[1]", "after": "[2]"} {
		for _, second := range []string{"update t set v = v + 1", "begin; update t set v = v + 1; commit"} {
			result := onMachine(func(s *script) {
				c := connect()
				s.do(c, "update t set v = v + 1")
				s.do(c, "begin; select where false; commit") // which does not count
				s.do(c, second)
				s.do(connect(), "select v from t where k = 1 for update")
			}).under(faults.Entry{Fault: faults.DBCommit{Node: 1, When: when, Times: 2}}).
				want(t, "conn closed", want)
			checkTrace(t, result, "loses its connection to client (session 1) just "+when+" its commit")
		}
	}
}

func TestSlowStatements(t *testing.T) {
	slow := faults.DBSlow{Node: 1, Rate: choice.Always, By: faults.Duration(40 * time.Second)}
	result := onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(b, "set statement_timeout = '2s'")
		time.Sleep(time.Second)
		s.do(b, "select 1")
		s.do(a, "select 2") // until the fault ends
		s.do(a, "select 3")
	}).under(faults.Entry{At: time.Second, For: 5 * time.Second, Fault: slow}).
		want(t, "ERROR: canceling statement due to statement timeout (SQLSTATE 57014) after 2s", "[2] after 2.95s", "[3]")
	checkTrace(t, result, "(session 1): select 2 is slow for")
}

// No fault is needed for a race between two statements that commit by themselves.
func TestCommitsTakeTime(t *testing.T) {
	p := onMachine(func(s *script) {
		a, b := connect(), connect()
		done := make(chan bool)
		for k := range 20 {
			for _, c := range []*pgx.Conn{a, b} {
				go func() {
					must(c.Exec(ctx, "insert into cache select $1 where not exists (select from cache where k = $1)", k))
					done <- true
				}()
			}
			<-done
			<-done
		}
		s.do(a, "select count(*) > count(distinct k) from cache")
	})
	p.want(t, "[t]")
}

func (s *script) tryToConnect() {
	var refusal *pgconn.PgError
	if _, err := pgx.Connect(ctx, scriptURL+"?sslmode=disable&connect_timeout=1"); errors.As(err, &refusal) {
		s.say(refusal)
	} else if err != nil {
		s.say(err.Error()[strings.LastIndex(err.Error(), ": ")+2:])
	} else {
		s.say("connected")
	}
}

func TestTooManyConnections(t *testing.T) {
	const full = "FATAL: sorry, too many clients already (SQLSTATE 53300)"
	options := postgres.Options{Settings: map[string]string{"max_connections": "3"}}
	onMachine(func(s *script) {
		first := connect()
		s.tryToConnect()
		time.Sleep(2 * time.Second)
		for range 3 {
			s.tryToConnect()
		}
		first.Close(ctx)
		time.Sleep(time.Second)
		s.do(must(pgx.Connect(ctx, scriptURL+"?application_name=other")), "select 1")
	}).with(options).under(faults.Entry{For: time.Second, Fault: faults.DBFull{Node: 1, Left: 1}}).
		want(t, full, "connected", "connected", full, "[1]")
}

// interrupted has a committed write, an open transaction, and a statement that waits for it, when a fault comes.
func interrupted(s *script) {
	a, b := connect(), connect()
	s.do(a, "insert into cache default values; update t set v = 1")
	s.do(a, "begin; update t set v = 2")
	wait := s.beside(b, "update t set v = 3")
	time.Sleep(1200 * time.Millisecond)
	s.tryToConnect()
	time.Sleep(time.Until(time.Date(2020, 1, 1, 0, 0, 4, 1e6, time.UTC)))
	s.tryToConnect()
	time.Sleep(time.Second)
	s.do(a, "commit")
	s.do(connect(), "select max(v), (select count(*) from cache), nextval('cache_k_seq') from t")
	b.PgConn().Conn().Close()
	wait()
}

const starting = "FATAL: the database system is starting up (SQLSTATE 57P03)"

func TestRestart(t *testing.T) {
	const ended = "FATAL: terminating connection due to administrator command (SQLSTATE 57P01)"
	onMachine(interrupted).under(faults.Entry{At: time.Second, For: 3 * time.Second, Fault: faults.DBRestart{Node: 1}}).
		want(t, ended+" after …", "connection refused", starting, ended, "[1 1 2]")
}

func TestCrash(t *testing.T) {
	crash := faults.Crash{Nodes: []sim.NodeID{1}}
	onMachine(interrupted).under(faults.Entry{At: time.Second, For: 3 * time.Second, Fault: crash}).
		want(t, "i/o timeout", starting, "conn closed", "[1 0 1]", "conn closed after …")
}

func TestCrashAtCommit(t *testing.T) {
	for point, want := range map[string]string{"commit": "[0]", "commit done": "[1]"} {
		crash := faults.Point{Node: 1, Times: 1, Passes: point, Then: "crash", Nodes: []sim.NodeID{1}, Lasts: 1e6}
		onMachine(func(s *script) {
			s.do(connect(), "update t set v = 1")
			time.Sleep(time.Second)
			s.do(connect(), "select max(v) from t")
		}).under(faults.Entry{Fault: crash}).want(t, "conn closed after …", want)
	}
}

func TestResetOfARequest(t *testing.T) {
	result := onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(a, "begin; update t set v = 1")
		time.Sleep(2 * time.Second)
		s.do(a, "commit")
		s.do(b, "update t set v = v + 2 where k = 1 returning v")
	}).under(faults.Entry{At: time.Second, Fault: faults.Reset{Node: 1, When: "receives", Times: 1}}).
		want(t, "conn closed", "[2]")
	checkOrder(t, explain.Run(result).String(), "db does not receive `commit` from client", "rolled back")
}

func TestReportNamesTheStatementOfALostPacket(t *testing.T) {
	const update = "update t set v = $1 where k = 1"
	updateTwice := func(s *script) {
		c := connect()
		must(c.Exec(ctx, update, 1))
		time.Sleep(2 * time.Second)
		_, err := c.Exec(ctx, update, 42)
		s.say(err != nil)
	}
	const second = "`update t set v = 42 where k = 1`"
	for want, entry := range map[string]faults.Entry{
		"db does not receive " + second:                 {At: time.Second, Fault: faults.Reset{Node: 1, When: "receives", Times: 1}},
		"does not receive the answer to " + second:      {At: time.Second, Fault: faults.Reset{Node: 1, When: "sends", Times: 1}},
		second + " from client to db is lost: the data": {At: time.Second, For: time.Millisecond, Fault: faults.DBRestart{Node: 1}},
	} {
		checkOrder(t, explain.Run(onMachine(updateTwice).under(entry).want(t, "true")).String(), want)
	}
}

func TestKeepaliveEndsTheTransactionOfACrashedClient(t *testing.T) {
	for _, c := range []struct {
		options postgres.Options
		set     string
	}{
		{postgres.Options{Schema: shop.Schema, Settings: map[string]string{"tcp_keepalives_idle": "1min"}}, ""},
		{postgres.Options{Schema: shop.Schema + "alter role app in database shop set tcp_keepalives_idle = 60"}, ""},
		{shop, "set local tcp_keepalives_idle = 60;"},
	} {
		play{client: func(s *script) {
			if s.w.Now() == 0 {
				s.w.CrashAt(time.Second, s.ID())
				s.w.At(2*time.Second, func() { s.w.Restart(s.ID()) })
				s.Run(func() { s.do(connect(), "begin;"+c.set+"update t set v = 1") })
				s.Sleep(time.Hour)
			}
			s.Run(func() { s.do(connect(), "update t set v = v + 2 where k = 1 returning v") })
		}}.with(c.options).want(t, "[2] after 58s")
	}
}

func TestTimeoutDoesNotEndASlowCommit(t *testing.T) {
	slow := faults.DBSlow{Node: 1, Rate: choice.Always, By: faults.Duration(40 * time.Second)}
	onMachine(func(s *script) {
		c := connect()
		s.do(c, "set statement_timeout = '3s'")
		s.do(c, "do $$ begin update t set v = 1 where k = 1; perform pg_sleep(2); commit; perform pg_sleep(1); end $$")
		s.do(c, "select v from t where k = 1")
	}).under(faults.Entry{At: time.Second, For: 5 * time.Second, Fault: slow}).
		want(t, "ERROR: canceling statement due to statement timeout (SQLSTATE 57014) after 6s", "[1]")
}

func TestConnectionLostAtAPreparedTransaction(t *testing.T) {
	options := postgres.Options{Schema: shop.Schema, Settings: map[string]string{"max_prepared_transactions": "1"}}
	for fault, want := range map[faults.DBCommit]string{
		{Node: 1, When: "before", Times: 1}: "[0 0]", {Node: 1, When: "after", Times: 1}: "[1 0]",
		{Node: 1, When: "before", Times: 2}: "[1 0]", {Node: 1, When: "after", Times: 2}: "[0 1]",
	} {
		onMachine(func(s *script) {
			c := connect()
			_, err := c.Exec(ctx, "begin; update t set v = 1; prepare transaction 'p'")
			if err == nil {
				_, err = c.Exec(ctx, "commit prepared 'p'")
			}
			s.say(err)
			s.do(connect(), "select (select count(*) from pg_prepared_xacts), max(v) from t")
		}).with(options).under(faults.Entry{Fault: fault}).want(t, "conn closed", want)
	}
}

// Without a fault, only statements with hundreds of rows take long enough for that.
func TestSlowStatementsDeadlockBetweenTwoRows(t *testing.T) {
	p := onMachine(func(s *script) {
		a, b := connect(), connect()
		wait := s.beside(a, "insert into t values (1), (2) on conflict (k) do update set v = 1")
		s.do(b, "insert into t values (2), (1) on conflict (k) do update set v = 2")
		wait()
	}).under(faults.Entry{Fault: faults.DBSlow{Node: 1, Rate: choice.Always, By: faults.Duration(time.Second)}})
	for seed := range uint64(30) {
		lines, result, err := p.once(t, runner.Config{Seed: seed, Record: true})
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(lines, "deadlock detected") {
			checkTrace(t, result, ", between two rows")
			return
		}
	}
	t.Error("no seed has a deadlock")
}

func TestReportSaysWhatACrashHasLost(t *testing.T) {
	s := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		db := postgres.Add(w, scriptURL, shop)
		w.Go("client", func(p *sim.Process) {
			p.Run(func() { must(connect().Exec(ctx, "set synchronous_commit = off; insert into log (k) values (1)")) })
			p.Sleep(2 * time.Second)
			p.Always("the row is there", len(must(db.Query("select from log"))) == 1)
		})
		return scenarios.Setup{Faults: "calm"}
	})
	plan := faults.Plan{{At: 100 * time.Millisecond, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	for seed := range uint64(20) {
		result := must(s.Run(t.Context(), runner.Config{Seed: seed, Plan: plan, Record: true}))
		if len(result.Violations) > 0 {
			checkOrder(t, explain.Run(result).String(), "insert into log", "db crashes",
				"has lost 1 commit that it had acknowledged, since synchronous_commit is off")
			return
		}
	}
	t.Error("no seed loses the row")
}

// The commit then counts as flushed.
func TestCrashKeepsACommitThatSQLCannotTakeBack(t *testing.T) {
	options := postgres.Options{Schema: shop.Schema + "alter table t add check (v > 0) not valid"}
	p := onMachine(func(s *script) {
		s.do(connect(), "set synchronous_commit = off; update t set v = 1")
		time.Sleep(2 * time.Second)
		s.do(connect(), "select sum(v) from t")
	}).with(options).under(faults.Entry{At: 20 * time.Millisecond, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}})
	for seed := range uint64(4) {
		lines, result, err := p.once(t, runner.Config{Seed: seed})
		if err != nil || lines != "[2]" || result.Reason != "" {
			t.Errorf("seed %d: got %q, %v, %+v", seed, lines, err, result)
		}
	}
}

func TestEndOfASessionIsTold(t *testing.T) {
	const lock = "select pg_advisory_lock(-7), pg_advisory_lock(1, -2)"
	const frees = "; that frees its advisory locks (1, -2), -7"
	keepalives := "set tcp_keepalives_idle = 1; set tcp_keepalives_interval = 1; set tcp_keepalives_count = 1; "
	for name, test := range map[string]struct{ sql, want string }{
		"keepalives":   {keepalives + lock, "has not answered TCP keepalives or data in time" + frees},
		"idle session": {"set idle_session_timeout = '2s'; " + lock, "is ended by the server" + frees},
		"idle transaction": {"set idle_in_transaction_session_timeout = '2s'; begin; update t set v = 1",
			"is ended by the server, and what it has not committed is rolled back; that frees any rows"},
	} {
		t.Run(name, func(t *testing.T) {
			result := play{client: func(s *script) {
				if s.w.Now() == 0 {
					s.w.CrashAt(time.Second/2, s.ID())
					s.w.At(10*time.Second, func() { s.w.Restart(s.ID()) })
					s.Run(func() { must(connect().Exec(ctx, test.sql)) })
					s.Sleep(time.Hour)
				}
				s.Run(func() { s.do(connect(), "select pg_try_advisory_lock(-7)") })
			}}.want(t, "[t]")
			report := strings.Join(strings.Fields(explain.Run(result).String()), " ")
			checkOrder(t, report, "(session 1)", test.want, "pg_try_advisory_lock")
		})
	}
}
