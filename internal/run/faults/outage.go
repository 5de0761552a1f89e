package faults

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// Outage is a fault of another kind that does not end with the span. In a run of package scenarios, the fault phase goes
// on until the entry ends, and the bound on recovery then allows for backoff. With "api", each request gets a 503.
type Outage struct {
	Node   sim.NodeID   `json:"node" doc:"the server that is unavailable"`
	Then   faultkind.ID `json:"then" doc:"the kind of fault" range:"crash|kill|stop|isolate|dbrestart|api"`
	Events int          `json:"events,omitempty" doc:"how many events the time after the span may cost before the outage is cut short; any if it is missing" range:"1..1000000000"`
}

func (Outage) row() row {
	return row{
		id:        faultkind.Outage,
		family:    Machines,
		summary:   "a server is down, cut off or failing for minutes, beyond the end of the span",
		standsFor: "maintenance of a database, incident at a provider",
		drawnBy:   "the runner",
		ofSearch:  true,
	}
}

// plain returns the fault that does the same within the span.
func (f Outage) plain() Fault {
	switch f.Then {
	case faultkind.Kill:
		return Kill{[]sim.NodeID{f.Node}}
	case faultkind.Stop:
		return Stop{f.Node, fullGrace}
	case faultkind.Isolate:
		return Isolate{f.Node}
	case faultkind.DBRestart:
		return DBRestart{f.Node}
	case faultkind.API:
		return API{Node: f.Node, Then: "503"}
	default:
		return Crash{[]sim.NodeID{f.Node}}
	}
}

func (f Outage) String() string { return f.plain().String() + ", even beyond the span" }

func (f Outage) check(s Shape) error { return Entry{Fault: f.plain()}.check(s) }

func (f Outage) inject(in *Injector) func() { return f.plain().inject(in) }

func (f Outage) down(servers int) []sim.NodeID { return Entry{Fault: f.plain()}.down(servers) }

// simpler has no lower number of events, so that the length of a shrunk entry is that of the outage.
func (f Outage) simpler() []Fault {
	if f.Events == 0 {
		return []Fault{f.plain()}
	}
	return []Fault{f.plain(), Outage{Node: f.Node, Then: f.Then}}
}

// withPlainOutage returns the entry with the fault that an [Outage] stands for. Other entries stay as they are.
func (e Entry) withPlainOutage() Entry {
	if outage, ok := e.Fault.(Outage); ok {
		e.Fault = outage.plain()
	}
	return e
}

// withPlainOutages returns p itself if it has no outage.
func (p Plan) withPlainOutages() Plan {
	for i, e := range p {
		if _, ok := e.Fault.(Outage); ok {
			p = slices.Clone(p)
			p[i] = e.withPlainOutage()
		}
	}
	return p
}
