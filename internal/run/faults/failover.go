package faults

import (
	"fmt"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
)

// Failover replaces the primary of a database by a synchronous standby, so no acknowledged commit is lost. All sessions
// end when the entry begins. The name leads to the old primary until the entry ends, and then to the new one.
//
// The old primary is either shut down and comes back as a read-only standby, or its machine goes silent. Connections to
// it stay that way for the rest of the run. A Failover has no effect during another one of the same database.
type Failover struct {
	Node sim.NodeID `json:"node" doc:"the database"`
	Old  string     `json:"old" doc:"what becomes of the old primary" range:"readonly|silent"`
}

func (Failover) row() row {
	return row{
		id:        faultkind.Failover,
		family:    Databases,
		summary:   "a standby replaces the primary, and the name moves to it when the fault ends",
		standsFor: "maintenance of a managed database, loss of a zone",
		onRequest: true,
		takesDown: true,
		notesHits: true,
		generator: generator{needs: hasDatabases, make: (*draw).failover, series: (*draw).failovers},
	}
}

func (f Failover) String() string {
	fate := "becomes read-only"
	if f.Old == "silent" {
		fate = "goes silent"
	}
	return fmt.Sprintf("fail over node %v, whose old primary %s", f.Node, fate)
}

func (f Failover) check(s Shape) error { return s.checkDatabase(f.Node) }

func (f Failover) prepare(in *Injector) { in.useNameServer(f.Node) }

func (f Failover) inject(in *Injector) func() {
	return atDatabase(in, f.Node, func(d ability.Database, hit func()) func() { return d.FailOver(f.Old == "silent", hit) })
}

func (d *draw) failover() Fault {
	return Failover{d.database(), []string{"readonly", "silent"}[d.N(2)]}
}

// failovers draws at most one, since a second would end the sessions that are stuck after the first. It lasts long enough
// for clients to connect to the old primary again.
func (d *draw) failovers() Plan {
	if d.N(3) == 0 {
		return nil
	}
	span := d.shape.Span
	return Plan{{At: d.between(0, span*6/10), For: d.between(span/20, span*4/10), Fault: d.failover()}}
}
