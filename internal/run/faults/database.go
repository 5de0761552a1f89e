package faults

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// DBCommit resets the connection of a transaction at its commit. The client gets no answer, and can't tell whether the
// transaction is committed. DBCommit counts the transactions that have written, from when the entry begins, and
// happens once. For Waits, see [Place].
type DBCommit struct {
	Node  sim.NodeID `json:"node" doc:"the database"`
	When  string     `json:"when" doc:"whether the connection is lost before or after the commit" range:"before|after"`
	Times int        `json:"times" doc:"which commit, counted from when the entry begins" range:"1..1000000000"`

	Waits Duration `json:"waits,omitempty" doc:"for how long the fault phase goes on after the span, at most, until the fault has struck" range:"1ms..24h"`
}

func (DBCommit) row() row {
	return row{
		id:        faultkind.DBCommit,
		family:    Databases,
		summary:   "a connection is lost just before or just after a commit",
		standsFor: "failover, proxy that restarts",
		effects:   []faultkind.ID{faultkind.Reset},
		notesHits: true,
		generator: generator{max: 6, needs: hasDatabases, make: func(d *draw) Fault {
			return DBCommit{Node: d.database(), When: []string{"after", "before", "after"}[d.N(3)], Times: int(1 + d.N(3))}
		}},
	}
}

// DBSlow makes statements and commits of a database take longer. A statement waits when it has taken its snapshot or
// between two rows. A commit waits while it holds its locks, and can't be canceled. The wait ends with the fault at the
// latest.
type DBSlow struct {
	Node sim.NodeID  `json:"node" doc:"the database"`
	Rate choice.Rate `json:"rate" doc:"how many requests and commits are slow"`
	By   Duration    `json:"by" doc:"the longest delay" range:"1ms..1h"`
}

func (DBSlow) row() row {
	return row{
		id:        faultkind.DBSlow,
		family:    Databases,
		summary:   "slow statements and commits",
		standsFor: "bad query plan, checkpoint, lagging synchronous replica",
		generator: generator{max: 2, needs: hasDatabases, make: func(d *draw) Fault {
			return DBSlow{d.database(), d.upTo(choice.Always), Duration(5 * time.Millisecond << d.N(10))}
		}},
	}
}

// DBFull makes a database refuse new connections with the error "too many clients", as if other clients had taken all
// but a few.
type DBFull struct {
	Node sim.NodeID `json:"node" doc:"the database"`
	Left int        `json:"left,omitempty" doc:"how many sessions may be open" range:"0..1000"`
}

func (DBFull) row() row {
	return row{
		id:        faultkind.DBFull,
		family:    Databases,
		summary:   "too many connections: new ones are refused",
		standsFor: "another client that leaks connections",
		notesHits: true,
		generator: generator{max: 1, needs: hasDatabases, make: func(d *draw) Fault { return DBFull{d.database(), int(d.N(4))} }},
	}
}

// DBRestart shuts a database down, and starts it when the fault ends. Unlike after a [Crash], its clients are told.
type DBRestart struct {
	Node sim.NodeID `json:"node" doc:"the database"`
}

func (DBRestart) row() row {
	return row{
		id:        faultkind.DBRestart,
		family:    Databases,
		summary:   "a database is shut down, and starts when the fault ends",
		standsFor: "minor upgrade, change of a setting",
		effects:   []faultkind.ID{faultkind.Stop},
		takesDown: true,
		generator: generator{max: 1, needs: hasDatabases, make: func(d *draw) Fault { return DBRestart{d.database()} }},
	}
}

func (f DBCommit) String() string {
	text := fmt.Sprintf("reset the connection to node %v just %s its %s commit", f.Node, f.When, prose.Ordinal(f.Times))
	return text + waiting(f.Waits)
}
func (f DBSlow) String() string {
	return fmt.Sprintf("delay %v of the statements and commits of node %v by up to %v", f.Rate, f.Node, f.By)
}
func (f DBFull) String() string {
	return fmt.Sprintf("lower max_connections of node %v to %d", f.Node, f.Left)
}
func (f DBRestart) String() string { return fmt.Sprintf("shut down node %v", f.Node) }

func (f DBCommit) check(s Shape) error  { return s.checkDatabase(f.Node) }
func (f DBSlow) check(s Shape) error    { return s.checkDatabase(f.Node) }
func (f DBFull) check(s Shape) error    { return s.checkDatabase(f.Node) }
func (f DBRestart) check(s Shape) error { return s.checkDatabase(f.Node) }

func (s Shape) checkDatabase(node sim.NodeID) error {
	if len(s.Databases) > 0 && !slices.Contains(s.Databases, node) {
		return fmt.Errorf("node: %v is no database: want %s", node, nodes(s.Databases))
	}
	return nil
}

// atDatabase injects a fault. It has no effect on a node that is no database.
func atDatabase(in *Injector, node sim.NodeID, inject func(d ability.Database, hit func()) func()) func() {
	hit := in.awaitHit()
	return atPart(in.partsOf(node).Database, func(d ability.Database) func() { return inject(d, hit) })
}

func (f DBCommit) inject(in *Injector) func() {
	return atDatabase(in, f.Node, func(d ability.Database, hit func()) func() {
		return d.LoseCommit(f.When == "after", f.Times, hit)
	})
}

func (f DBSlow) inject(in *Injector) func() {
	return atDatabase(in, f.Node, func(d ability.Database, hit func()) func() {
		return d.Slow(uint32(f.Rate), time.Duration(f.By), hit)
	})
}

func (f DBFull) inject(in *Injector) func() {
	return atDatabase(in, f.Node, func(d ability.Database, hit func()) func() { return d.LimitSessions(f.Left, hit) })
}

func (f DBRestart) inject(in *Injector) func() {
	return atDatabase(in, f.Node, func(d ability.Database, hit func()) func() {
		hit()
		return d.ShutDown()
	})
}

func (d *draw) database() sim.NodeID { return d.shape.Databases[d.N(uint64(len(d.shape.Databases)))] }
