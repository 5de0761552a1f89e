package postgres

import (
	"context"
	"database/sql"
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgconn/ctxwatch"
	"github.com/jackc/pgx/v5/pgproto3"
	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"
)

func TestLogins(t *testing.T) {
	onMachine(func(s *script) {
		for _, url := range []string{
			"app:s3cret@db:6543/shop?sslmode=prefer", "app:s3cret@db:6543/shop?sslmode=disable&application_name=x",
			"app:s3cret@db:6543/shop?max_protocol_version=latest", "reader:other@db:6543/shop", "app:wrong@db:6543/shop",
			"reader:s3cret@db:6543/shop", "nobody:s3cret@db:6543/shop", "app:s3cret@db:6543/shop?lock_timeout=soon",
			"app:s3cret@db:6543/shop?sslmode=require", "app:s3cret@db:5432/shop?sslmode=disable",
		} {
			var refusal *pgconn.PgError
			switch c, err := pgx.Connect(ctx, "postgres://"+url); {
			case errors.As(err, &refusal):
				s.say(refusal)
			case err != nil:
				s.say(err.Error()[strings.LastIndex(err.Error(), ": ")+2:])
			default:
				s.do(c, "select current_user, current_setting('application_name')")
				c.Close(ctx)
			}
		}
	}).want(t, "[app ]", "[app x]", "[app ]", "[reader ]",
		`FATAL: password authentication failed for user "app" (SQLSTATE 28P01)`,
		`FATAL: password authentication failed for user "reader" (SQLSTATE 28P01)`,
		`FATAL: password authentication failed for user "nobody" (SQLSTATE 28P01)`,
		`FATAL: invalid value for parameter "lock_timeout": "soon" (SQLSTATE 22023)`,
		"server refused TLS connection", "connection refused")
}

func TestStatementsOfPgx(t *testing.T) {
	result := onMachine(func(s *script) {
		c := connect()
		for _, mode := range []pgx.QueryExecMode{
			pgx.QueryExecModeCacheStatement, pgx.QueryExecModeCacheDescribe, pgx.QueryExecModeDescribeExec,
			pgx.QueryExecModeExec, pgx.QueryExecModeSimpleProtocol,
		} {
			var v int
			s.say(c.QueryRow(ctx, "update t set v = v + $1 where k = 1 returning v", mode, 2).Scan(&v), v)
		}
		var batch pgx.Batch
		batch.Queue("insert into t values ($1, 0)", 3)
		batch.Queue("insert into t values ($1, 0)", 1)
		batch.Queue("insert into t values ($1, 0)", 4)
		s.say(c.SendBatch(ctx, &batch).Close())
		s.do(c, "select count(*) from t")
		must(c.Exec(ctx, `select $1::text, $2::int8[], $3::numeric, $4::timestamptz, $5::bool, $6::jsonb, $7::bytea,
			-- a comment with $1 and '
			$8::uuid, $9::interval, '$1'`, "it's\n\x1b", []int64{1, -2}, -0.0125, time.Unix(1600000000, 5000), true,
			map[string]int{"a": 1}, []byte{0, 255}, [16]byte{1}, 90*time.Second))
	}).want(t, "<nil> 2", "<nil> 4", "<nil> 6", "<nil> 8", "<nil> 10", "ERROR: duplicate key … (SQLSTATE 23505)", "[2]")
	checkTrace(t, result, "client (session 1): update t set v = v + 2 where k = 1 returning v -> 2 (committed)\n",
		"v + 2 where k = 1 returning v -> 4 (committed)", "-> 6 (committed)", "-> 8 (committed)", "-> 10 (committed)",
		"insert into t values (3, 0) -> INSERT 1\n", "insert into t values (1, 0) -> ERROR: duplicate key",
		"select count(*) from t -> 2\n", `select 'it''s\n\x1b'::text, array[1, -2]::int8[], -0.0125::numeric, `+
			`'2020-09-13 12:26:40.000005'::timestamptz, true::bool, '{"a":1}'::jsonb, '\x00ff'::bytea, `+
			`'01000000-0000-0000-0000-000000000000'::uuid, '90 seconds'::interval, '$1' -> (`)
}

// The data is larger than the buffers of both sockets.
func TestCopy(t *testing.T) {
	const rows = 3000
	result := onMachine(func(s *script) {
		c := connect()
		s.say(c.CopyFrom(ctx, pgx.Identifier{"log"}, []string{"text"},
			pgx.CopyFromSlice(rows, func(int) ([]any, error) { return []any{strings.Repeat("x", 299)}, nil })))
		var out strings.Builder
		s.say(c.PgConn().CopyTo(ctx, &out, "copy log (text) to stdout"))
		s.say(out.Len())
		_, err := c.PgConn().CopyFrom(ctx, strings.NewReader("5\t0\nfive\t0\n"), "copy t from stdin")
		s.say(err)
		s.do(c, "select count(*) from t")
	}).want(t, "3000 <nil>", "COPY 3000 <nil>", "900000", "ERROR: invalid input syntax …", "[2]")
	checkTrace(t, result, "from stdin binary; -> COPY 3000 (committed)", "copy t from stdin -> ERROR", "count(*) from t -> 2")
}

func TestPipelineWithFlush(t *testing.T) {
	onMachine(func(s *script) {
		c, other := connect(), connect()
		pipeline := c.PgConn().StartPipeline(ctx)
		pipeline.SendQueryParams("update t set v = 7 where k = 1 returning v", nil, nil, nil, nil)
		pipeline.SendFlushRequest()
		s.say(pipeline.Flush())
		s.say(string(must(pipeline.GetResults()).(*pgconn.ResultReader).Read().Rows[0][0]))
		s.do(other, "select v from t where k = 1")
		c.PgConn().Conn().Close() // without a Sync, so nothing is committed
		s.do(other, "select v from t where k = 1 for update")
	}).want(t, "<nil>", "7", "[0]", "[0]")
}

func TestDatabaseSQL(t *testing.T) {
	for _, driver := range []string{"pgx", "postgres"} {
		onMachine(func(s *script) {
			db := must(sql.Open(driver, scriptURL+"?sslmode=disable"))
			tx := must(db.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelSerializable}))
			insert := must(tx.Prepare("insert into log (k, text) values ($1, $2)"))
			must(insert.Exec(1, "one"))
			must(insert.Exec(2, nil))
			s.say(db.Ping(), tx.Commit())
			var count int
			s.say(db.QueryRow("select count(text) from log where k > $1", 0).Scan(&count), count)
			short, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			began := time.Now()
			_, err := db.ExecContext(short, "select pg_sleep(60)")
			s.say(err != nil, time.Since(began).Round(time.Second))
		}).want(t, "<nil> <nil>", "<nil> 1", "true 1s")
	}
}

// The index can be found only with the value of the parameter.
func TestPartialIndexWithAParameter(t *testing.T) {
	onMachine(func(s *script) {
		_, err := must(sql.Open("postgres", scriptURL+"?sslmode=disable")).
			Exec("insert into log (k) values (1) on conflict (k) where text = $1 do nothing", "unique")
		s.say(err)
	}).want(t, "<nil>")
}

func TestCopyAndListenerOfPq(t *testing.T) {
	onMachine(func(s *script) {
		const url = scriptURL + "?sslmode=disable"
		listener := pq.NewListener(url, time.Second, time.Second, nil)
		s.say(listener.Listen("news"))
		db := must(sql.Open("postgres", url))
		tx := must(db.Begin())
		copier := must(tx.Prepare("COPY t (k, v) FROM STDIN"))
		must(copier.Exec(3, 0))
		must(copier.Exec())
		must(tx.Exec("select pg_notify('news', count(*)::text) from t"))
		s.say(tx.Commit())
		s.say(*<-listener.Notify)
	}).want(t, "<nil>", "<nil>", "{5000002 news 3}")
}

func TestNotifications(t *testing.T) {
	onMachine(func(s *script) {
		listener, sender := connect(), connect()
		s.do(listener, "listen news")
		s.do(sender, "begin; notify news, 'never'; rollback; notify news, 'first'")
		s.say(sender.PgConn().PID(), *must(listener.WaitForNotification(ctx)))
		s.do(listener, "begin")
		s.do(sender, "notify news, 'late'")
		sender.Close(ctx)
		s.do(connect(), "select 'the next session'")
		s.do(listener, "commit")
		s.say(*must(listener.WaitForNotification(ctx)))
	}).want(t, "5000002 {5000002 news first}", "[the next session]", "{5000002 news late}")
}

func TestAdvisoryLocksEndWithTheSession(t *testing.T) {
	result := onMachine(func(s *script) {
		a, b := connect(), connect()
		s.do(a, "select 'a', pg_advisory_lock(7)")
		s.do(b, "select pg_try_advisory_lock(7)")
		wait := s.beside(b, "select 'b', pg_advisory_lock(7)")
		time.Sleep(time.Second)
		a.Close(ctx)
		wait()
	}).want(t, "[a ]", "[f]", "[b ] after 1s")
	checkTrace(t, result, "(session 2): select 'b', pg_advisory_lock(7) waits for an advisory lock, behind client (session 1)")
}

func TestCancelRequest(t *testing.T) {
	onMachine(func(s *script) {
		config := must(pgx.ParseConfig(scriptURL))
		config.BuildContextWatcherHandler = func(c *pgconn.PgConn) ctxwatch.Handler {
			return &pgconn.CancelRequestContextWatcherHandler{Conn: c, DeadlineDelay: time.Minute}
		}
		a, b := connect(), must(pgx.ConnectConfig(ctx, config))
		s.do(a, "begin; update t set v = 1")
		short, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		_, err := b.Exec(short, "update t set v = 2")
		s.say(err)
		s.do(b, "select 'still open'")
	}).want(t, "ERROR: canceling statement due to user request (SQLSTATE 57014)", "[still open]")
}

func TestNonsenseEndsOnlyItsConnection(t *testing.T) {
	onMachine(func(s *script) {
		for _, first := range []string{"GET / HTTP/1.1\r\n\r\n", "\x00\x00\x00\x08\x00\x09\x00\x00", "\x00\x00\x00\x00"} {
			c := must(net.Dial("tcp", "db:6543"))
			must(io.WriteString(c, first))
			c.(*net.TCPConn).CloseWrite()
			must(io.ReadAll(c))
		}
		for _, later := range []string{"?\x00\x00\x00\x04", "Q\x00\x00\x00\x01", "B\x00\x00\x00\x05\xffS\x00\x00\x00\x04"} {
			c := must(connect().PgConn().Hijack())
			must(io.WriteString(c.Conn, later))
			m, err := c.Frontend.Receive()
			_, refused := m.(*pgproto3.ErrorResponse)
			s.say(refused || err != nil)
		}
		s.do(connect(), "select 1")
	}).want(t, "true", "true", "true", "[1]")
}
