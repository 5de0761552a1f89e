package postgres

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/postgres"
)

// Where rows lie depends on pruning, the free space map and what a backend has cached.
func TestRowsAndPlansDoNotDependOnEarlierSessions(t *testing.T) {
	const schema = `create table q (id serial primary key, v int, pad text); create index on q (v);
		insert into q (v, pad) select n, repeat('x', 300) from generate_series(1, 60) n;`
	p := onMachine(func(s *script) {
		done := make(chan bool)
		for range 4 {
			go func() {
				defer func() { done <- true }()
				for range 5 {
					c := connect()
					for range 8 {
						a, b := rand.IntN(60), rand.IntN(60)
						s.do(c, "begin isolation level "+[]string{"serializable", "repeatable read", "read committed"}[rand.IntN(3)])
						for range 2 {
							s.do(c, fmt.Sprintf([]string{
								"update q set pad = pad where id in (%d, %d) returning ctid",
								"update q set v = v + 1 where id between %d and %[1]d + %d / 10 returning ctid",
								"insert into q (v, pad) select %d, repeat('y', 300) from generate_series(1, %d) returning ctid",
								"delete from q where v in (%d, %d) returning ctid",
								"select ctid from q where v between %d and %d limit 3 for share",
								"explain select * from q where id in (%d, %d)",
							}[rand.IntN(6)], a, b))
						}
						s.do(c, []string{"commit", "commit", "rollback"}[rand.IntN(3)])
					}
					c.Close(ctx)
				}
			}()
		}
		for range 4 {
			<-done
		}
	})
	for _, seed := range slow.Or([]uint64{1, 5, 8, 17}, []uint64{1, 5, 8, 17, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39}) {
		a, ra, _ := p.with(postgres.Options{Schema: schema}).once(t, runner.Config{Seed: seed})
		own := play{client: func(s *script) {
			needOwnServer(s.db)
			p.client(s)
		}}
		b, rb, _ := own.with(postgres.Options{Schema: schema + "-- own"}).once(t, runner.Config{Seed: seed, Record: true})
		if ra.Hash == rb.Hash && ra.Verdict == checkers.Holds {
			continue
		}
		t.Errorf("seed %d: %v %v %s", seed, ra.Hash, rb.Hash, ra.Reason)
		as, bs := strings.Split(a, "\n"), strings.Split(b, "\n")
		for i := range min(len(as), len(bs)) {
			if as[i] != bs[i] {
				t.Logf("line %d\nshared %s\nown    %s", i, as[i], bs[i])
				break
			}
		}
	}
}

func TestDetailsOfErrorsKeepTheirText(t *testing.T) {
	onMachine(func(s *script) {
		c := connect()
		s.do(c, "update t set v = 1")
		_, err := c.Exec(ctx, "do $$ begin raise 'x' using detail = 'refund of transaction 42'; end $$")
		s.say(err.(*pgconn.PgError).Detail)
	}).want(t, "refund of transaction 42")
}

func TestQueryKeepsNoLock(t *testing.T) {
	play{client: func(s *script) {
		s.Run(func() { s.do(connect(), "select pg_try_advisory_xact_lock(7)") })
		s.say(s.db.Query("select pg_try_advisory_lock(7)"))
	}}.want(t, "[t]", "[[t]] <nil>")
}

func TestWhatARunSeesOfTheServer(t *testing.T) {
	own := postgres.Options{Schema: shop.Schema + "-- own"}
	onMachine(func(s *script) {
		c := connect()
		s.do(c, "select tablename from pg_tables where schemaname = 'public'")
		s.do(c, "update t set v = 1")
	}).with(own).want(t, "[…] […] […]")
	onMachine(func(s *script) { // only a recorded run asks who holds the lock
		a, b := connect(), connect()
		s.do(a, "begin; update t set v = 1")
		wait := s.beside(b, "update t set v = 2")
		s.do(a, "select query, state_change from pg_stat_activity where datname = current_database() order by pid")
		s.do(a, "commit")
		wait()
	}).with(own).want(t, "[…] […] [update t set v = 2 …]")
	onMachine(func(s *script) {
		c := connect()
		s.do(c, "create temp table x (k int); alter role reader valid until '2001-01-01'")
		c.Close(ctx)
		time.Sleep(time.Second)
		_, err := pgconn.Connect(ctx, "postgres://reader:other@db:6543/shop")
		s.say(strings.Contains(fmt.Sprint(err), "28P01"))
	}).with(own).want(t, "true")
}
