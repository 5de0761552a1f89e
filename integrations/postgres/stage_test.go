package postgres

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/plainpostgres"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/postgres"
)

// An operator does to a plain or a simulated server what its clients can't.
type operator interface {
	url() string
	crash()   // and starts it again
	restart() // with a fast shutdown

	// send begins a request, and returns when its backend has this wait event, or has answered.
	send(c *pgx.Conn, sql, event string) *pgconn.MultiResultReader
	// sendCommit begins a request, and returns when its commit waits for a slow disk.
	sendCommit(c *pgx.Conn, sql string) *pgconn.MultiResultReader
	// busy makes some statements slow from now on, as they are on a real computer.
	busy()
	// sometimes marks what may happen by chance. The simulation has to come to that by itself, in some seed. The plain
	// server would take too long for that, so f makes it happen there, in some attempts.
	sometimes(f func())
}

// A stage is where a script of several sessions runs. Its outcome is what they have noted.
type stage struct {
	operator
	notes []string
	conns []*pgx.Conn
}

func (s *stage) connect() *pgx.Conn {
	c := must(pgx.Connect(ctx, s.url()))
	s.conns = append(s.conns, c)
	return c
}

// note notes the rows of a request, and the code of its error.
func (s *stage) note(results *pgconn.MultiResultReader) {
	all, err := results.ReadAll()
	for _, result := range all {
		for _, row := range result.Rows {
			s.notes = append(s.notes, fmt.Sprintf("%s", row))
		}
	}
	s.noteError(err)
}

func (s *stage) noteError(err error) {
	if refusal, ok := errors.AsType[*pgconn.PgError](err); ok {
		s.notes = append(s.notes, refusal.Code)
	} else if err != nil {
		s.notes = append(s.notes, "broken")
	}
}

func (s *stage) do(c *pgx.Conn, sql string) { s.note(c.PgConn().Exec(ctx, sql)) }

func (s *stage) outcome(script func(*stage)) string {
	script(s)
	for _, c := range s.conns {
		c.PgConn().Conn().Close()
	}
	return strings.Join(s.notes, " ")
}

const stageSchema = `
	create table t (k int primary key, v int, twice int generated always as (2 * v) stored);
	insert into t values (1, 0), (2, 0);
	create table other (k int);
	create table events (at timestamptz primary key default clock_timestamp());
	create unlogged table cache (k int);
	create sequence s;
	create sequence cached cache 10;
	create function enter(name text) returns void language plpgsql as $$ begin execute format('set %I = 7', name); end $$;`

// A plainOperator is that of one attempt on a plain server.
type plainOperator struct {
	server   *plainpostgres.Server
	chances  int       // a bit for each call of sometimes
	observer *pgx.Conn // nil until it is needed
}

func newPlainServer(t *testing.T) *plainpostgres.Server {
	// The WAL writer must not decide by the speed of the computer what a crash loses.
	return plainpostgres.New(t, "max_prepared_transactions=2", "wal_writer_delay=10s", "commit_siblings=0", "autovacuum=off")
}

func onPlainServer(server *plainpostgres.Server, attempt int, script func(*stage)) string {
	o := &plainOperator{server: server, chances: attempt}
	o.await(`select count(pg_terminate_backend(pid)) = 0 from pg_stat_activity
		where backend_type = 'client backend' and pid <> pg_backend_pid()`)
	must(o.observer.Exec(ctx, "drop schema public cascade; create schema public;"+stageSchema))
	defer o.leave()
	return (&stage{operator: o}).outcome(script)
}

// await polls until a query returns true.
func (o *plainOperator) await(sql string, args ...any) {
	if o.observer == nil {
		o.observer = must(pgx.Connect(ctx, o.url()))
	}
	for done := false; !done; {
		must(0, o.observer.QueryRow(ctx, sql, args...).Scan(&done))
	}
}

func (o *plainOperator) leave() {
	if o.observer != nil {
		o.observer.Close(ctx)
		o.observer = nil
	}
}

func (o *plainOperator) url() string { return o.server.URL }
func (o *plainOperator) busy()       {}

func (o *plainOperator) crash() {
	o.server.Crash()
	o.leave()
	o.server.Start()
}

func (o *plainOperator) restart() {
	o.server.ShutDown()
	o.leave()
	o.server.Start()
}

func (o *plainOperator) send(c *pgx.Conn, sql, event string) *pgconn.MultiResultReader {
	results := c.PgConn().Exec(ctx, sql)
	o.await(`select exists (select from pg_stat_activity where pid = $1 and query = $2 and (wait_event = $3 or state = 'idle'))`,
		c.PgConn().PID(), sql, event)
	return results
}

// The server waits for commit_delay where it waits for the disk, after it has added the commit to its log.
func (o *plainOperator) sendCommit(c *pgx.Conn, sql string) *pgconn.MultiResultReader {
	const logged = "select pg_current_wal_insert_lsn() > $1 and query = $2 from pg_stat_activity where pid = $3"
	must(c.Exec(ctx, "set commit_delay = 100000"))
	// The first time, this may prune the catalog, which adds to the log too.
	o.await(logged, "0/0", "set commit_delay = 100000", c.PgConn().PID())
	var before string
	must(0, c.QueryRow(ctx, "select pg_current_wal_insert_lsn()::text").Scan(&before))
	results := c.PgConn().Exec(ctx, sql)
	o.await(logged, before, sql, c.PgConn().PID())
	return results
}

func (o *plainOperator) sometimes(f func()) {
	if o.chances&1 == 1 {
		f()
	}
	o.chances >>= 1
}

// A simulatedOperator is that of one run.
type simulatedOperator struct {
	world    *sim.World
	id       sim.NodeID
	requests chan func() // for the process, which may change the world, unlike its machine
}

func inSimulation(t *testing.T, options postgres.Options, seed int, script func(*stage)) (outcome string) {
	result := must(newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		o := &simulatedOperator{world: w, id: postgres.Add(w, scriptURL, options).ID()}
		w.Go("client", func(p *sim.Process) {
			p.Run(func() {
				o.requests = make(chan func())
				go func() {
					defer close(o.requests)
					outcome = (&stage{operator: o}).outcome(script)
				}()
			})
			for open := true; open; {
				var request func()
				p.Run(func() { request, open = <-o.requests })
				if open {
					request()
				}
			}
		})
		return scenarios.Setup{Faults: "calm", Span: time.Minute}
	}).Run(t.Context(), runner.Config{Seed: uint64(seed)}))
	if result.Verdict != checkers.Holds {
		t.Fatalf("seed %d: %s %s %v", seed, result.Verdict, result.Reason, result.Violations)
	}
	return outcome
}

// outside has the process call f, and waits for some time.
func (o *simulatedOperator) outside(f func(), wait time.Duration) {
	o.requests <- f
	time.Sleep(wait)
}

func (o *simulatedOperator) database() host.Database {
	return host.Of((*engine.World)(o.world)).Database(int(o.id))
}

func (o *simulatedOperator) url() string      { return scriptURL }
func (o *simulatedOperator) sometimes(func()) { time.Sleep(5 * time.Millisecond) }

func (o *simulatedOperator) crash() {
	o.outside(func() { o.world.Crash(o.id) }, time.Second)
	o.outside(func() { o.world.Restart(o.id) }, time.Second)
}

func (o *simulatedOperator) restart() {
	var end func()
	o.outside(func() { end = o.database().ShutDown() }, time.Second)
	o.outside(func() { end() }, time.Second)
}

func (o *simulatedOperator) send(c *pgx.Conn, sql, _ string) *pgconn.MultiResultReader {
	defer time.Sleep(50 * time.Millisecond)
	return c.PgConn().Exec(ctx, sql)
}

func (o *simulatedOperator) sendCommit(c *pgx.Conn, sql string) *pgconn.MultiResultReader {
	o.outside(func() {
		end := o.database().Slow(uint32(choice.Always), time.Second, func() {})
		o.world.At(o.world.Now()+200*time.Millisecond, end)
	}, time.Millisecond)
	return o.send(c, sql, "")
}

func (o *simulatedOperator) busy() {
	o.outside(func() { o.database().Slow(uint32(choice.Always/2), 100*time.Millisecond, func() {}) }, time.Millisecond)
}
