package postgres

import (
	"cmp"
	"errors"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim/postgres"
)

// A comparison is a script that must have the same outcomes on a plain server and in the simulation.
type comparison struct {
	name   string
	seeds  int  // default 2
	own    bool // it makes its runs need a server of their own
	script func(s *stage)
}

func TestSameOutcomesAsAPlainServer(t *testing.T) {
	const mostAttempts = 64
	server := newPlainServer(t)
	all, outcomes := slices.Concat(commits, crashes, timeouts, slowClients, withinRequests), 0
	for _, c := range all {
		t.Run(c.name, func(t *testing.T) {
			options := postgres.Options{Schema: stageSchema, Settings: map[string]string{"max_prepared_transactions": "2"}}
			if c.own {
				options.Schema += "-- own"
			}
			simulated, plain := make(map[string]bool), make(map[string]bool)
			for seed := range cmp.Or(c.seeds, 2) * slow.Or(1, 5) {
				simulated[inSimulation(t, options, seed, c.script)] = true
			}
			for attempt := 0; attempt < slow.Or(1, 8) || len(plain) < len(simulated) && attempt < mostAttempts; attempt++ {
				plain[onPlainServer(server, attempt, c.script)] = true
			}
			if !maps.Equal(simulated, plain) {
				t.Errorf("the simulation has %q, and the plain server %q", slices.Sorted(maps.Keys(simulated)),
					slices.Sorted(maps.Keys(plain)))
			}
			outcomes += len(plain)
			t.Logf("%q", slices.Sorted(maps.Keys(plain)))
		})
	}
	t.Logf("%d scripts have %d outcomes", len(all), outcomes)
}

// committing returns a session whose commit waits for the disk.
func (s *stage) committing(sql string) (*pgx.Conn, *pgconn.MultiResultReader) {
	c := s.connect()
	s.do(c, "begin; update t set v = 1 where k = 1")
	return c, s.sendCommit(c, sql)
}

// readRow waits for the lock, so that the transaction has ended.
const readRow = "select v from t where k = 1 for update"

// chanceOfAFlush lets the log reach the disk in some attempts.
func (s *stage) chanceOfAFlush() {
	s.sometimes(func() { s.do(s.connect(), "insert into other values (1)") })
}

func (s *stage) chanceOfACheckpoint() { s.sometimes(func() { s.do(s.connect(), "checkpoint") }) }

var commits = []comparison{
	{name: "a cancel request during a commit", script: func(s *stage) {
		c, results := s.committing("commit")
		must(0, c.PgConn().CancelRequest(ctx))
		s.note(results)
		s.do(s.connect(), readRow)
	}},
	{name: "a cancel request hits the statement after a commit", script: func(s *stage) {
		c, results := s.committing("commit; select pg_sleep(20)")
		must(0, c.PgConn().CancelRequest(ctx))
		s.note(results)
		s.do(s.connect(), readRow)
	}},
	{name: "the client leaves during a commit", script: func(s *stage) {
		c, _ := s.committing("commit")
		c.PgConn().Conn().Close()
		s.do(s.connect(), readRow)
	}},
	{name: "a session is terminated during a commit", own: true, script: func(s *stage) {
		other := s.connect()
		c, _ := s.committing("commit")
		must(other.Exec(ctx, "select pg_terminate_backend($1)", c.PgConn().PID()))
		s.do(other, readRow)
	}},
	{name: "a shutdown during a commit", script: func(s *stage) {
		s.committing("commit")
		s.restart()
		s.do(s.connect(), readRow)
	}},
	{name: "a crash during a commit", seeds: 8, script: func(s *stage) {
		s.committing("commit")
		s.sometimes(func() { must(s.connect().Exec(ctx, readRow)) })
		s.crash()
		s.do(s.connect(), readRow)
	}},
	{name: "a cancel request while a transaction is prepared", own: true, script: func(s *stage) {
		c, results := s.committing("prepare transaction 'p'")
		must(0, c.PgConn().CancelRequest(ctx))
		s.note(results)
		s.crash()
		s.do(s.connect(), "commit prepared 'p'")
		s.do(s.connect(), readRow)
	}},
}

var crashes = []comparison{
	{name: "asynchronous commits", seeds: 50, script: func(s *stage) {
		c := s.connect()
		s.do(c, "set synchronous_commit = off")
		for _, sql := range []string{"update t set v = 1 where k = 1", "delete from t where k = 2; insert into t values (3, 3)"} {
			s.do(c, sql)
			s.chanceOfAFlush()
		}
		s.crash()
		s.do(s.connect(), "select * from t order by k")
	}},
	{name: "a synchronous commit saves earlier ones", seeds: 5, script: func(s *stage) {
		s.do(s.connect(), "set local synchronous_commit = off; update t set v = 1")
		s.do(s.connect(), "insert into other values (1)")
		s.crash()
		s.do(s.connect(), readRow)
	}},
	{name: "a checkpoint saves asynchronous commits", seeds: 5, script: func(s *stage) {
		s.do(s.connect(), "set synchronous_commit = off; update t set v = 1")
		s.do(s.connect(), "checkpoint")
		s.crash()
		s.do(s.connect(), readRow)
	}},
	{name: "a shutdown saves asynchronous commits and sequences", seeds: 5, script: func(s *stage) {
		s.do(s.connect(), "set synchronous_commit = off; update t set v = nextval('s'); insert into cache values (1)")
		s.restart()
		s.do(s.connect(), "select count(*) from cache")
		s.crash()
		s.do(s.connect(), "select sum(v), nextval('s') from t")
	}},
	{name: "a sequence skips values", seeds: 10, script: func(s *stage) {
		s.do(s.connect(), "insert into other select nextval('s') + nextval('cached') from generate_series(1, 40)")
		s.chanceOfACheckpoint()
		s.crash()
		s.do(s.connect(), "select nextval('s'), nextval('cached')")
	}},
	{name: "a sequence repeats a value that no commit has saved", seeds: 15, script: func(s *stage) {
		s.do(s.connect(), "begin; select nextval('s')")
		s.chanceOfAFlush()
		s.chanceOfACheckpoint()
		s.crash()
		s.do(s.connect(), "select nextval('s')")
	}},
	{name: "the ID of a lost row is used again", seeds: 40, script: func(s *stage) {
		c := s.connect()
		s.do(c, "set synchronous_commit = off; begin; insert into t values (10 + nextval('s'))")
		s.chanceOfAFlush()
		s.do(c, "commit")
		s.chanceOfAFlush()
		s.chanceOfACheckpoint()
		s.crash()
		s.do(s.connect(), "select max(k), nextval('s') from t")
	}},
	{name: "a crash empties unlogged tables, and changes the start time", script: func(s *stage) {
		c := s.connect()
		s.do(c, "insert into cache values (1); insert into events values (pg_postmaster_start_time())")
		s.do(c, "begin; update t set v = 1")
		s.crash()
		s.do(s.connect(), "select (select count(*) from cache), at < pg_postmaster_start_time() from events;"+readRow)
	}},
}

var timeouts = []comparison{
	{name: "lock_timeout", script: func(s *stage) {
		s.do(s.connect(), "begin; update t set v = 1")
		s.do(s.connect(), "set lock_timeout = '20ms'; update t set v = 2")
	}},
	{name: "statement_timeout", script: func(s *stage) {
		s.do(s.connect(), "set statement_timeout = '20ms'; update t set v = 1; select pg_sleep(20)")
		s.do(s.connect(), readRow)
	}},
	{name: "statement_timeout ends a loop", script: func(s *stage) {
		s.do(s.connect(), "set statement_timeout = '5ms'; do $$ begin loop perform from t; end loop; end $$")
	}},
	{name: "idle_in_transaction_session_timeout", script: func(s *stage) {
		s.do(s.connect(), "set idle_in_transaction_session_timeout = '20ms'; begin; update t set v = 1")
		s.do(s.connect(), readRow)
	}},
	{name: "an index is built after an asynchronous commit", seeds: 3, own: true, script: func(s *stage) {
		c := s.connect()
		s.do(c, "set synchronous_commit = off; set lock_timeout = '1ms'; update t set v = 1")
		s.do(c, "create index concurrently on t (v)")
	}},
	{name: "a cancel request during the wait for a lock", script: func(s *stage) {
		holder, waiter := s.connect(), s.connect()
		s.do(holder, "begin; update t set v = 1")
		results := s.send(waiter, "update t set v = 2", "transactionid")
		must(0, waiter.PgConn().CancelRequest(ctx))
		s.note(results)
		s.do(holder, "rollback;"+readRow)
	}},
	{name: "a statement commits though its client has left", script: func(s *stage) {
		holder, waiter := s.connect(), s.connect()
		s.do(holder, "begin; select from t where k = 2 for update")
		s.send(waiter, "update t set v = 2", "transactionid")
		waiter.PgConn().Conn().Close()
		s.do(holder, "commit;"+readRow)
	}},
}

// tooMuch is more than the buffers of a real connection take.
const tooMuch = "12000000"

// exportSlowly reads a result only after its timeout.
func exportSlowly(sql string) func(*stage) {
	return func(s *stage) {
		c := s.connect()
		s.do(c, "set statement_timeout = '200ms'")
		results := s.send(c, sql, "ClientWrite")
		must(s.connect().Exec(ctx, "select pg_sleep(0.4)"))
		s.noteError(results.Close())
	}
}

const updateWithLongRows = "update t set v = 1 returning repeat('x', " + tooMuch + " / 2)"

var slowClients = []comparison{
	{name: "a slow reader of many rows", seeds: 1,
		script: exportSlowly("select repeat('x', 1000) from generate_series(1, " + tooMuch + " / 1000)")},
	{name: "a slow reader of one row", seeds: 1, script: exportSlowly("select repeat('x', " + tooMuch + ") from t where k = 1")},
	{name: "a slow reader keeps its locks", seeds: 1, script: func(s *stage) {
		results := s.send(s.connect(), updateWithLongRows, "ClientWrite")
		s.do(s.connect(), readRow+" nowait")
		s.noteError(results.Close())
		s.do(s.connect(), readRow)
	}},
	{name: "a reader leaves before the end of its result", seeds: 1, script: func(s *stage) {
		c := s.connect()
		s.send(c, updateWithLongRows, "ClientWrite")
		c.PgConn().Conn().Close()
		s.do(s.connect(), readRow)
	}},
	{name: "a pipeline blocks behind a statement that waits", seeds: 1, script: func(s *stage) {
		s.do(s.connect(), "begin; update t set v = 1")
		c := s.connect()
		s.send(c, "update t set v = 2", "transactionid")
		request := must((&pgproto3.Query{String: "select --" + strings.Repeat("x", 10_000)}).Encode(nil))
		conn := c.PgConn().Conn()
		must(0, conn.SetWriteDeadline(time.Now().Add(200*time.Millisecond)))
		if _, err := conn.Write(slices.Repeat(request, 1200)); errors.Is(err, os.ErrDeadlineExceeded) {
			s.notes = append(s.notes, "blocks")
		}
	}},
}

var withinRequests = []comparison{
	{name: "the clock advances in a batch", script: func(s *stage) {
		s.do(s.connect(), "insert into events default values; insert into events default values; select count(*) from events")
	}},
	{name: "the clock advances in a loop", script: func(s *stage) {
		s.do(s.connect(), "do $$ begin while clock_timestamp() < now() + '2ms' loop end loop; end $$; select 1")
	}},
	{name: "two statements lock the same rows in opposite orders", seeds: 8, script: func(s *stage) {
		a, b := s.connect(), s.connect()
		upsert := func(c *pgx.Conn, keys string) *pgconn.MultiResultReader {
			return c.PgConn().Exec(ctx, "set deadlock_timeout = '10ms'; "+
				"insert into t select generate_series("+keys+"), 1 on conflict (k) do update set v = t.v + 1")
		}
		s.busy()
		first := upsert(a, "1, 8000")
		s.sometimes(func() { must(0, first.Close()) })
		second := upsert(b, "8000, 1, -1")
		s.noteError(cmp.Or(second.Close(), first.Close()))
	}},
	{name: "a custom setting ends with its session", script: func(s *stage) {
		for range 2 {
			c := s.connect()
			s.do(c, "select current_setting('app.tenant', true) is null, enter('app.tenant')")
			c.Close(ctx)
		}
	}},
}
