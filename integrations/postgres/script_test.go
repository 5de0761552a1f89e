package postgres

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

const scriptURL = "postgres://app:s3cret@db:6543/shop"

// Most scripts have this database, so that they share a server.
var shop = postgres.Options{Schema: `
	create table t (k int primary key, v int);
	insert into t values (1, 0), (2, 0);
	create table log (n serial primary key, k int references t, text text);
	create unlogged table cache (k serial);
	create unique index on log (k) where text = 'unique';
	create role reader login password 'other'; grant select on t to reader;`}

// A script is a client that notes what it sees.
type script struct {
	*sim.Process
	w     *sim.World
	db    *postgres.Database
	lines []string
}

var ctx = context.Background()

func (s *script) say(values ...any) {
	s.lines = append(s.lines, strings.TrimSuffix(fmt.Sprintln(values...), "\n"))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func connect() *pgx.Conn { return must(pgx.Connect(ctx, scriptURL)) }

// do notes the rows or the error of some statements, and how long they took if that was long.
func (s *script) do(c *pgx.Conn, sql string) {
	began := time.Now()
	results, err := c.PgConn().Exec(ctx, sql).ReadAll()
	var words []any
	for _, result := range results {
		for _, row := range result.Rows {
			words = append(words, fmt.Sprintf("%s", row))
		}
	}
	if err != nil {
		words = append(words, err)
	}
	if took := time.Since(began).Round(50 * time.Millisecond); took > 0 {
		words = append(words, "after", took)
	}
	if len(words) > 0 {
		s.say(words...)
	}
}

// beside runs statements in another goroutine, and lets them begin.
func (s *script) beside(c *pgx.Conn, sql string) (wait func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		s.do(c, sql)
	}()
	time.Sleep(10 * time.Millisecond)
	return func() { <-done }
}

// A play is a script with its database and faults.
type play struct {
	options *postgres.Options // default shop
	plan    faults.Plan
	client  func(s *script)
}

// once runs it with a seed.
func (p play) once(t *testing.T, config runner.Config) (lines string, result *runner.Result, err error) {
	var s *script
	if p.options == nil {
		p.options = &shop
	}
	scenario := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		s = &script{w: w, db: postgres.Add(w, scriptURL, *p.options)}
		w.Go("client", func(process *sim.Process) {
			s.Process = process
			p.client(s)
		})
		return scenarios.Setup{Faults: "calm", Span: time.Minute, Bound: 2 * time.Hour}
	})
	config.Plan = p.plan
	if result, err = scenario.Run(t.Context(), config); err != nil {
		return "", nil, err
	}
	return strings.Join(s.lines, "\n"), result, nil
}

// want runs it several times. Each time it must see the same, in which … stands for any text within a line.
func (p play) want(t *testing.T, lines ...string) *runner.Result {
	t.Helper()
	want := strings.Join(lines, "\n")
	pattern := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(want), "…", ".*") + "$")
	var first string
	var results []*runner.Result
	for i := range 3 {
		got, result, err := p.once(t, runner.Config{Seed: 1, Record: i == 0})
		if err != nil {
			t.Fatal(err)
		}
		if result.Verdict != checkers.Holds || !pattern.MatchString(got) {
			t.Fatalf("run %d: %s %s %v, with\n%s\nwant\n%s", i, result.Verdict, result.Reason, result.Violations, got, want)
		}
		if results = append(results, result); i == 0 {
			first = got
		} else if got != first || result.Hash != results[0].Hash {
			t.Fatalf("run %d has the hash %v and\n%s\nbut the first has %v and\n%s", i, result.Hash, got, results[0].Hash, first)
		}
	}
	return results[0]
}

// onMachine is a play without faults whose client only uses drivers.
func onMachine(f func(s *script)) play {
	return play{client: func(s *script) { s.Run(func() { f(s) }) }}
}

func (p play) with(options postgres.Options) play {
	p.options = &options
	return p
}

func (p play) under(plan ...faults.Entry) play {
	p.plan = plan
	return p
}

// checkTrace checks that the trace has lines with these texts, in this order.
func checkTrace(t *testing.T, result *runner.Result, texts ...string) {
	t.Helper()
	var notes strings.Builder
	for _, e := range result.World.Trace().Events {
		if e.Kind == sim.NoteEvent || e.Kind == sim.FaultEvent {
			notes.WriteString(e.Detail + "\n")
		}
	}
	checkOrder(t, notes.String(), texts...)
}

func checkOrder(t *testing.T, output string, texts ...string) {
	t.Helper()
	rest := output
	for _, text := range texts {
		var found bool
		if _, rest, found = strings.Cut(rest, text); !found {
			t.Fatalf("%q is missing, or in the wrong place, in\n%s", text, output)
		}
	}
}

// needOwnServer makes this run have one, and all later runs with the same options.
func needOwnServer(db *postgres.Database) { must(db.Query("select pg_backend_pid()")) }

// newScenario returns a scenario whose results have the evidence and all else that reports are made of.
func newScenario(id string, world func(*sim.World) scenarios.Setup) *runner.Scenario {
	return runner.Unwrap(scenarios.New(id, world))
}
