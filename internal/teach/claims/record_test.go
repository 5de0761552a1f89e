//go:build long || slow

package claims

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/crdt"
	"seedbed.example/protocols/outbox/bank"
	"seedbed.example/protocols/raft"
	"seedbed.example/protocols/replication/dynamo"
	"seedbed.example/protocols/saga"
	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// An event is something that has happened in a run. It has data in place of the texts of a trace, which may be
// reworded.
type event struct {
	at         time.Duration
	kind       sim.TraceEventKind
	node, peer sim.NodeID
	name       string
	fields     []string // such as "Ballot.Round=1"
}

// The kinds of events that a trace does not have.
const (
	stateEvent     sim.TraceEventKind = "state"     // of a server, after a handler has changed it
	operationEvent sim.TraceEventKind = "operation" // has ended; node is the number of its client
)

// has reports whether the event has all of these fields.
func (e event) has(fields []string) bool {
	for _, field := range fields {
		if !slices.Contains(e.fields, field) {
			return false
		}
	}
	return true
}

// A recording is a run with its events.
type recording struct {
	*runner.Result
	events []event               // those of each kind are in the order in which the engine has made them
	states map[sim.NodeID]string // the last one of each server, as JSON
}

// record makes a run.
func record(ctx context.Context, scenario *runner.Scenario, config runner.Config) (*recording, error) {
	r := &recording{states: make(map[sim.NodeID]string)}
	observed := *scenario
	observed.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := scenario.Build(w, values, mistake)
		w.DescribeWith(encode)
		w.AfterEach(func() { r.addStates(w, w.Now()) })
		return setup
	}
	config.Record = true
	result, err := observed.Run(ctx, config)
	if err != nil {
		return nil, err
	}
	r.Result = result
	r.addTrace(result.World.Trace())
	r.addOperations(result.World.History())
	// A violation ends the run within a handler, after which the world calls no more functions.
	r.addStates((*sim.World)(result.World), r.end())
	return r, nil
}

// end returns the time of the last event.
func (r *recording) end() (last time.Duration) {
	for _, e := range r.events {
		last = max(last, e.at)
	}
	return last
}

// addStates adds an event for each server whose state has changed.
func (r *recording) addStates(w *sim.World, now time.Duration) {
	for _, id := range w.Servers() {
		if !w.Up(id) {
			continue
		}
		state := encode(stateOf(w.Node(id)))
		if state != r.states[id] {
			r.states[id] = state
			r.events = append(r.events, event{at: now, kind: stateEvent, node: id, fields: fieldsOf(state)})
		}
	}
}

// stateOf returns what the page says about servers of this type.
func stateOf(server sim.Node) map[string]any {
	switch s := server.(type) {
	case *raft.Node:
		_, leads := s.Leads()
		compared := s.State().Compared
		term, last, commit := compared[0], compared[1], compared[2]
		return map[string]any{
			"Leads": leads, "Term": term, "LastTerm": last >> 32, "LastIndex": uint32(last), "Commit": commit,
		}
	case *bank.Bank:
		return map[string]any{"Balance": s.Books.Amount}
	case *saga.Participant:
		//seedbed:allow a sum is the same in any order
		return map[string]any{"Accounts": s.Ledger.Accounts, "Held": s.Ledger.Held()}
	case *dynamo.Node:
		return map[string]any{"Values": strings.Join(s.Values("key1"), " ")}
	case *crdt.Replica:
		return map[string]any{"Title": s.Document().Title, "Updates": s.Document().Updates}
	case *transaction.Shard:
		//seedbed:allow a count is the same in any order
		return map[string]any{"Lists": len(s.Lists()), "Idle": s.Idle()}
	default:
		return nil
	}
}

func (r *recording) addTrace(trace *sim.Trace) {
	sent := make(map[uint64][]string) // the fields of each message, by the ID of the event that has sent it
	for _, e := range trace.Events {
		added := event{at: e.At, kind: e.Kind, node: e.Node, peer: e.Peer, name: e.Name}
		switch e.Kind {
		case sim.SendEvent:
			sent[e.ID] = fieldsOf(e.Detail)
			added.fields = sent[e.ID]
		case sim.DeliverEvent, sim.DropEvent:
			added.fields = sent[e.Cause]
		case sim.BootEvent, sim.CrashEvent:
			added.name = ""
		case sim.RoleEvent:
			added.name = "" // it is a text for people
			added.fields = []string{fmt.Sprint("Taken=", e.Name != "")}
		case sim.DiskEvent:
			// Only the engine's text names the file and the error, as in "log 1.new: input/output error" and
			// "table 3, 1018 bytes". A file keeps the name with which it was created until it is opened again.
			operation, _, failed := strings.Cut(e.Detail, ": ")
			file, _, _ := strings.Cut(operation, ", ")
			added.fields = []string{"File=" + strings.TrimSuffix(file, ".new"), fmt.Sprint("Failed=", failed)}
		}
		r.events = append(r.events, added)
	}
}

func (r *recording) addOperations(h *history.History) {
	for _, op := range h.Operations() {
		if op.Outcome != history.OK {
			continue
		}
		fields := fieldsOf(encode(map[string]any{"In": op.Input, "Out": op.Output}))
		ended := event{at: op.Return, kind: operationEvent, node: sim.NodeID(op.Client), fields: fields}
		r.events = append(r.events, ended)
	}
}

// encode returns a value as JSON.
func encode(value any) string {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(data)
}

// fieldsOf returns each number, string and constant of a JSON value with its path, such as "Entries.0.Term=2".
func fieldsOf(text string) (fields []string) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	var value any
	if err := decoder.Decode(&value); err != nil {
		panic(fmt.Sprintf("%q: %v", text, err))
	}
	var add func(path string, value any)
	add = func(path string, value any) {
		switch value := value.(type) {
		case map[string]any:
			for name, field := range value { //seedbed:allow it only fills a map
				add(path+"."+name, field)
			}
		case []any:
			for i, element := range value {
				add(fmt.Sprint(path, ".", i), element)
			}
		default:
			fields = append(fields, fmt.Sprint(strings.TrimPrefix(path, "."), "=", value))
		}
	}
	add("", value)
	return fields
}
