package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/sim/postgres"
)

var hermitageColumns = []string{"G0", "G1a", "G1b", "G1c", "OTV", "PMP", "P4", "G-single", "G2-item", "G2"}

// TestHermitage derives PostgreSQL's rows of https://github.com/ept/hermitage from random transactions.
// README.md describes the method.
func TestHermitage(t *testing.T) {
	const seeds = 24
	var table strings.Builder
	out := tabwriter.NewWriter(&table, 0, 0, 2, ' ', 0)
	fmt.Fprintf(out, "level\t%s\tcommitted\tfailed\tunknown\n", strings.Join(hermitageColumns, "\t"))
	for _, row := range []struct {
		level  pgx.TxIsoLevel
		holds  isolation.Level
		allows []string
	}{
		{level: autocommit, allows: hermitageColumns}, // the control: the workload can show each anomaly
		{pgx.ReadCommitted, isolation.ReadCommitted, []string{"PMP", "P4", "G-single", "G2-item", "G2"}},
		{pgx.RepeatableRead, isolation.SnapshotIsolation, []string{"G2-item", "G2"}},
		{pgx.Serializable, isolation.Serializable, nil},
	} {
		scenario := newScenario("hermitage", func(w *sim.World) scenarios.Setup { return hermitageWorld(w, row.level) })
		found, outcomes := map[string][]checkers.Violation{}, map[history.Outcome]int{}
		for seed := range uint64(seeds) {
			result, err := scenario.Run(t.Context(), runner.Config{Seed: seed, Mixed: true})
			if err != nil {
				t.Fatal(err)
			}
			if result.Verdict != checkers.Holds {
				t.Fatalf("%s, seed %d: %v: %s%v", row.level, seed, result.Verdict, result.Reason, result.Violations)
			}
			h := result.World.History()
			judged := isolation.Judge(h)
			if row.level != autocommit && judged.Verdict(row.holds) != checkers.Holds {
				t.Errorf("%s, seed %d: want %v, but %v: %v", row.level, seed, row.holds, judged, judged.Violations(row.holds))
			}
			for _, v := range judged.Violations(isolation.Serializable) {
				found[columnOf(v)] = append(found[columnOf(v)], v)
			}
			for _, v := range isolation.Judge(splitReads(h)).Violations(isolation.StrongSessionSnapshotIsolation) {
				if v.Kind == "G-single-process" {
					found["OTV"] = append(found["OTV"], v)
				}
			}
			for _, op := range h.Operations() {
				outcomes[op.Outcome]++
			}
		}
		fmt.Fprint(out, row.level)
		for _, column := range hermitageColumns {
			fmt.Fprintf(out, "\t%d", len(found[column]))
			switch allowed := slices.Contains(row.allows, column); {
			case allowed && len(found[column]) == 0:
				t.Errorf("%s allows %s, but no history has it", row.level, column)
			case !allowed && len(found[column]) > 0:
				t.Errorf("%s prevents %s, but the checker reports %s", row.level, column, found[column][0].Message)
			}
		}
		fmt.Fprintf(out, "\t%d\t%d\t%d\n", outcomes[history.OK], outcomes[history.Failed], outcomes[history.Unknown])
		if outcomes[history.OK] < outcomes[history.Failed]+outcomes[history.Unknown] {
			t.Errorf("%s: most transactions did not commit, so they show little", row.level)
		}
	}
	out.Flush()
	t.Logf("rounds with each anomaly, and transactions, in %d seeds:\n%s", seeds, &table)
}

// columnOf returns Hermitage's name for an anomaly. In a round with predicates, each read is one of a predicate.
func columnOf(v checkers.Violation) string {
	ofPredicates := strings.HasPrefix(v.Counterexample.Operations[0].Input.(history.Input).Key, "predicates")
	switch {
	case ofPredicates && v.Kind == "internal inconsistency":
		return "PMP"
	case ofPredicates && v.Kind == "G2-item":
		return "G2"
	case v.Kind == "lost update":
		return "P4"
	}
	return v.Kind
}

// splitReads returns the rounds with items, with each read as a transaction of its own, and the reads of one
// transaction as a session. The checker ignores the order of reads in a transaction, but OTV depends on it: a read sees
// a writer, and a later one does not. Here that is a cycle with one anti-dependency and the order of a session.
func splitReads(h *history.History) *history.History {
	split := &history.History{}
	for i, op := range h.Operations() {
		in := op.Input.(history.Input)
		if !strings.HasPrefix(in.Key, "items") {
			continue
		}
		add := func(client int, steps ...history.Step) {
			var answer any
			if op.Outcome == history.OK {
				answer = history.Answer(steps...)
			}
			split.Return(split.Invoke(client, 0, request(in.Key, steps)), 0, op.Outcome, answer)
		}
		steps := in.Steps()
		if op.Outcome == history.OK {
			steps = op.Output.(history.Output).Steps()
		}
		var appends []history.Step
		for _, s := range steps {
			own := slices.ContainsFunc(appends, func(a history.Step) bool { return a.Key == s.Key })
			if s.F == history.Append {
				appends = append(appends, s)
			} else if op.Outcome == history.OK && !own {
				add(2*i+1, s)
			}
		}
		if len(appends) > 0 {
			add(2*i+2, appends...)
		}
	}
	return split
}

// request returns the input of a transaction. The checker judges each round as a database of its own. That matters
// because it reports only the worst cycle of a database.
func request(round string, steps []history.Step) history.Input {
	steps = slices.Clone(steps)
	for i, s := range steps {
		if s.F == history.Read {
			steps[i] = history.Step{F: history.Read, Key: s.Key}
		}
	}
	in := history.Transaction(steps...)
	in.Key = round
	return in
}

const (
	hermitageURL     = "postgres://hermitage@postgres/hermitage?sslmode=disable"
	hermitageClients = 4
	hermitageRounds  = 24
	hermitageSchema  = `
		create table items (round text, key text, list text[] default '{}', primary key (round, key));
		insert into items select 'items' || n, key from generate_series(0, 99) n, unnest('{x,y}'::text[]) key;
		create table inserted (round text, key text, value text);
		create index on inserted (round);`

	autocommit pgx.TxIsoLevel = "autocommit" // no BEGIN, so each statement commits at once
)

// hermitageWorld has rounds in which each client runs one transaction, on rows that belong to that round.
func hermitageWorld(w *sim.World, level pgx.TxIsoLevel) scenarios.Setup {
	postgres.Add(w, hermitageURL, postgres.Options{Schema: hermitageSchema, Settings: map[string]string{
		"deadlock_timeout": "20ms", "idle_in_transaction_session_timeout": "1s",
	}})
	client := func(c *scenarios.Client) {
		s := hermitageSession{Client: c, level: level}
		var withItems []string
		c.Each(func(i int) {
			kind := []roundKind{predicates, anyItems, bothItems, bothItems}[i%4]
			round := fmt.Sprint("predicates", i)
			if kind != predicates {
				round = fmt.Sprint("items", i)
				withItems = append(withItems, round)
			}
			s.run(round, drawStatements(c, kind), kind == anyItems && c.Rand("rollback").N(6) == 5)
		})
		if c.Number == 1 { // the final lists show the order of all appends
			c.AwaitHeal()
			for _, round := range withItems {
				for !s.run(round, []statement{{steps: reads("x", "y"), sql: selectItems}}, false) {
					c.Sleep(500 * time.Millisecond)
				}
			}
		}
	}
	return scenarios.Setup{Workload: scenarios.Workload{
		Clients: hermitageClients, Operations: hermitageClients * hermitageRounds, Contend: true, Client: client,
	}}
}

// A statement is SQL whose first argument is the round, and the steps that stand for it in the history.
type statement struct {
	pause time.Duration // before it
	sql   string
	args  []any
	steps []history.Step
}

const selectItems = "select key, '[' || array_to_string(list, ' ') || ']' from items where round = $1"

func reads(keys ...string) (steps []history.Step) {
	for _, key := range keys {
		steps = append(steps, history.Step{F: history.Read, Key: key})
	}
	return steps
}

// A roundKind says which transactions a round has.
type roundKind int

const (
	// They select all rows of the round, and insert at most one. That predicate covers the row of each client, whether
	// it exists or not.
	predicates roundKind = iota
	// They read and append to the lists x and y, and some are rolled back.
	anyItems
	// They use each list once. This excludes most of the anomalies behind which the checker would not look for cycles.
	bothItems
)

func drawStatements(c *scenarios.Client, kind roundKind) (all []statement) {
	r, inserted := c.Rand("statements"), false
	count, list, slowest := 2+r.N(3), r.N(2), time.Millisecond<<r.N(5)
	if kind == bothItems {
		count = 2
	}
	for n := range count {
		if list = 1 - list; kind == anyItems {
			list = r.N(2)
		}
		key, value, write := []string{"x", "y"}[list], fmt.Sprintf("%d.%d", c.Number, n), r.N(2) == 1
		s := statement{pause: r.Between(0, slowest)}
		switch {
		case kind == predicates && write && !inserted:
			key, inserted = fmt.Sprint("row", c.Number), true
			s.sql, s.args = "insert into inserted values ($1, $2, $3)", []any{key, value}
			s.steps = []history.Step{{F: history.Write, Key: key, Value: value}}
		case kind == predicates:
			s.sql = "select key, value from inserted where round = $1"
			for client := range hermitageClients {
				s.steps = append(s.steps, reads(fmt.Sprint("row", client+1))...)
			}
		case write:
			s.sql, s.args = "update items set list = list || $3::text where round = $1 and key = $2", []any{key, value}
			s.steps = []history.Step{{F: history.Append, Key: key, Value: value}}
		default:
			s.sql, s.args, s.steps = selectItems+" and key = $2", []any{key}, reads(key)
		}
		all = append(all, s)
	}
	return all
}

type hermitageSession struct {
	*scenarios.Client
	level pgx.TxIsoLevel
	conn  *pgx.Conn
}

// run runs and records a transaction, and reports whether it has committed.
func (s *hermitageSession) run(round string, statements []statement, rollback bool) bool {
	var steps []history.Step
	for _, st := range statements {
		steps = append(steps, st.steps...)
	}
	op := s.Invoke(request(round, steps))
	var outcome history.Outcome
	s.Run(func() { steps, outcome = s.transact(round, statements, rollback) })
	switch outcome {
	case history.OK:
		op.OK(history.Answer(steps...))
	case history.Failed:
		op.Failed()
	default:
		op.Unknown()
	}
	return outcome == history.OK
}

func (s *hermitageSession) transact(round string, all []statement, rollback bool) ([]history.Step, history.Outcome) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	var err error
	if s.conn == nil || s.conn.IsClosed() {
		if s.conn, err = pgx.Connect(ctx, hermitageURL); err != nil {
			return nil, history.Failed
		}
	}
	control := func(sql string) (err error) {
		if s.level != autocommit {
			_, err = s.conn.Exec(ctx, sql)
		}
		return err
	}
	var steps []history.Step
	err = control("begin isolation level " + string(s.level))
	for i := 0; i < len(all) && err == nil; i++ {
		time.Sleep(all[i].pause)
		var key, value string
		values := map[string]string{}
		rows, _ := s.conn.Query(ctx, all[i].sql, append([]any{round}, all[i].args...)...) // rows has the error too
		_, err = pgx.ForEachRow(rows, []any{&key, &value}, func() error { values[key] = value; return nil })
		for _, step := range all[i].steps {
			if step.F == history.Read {
				step.Value, step.Found = values[step.Key]
			}
			steps = append(steps, step)
		}
	}
	if err != nil || rollback {
		if control("rollback") != nil {
			s.conn.Close(ctx)
		}
		if err != nil && s.level == autocommit {
			return nil, history.Unknown // the control must owe its anomalies to concurrency
		}
		return nil, history.Failed
	}
	if err = control("commit"); err == nil {
		return steps, history.OK
	}
	s.conn.Close(ctx)
	if refused, ok := errors.AsType[*pgconn.PgError](err); ok && refused.Code == "40001" { // serialization_failure
		return nil, history.Failed
	}
	return nil, history.Unknown
}
