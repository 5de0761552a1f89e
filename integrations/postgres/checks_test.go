package postgres

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

func TestQuery(t *testing.T) {
	play{client: func(s *script) {
		var c *pgx.Conn
		s.Run(func() {
			c = connect()
			s.do(c, "update t set v = 1 where k = 1; commit; begin; update t set v = 2; lock log")
			s.say(s.db.Query("select 1"))
		})
		s.say(s.db.Query("select k, v, null from t where k <= $1 order by k", 2))
		s.say(s.db.Query("select $1::text, $2::bytea, $3::date, $4::int is null", "it's", []byte{1}, time.Unix(86400, 0).UTC(), nil))
		s.say(s.db.Query("select from log"))
		s.say(s.db.Query("delete from t"))
		s.say(s.db.Query("selec"))
		s.w.Crash(s.db.ID())
		s.say(s.db.Query("select count(*), (select sum(v) from t) from log"))
	}}.want(t, "[] select 1: Query was called on a machine…", "[[1 1 ] [2 0 ]] <nil>", `[[it's \x01 1970-01-02 t]] <nil>`,
		"[] select from log: the query would have to wait…", "[] …read-only transaction…", "[] selec: ERROR: syntax error…",
		"[[0 1]] <nil>")
}

func TestNever(t *testing.T) {
	client := func(query string) play {
		return play{client: func(s *script) {
			s.db.Never("a negative value", query)
			s.Run(func() {
				a, b := connect(), connect()
				s.do(a, "begin; update t set v = -1; rollback")
				s.do(b, "begin; lock log")
				s.do(a, "update t set v = -2 where k = 2")
				s.do(b, "commit")
				s.do(a, "update t set v = 0")
			})
		}}
	}
	for query, want := range map[string]string{
		"select k, v from t where v < 0":                       "violated a negative value: k = 2, v = -2",
		"select k from t where v < (select count(*) from log)": "violated a negative value: k = 2",
		"select k from t where v < -2":                         "holds",
		"select k from t where w < 0":                          `unknown Never("a negative value") fails: ERROR: column "w"`,
	} {
		_, result, err := client(query).once(t, runner.Config{})
		if err != nil {
			t.Fatal(err)
		}
		got := string(result.Verdict) + result.Reason
		for _, v := range result.Violations {
			got += v.Message
		}
		verdict, message, _ := strings.Cut(want, " ")
		checkOrder(t, got, verdict, message)
	}
}

func TestNeverMissesNoCommit(t *testing.T) {
	options := postgres.Options{Schema: shop.Schema, Settings: map[string]string{"max_prepared_transactions": "5"}}
	for _, statements := range [][2]string{
		{"begin; lock cache", "update t set v = -1"},
		{"begin; update t set v = -1; prepare transaction 'x'", "commit prepared 'x'"},
	} {
		_, result, err := play{client: func(s *script) {
			s.db.Never("a negative value", "select k from t where v < 0 union all select k from cache")
			s.Run(func() {
				s.do(connect(), statements[0])
				s.do(connect(), statements[1])
			})
		}}.with(options).once(t, runner.Config{})
		if err != nil || result.Verdict != checkers.Violated {
			t.Errorf("%v: got %v, %+v", statements, err, result)
		}
	}
}

func TestClientsThatCannotLogIn(t *testing.T) {
	for url, want := range map[string]string{
		"postgres://app:wrong@db:6543/shop": `the password of the user "app" was wrong`,
		scriptURL + "?sslmode=require":      "add sslmode=disable",
	} {
		_, result, err := play{client: func(s *script) {
			for failed := true; failed; s.Sleep(10 * time.Minute) {
				s.Run(func() {
					_, err := pgx.Connect(ctx, url)
					failed = err != nil
				})
			}
		}}.once(t, runner.Config{})
		if err != nil || result.Verdict != checkers.Unknown || !strings.Contains(result.Reason, want) {
			t.Errorf("%s: got %v, %+v", url, err, result)
		}
	}
}

// firstFailure returns the explanation of the first seed that fails.
func firstFailure(t *testing.T, b bank) string {
	scenario := newScenario("bank", b.world())
	for seed := range uint64(40) {
		if must(scenario.Run(t.Context(), runner.Config{Seed: seed})).Verdict == checkers.Violated {
			return explain.Run(must(scenario.Run(t.Context(), runner.Config{Seed: seed, Record: true}))).String()
		}
	}
	t.Fatal("no seed fails")
	return ""
}

func TestLostUpdateIsExplained(t *testing.T) {
	checkOrder(t, firstFailure(t, bank{noLock: true, faults: "calm"}), "): begin", "select balance from accounts where name = '",
		"waits for a row, behind bank", "): commit", "!! postgres: a balance differs from the ledger: name = ")
}

func TestRetryIsExplained(t *testing.T) {
	checkOrder(t, firstFailure(t, bank{noKey: true, faults: "database"}), "insert into ledger", "): commit",
		"just after its commit", "insert into ledger", "): commit", "!! postgres: a transfer is booked twice")
}

func TestAbandonedTransactionIsExplained(t *testing.T) {
	scenario := newScenario("abandoned", func(w *sim.World) scenarios.Setup {
		postgres.Add(w, scriptURL, shop)
		w.Machine("api", func() {
			must(connect().Exec(ctx, "begin; update t set v = 1"))
			select {}
		})
		w.Machine("poller", func() { // whose statements must not crowd out the others
			time.Sleep(time.Second)
			for c := connect(); ; time.Sleep(time.Second / 2) {
				must(c.Exec(ctx, "insert into log (text) values ($1)", time.Now().String()))
			}
		})
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Second / 2)
			p.Run(func() { must(connect().Exec(ctx, "update t set v = 2")) })
		})
		return scenarios.Setup{Core: 2}
	})
	plan := faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{2}}}}
	result := must(scenario.Run(t.Context(), runner.Config{Plan: plan, Record: true}))
	if len(result.Violations) == 0 {
		t.Fatalf("%s %s, want a violation", result.Verdict, result.Reason)
	}
	checkOrder(t, result.Violations[0].Message, "api (session 1) is idle in a transaction of a client that has crashed",
		"client (session 2) waits for a row behind api (session 1)")
	checkOrder(t, explain.Run(result).String(), "api (session 1): begin; update t set v = 1 -> UPDATE 2",
		"client (session 2): update t set v = 2 waits for a row, behind api (session 1)", "api crashes")
}

func TestDoctorNamesTheStatement(t *testing.T) {
	const sql = "select n, case n when 9 then (select count(*) from pg_ls_logdir()) end from generate_series(1, 9) n"
	logs := openDirectory(t)
	options := postgres.Options{Settings: map[string]string{"log_directory": logs}}
	examine := func(sql string) *doctor.Finding {
		scenario := newScenario("doctor", func(w *sim.World) scenarios.Setup {
			postgres.Add(w, scriptURL, options)
			must(os.CreateTemp(logs, "log")).Close() // so each run finds one more
			w.Go("client", func(p *sim.Process) { p.Run(func() { must(connect().Exec(ctx, sql)) }) })
			return scenarios.Setup{Faults: "calm"}
		})
		return must(doctor.Examination{Scenario: scenario, Seeds: 2}.Run(t.Context())).Finding
	}
	if f := examine("select now(), random()"); f != nil {
		t.Error(f)
	}
	f := examine(sql)
	if f == nil {
		t.Fatal("the doctor finds nothing")
	}
	checkOrder(t, f.String(), "Cause: SQL that can't be repeated", sql)
}
