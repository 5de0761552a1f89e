package postgres

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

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
	onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(a, "begin; update t set v = 1")
		time.Sleep(2 * time.Second)
		s.do(a, "commit")
		s.do(b, "update t set v = v + 2 where k = 1 returning v")
	}).under(faults.Entry{At: time.Second, Fault: faults.Reset{Node: 1, When: "receives", Times: 1}}).
		want(t, "conn closed", "[2]")
}

func TestKeepaliveEndsTheTransactionOfACrashedClient(t *testing.T) {
	options := postgres.Options{Schema: shop.Schema, Settings: map[string]string{"tcp_keepalives_idle": "1min"}}
	play{client: func(s *script) {
		if s.w.Now() == 0 {
			s.w.CrashAt(time.Second, s.ID())
			s.w.At(2*time.Second, func() { s.w.Restart(s.ID()) })
			s.Run(func() { s.do(connect(), "begin; update t set v = 1") })
			s.Sleep(time.Hour)
		}
		s.Run(func() { s.do(connect(), "update t set v = v + 2 where k = 1 returning v") })
	}}.with(options).want(t, "[2] after 58s")
}
