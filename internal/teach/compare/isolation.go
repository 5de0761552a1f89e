package compare

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// An Anomaly is something that some isolation levels exclude.
type Anomaly struct {
	Name, Summary string
	excludedBy    isolation.Level // and by those that imply it
	kinds         []string        // how the names begin that package isolation has for it
}

// Anomalies are those that are compared, the worst one first.
var Anomalies = []Anomaly{
	{"dirty write", "the changes of two transactions are mixed (G0)", isolation.ReadUncommitted, []string{"G0"}},
	{"dirty read", "a transaction reads what is not committed, and may never be (G1)", isolation.ReadCommitted, []string{"G1", "incompatible orders"}},
	{"lost update", "two transactions change a list that they had read, and neither has seen the change of the other (P4)",
		isolation.SnapshotIsolation, []string{"lost update", "write conflict"}},
	{"read skew", "a transaction sees only a part of what another one has changed (G-single)",
		isolation.SnapshotIsolation, []string{"G-single", "internal inconsistency"}},
	{"write skew", "two transactions read what the other one changes, and neither sees the change (G2-item)",
		isolation.Serializable, []string{"G2-item", "G-nonadjacent"}},
}

// An IsolationRow is the result of [Isolation] for one level.
type IsolationRow struct {
	Level string         `json:"level"`
	Runs  int            `json:"runs"`
	Found map[string]int `json:"found"` // runs with each of the [Anomalies] that the level does not exclude
}

// Isolation counts the runs in which transactions with an isolation level, one of [transaction.Levels], show each anomaly. In
// a run three clients send two transactions each, at nearly the same time, to two shards. There are no
// faults, but some transactions are aborted.
func Isolation(level string, seed uint64, set Settings) IsolationRow {
	const runs = 1000
	promised, _ := isolation.Find(level)
	row := IsolationRow{Level: level, Runs: runs, Found: make(map[string]int)}
	var found []checkers.Violation
	scenario := runner.New("isolation", func(w *sim.World) runner.Setup {
		setup := transactions(w, level, set)
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			found = isolation.Judge(w.History()).Violations(isolation.StrictSerializable)
			return checkers.Holds, nil
		}
		return setup
	})
	for i := range uint64(runs) {
		result, err := scenario.Run(context.Background(), runner.Config{Seed: seed*runs + i})
		if err != nil || result.Verdict != checkers.Holds {
			panic(fmt.Sprintf("compare: a run with the level %s: %v, %v", level, err, result.Violations))
		}
		for _, a := range Anomalies {
			switch seen := slices.ContainsFunc(found, a.is); {
			case seen:
				row.Found[a.Name]++
			case !promised.Implies(a.excludedBy):
				row.Found[a.Name] += 0
			}
		}
	}
	return row
}

func (a Anomaly) is(v checkers.Violation) bool {
	return slices.ContainsFunc(a.kinds, func(kind string) bool { return strings.HasPrefix(v.Kind, kind) })
}

// transactions adds a coordinator and two shards with two lists.
func transactions(w *sim.World, level string, set Settings) runner.Setup {
	o := transaction.Options{Coordinators: []sim.NodeID{1}, Shards: []sim.NodeID{2, 3}, Rules: transaction.Correct()}
	o.Rules.Isolate(level)
	w.AddNode("coordinator", func() sim.Node { return transaction.NewCoordinator(o) })
	for i := range o.Shards {
		w.AddNode(fmt.Sprintf("shard %d", i+1), func() sim.Node { return transaction.NewShard(o) })
	}
	for _, alternative := range transaction.Alternatives() {
		w.Buggify(alternative, 10*choice.Percent)
	}
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store { return transaction.NewClient(p, o.Coordinators) },
			Keys:  set.of(isolationLists), Clients: set.of(isolationClients), Operations: 2 * set.of(isolationClients),
			Functions: []history.Function{history.Txn}, Failed: transaction.ErrAborted,
		},
		Faults: string(faults.ProfileCalm), Span: 10 * time.Millisecond,
	}
}

// IsolationLesson says what the rows show.
const IsolationLesson = `Each level excludes more than the weaker ones. Even with read uncommitted there are no dirty writes, because a transaction locks what it
changes. Read committed also excludes dirty reads, but no other anomaly, although many databases have it as the default. With snapshot isolation
only write skew is left. Read uncommitted allows all the others too. They are rarer here because transactions see each other's changes before the commit.`

// isolationComparison compares isolation levels.
func isolationComparison() Comparison {
	const setup = `Three clients send two transactions each to a store with two shards, at nearly the same time. A transaction reads and appends to two lists,
in up to four steps. There are no faults, but some transactions are aborted. Each level has 1,000 runs.`
	return study[string, IsolationRow]{
		id: "isolation", question: "which anomalies does each isolation level let through?", setup: setup,
		sliders:  []Slider{isolationClients, isolationLists},
		variants: transaction.Levels(), terms: each(Anomalies, func(anomaly Anomaly) Row { return Row{anomaly.Name, anomaly.Summary} }),
		run: Isolation, lesson: func([]IsolationRow) string { return IsolationLesson }, charts: isolationCharts,
		table: func(table io.Writer, rows []IsolationRow) {
			fmt.Fprintf(table, "runs with this anomaly\t%s\n", strings.Join(each(Anomalies, func(anomaly Anomaly) string { return anomaly.Name }), "\t"))
			for _, r := range rows {
				fmt.Fprintf(table, "%s\t%s\n", strings.ReplaceAll(r.Level, "-", " "), strings.Join(each(Anomalies, func(anomaly Anomaly) string {
					if found, possible := r.Found[anomaly.Name]; possible {
						return fmt.Sprint(found)
					}
					return "excluded"
				}), "\t"))
			}
		},
	}.comparison()
}
