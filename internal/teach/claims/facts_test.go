//go:build long || slow

package claims

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A statement is a part of a paragraph "You see", with the facts of the run that make it true.
type statement struct {
	text  string
	facts []fact
}

func says(text string, facts ...fact) statement { return statement{text, facts} }

// A fact returns an error if the run does not have it. Most facts are events, which must come in the order of their
// facts.
type fact func(*reading) error

// A reading goes through a run from one fact to the next.
type reading struct {
	*recording
	now       time.Duration // of the last fact
	seen      map[int]bool  // events that were facts already, so that "again" takes a second event
	mentioned map[int]bool  // entries of the plan
}

func newReading(r *recording) *reading {
	return &reading{recording: r, seen: make(map[int]bool), mentioned: make(map[int]bool)}
}

// verify returns an error for the first statement that is not true of a run, or for a fault that none mentions.
func verify(r *recording, statements []statement) error {
	read := newReading(r)
	for _, s := range statements {
		if len(s.facts) == 0 {
			return fmt.Errorf("%q has no facts", s.text)
		}
		if err := all(s.facts...)(read); err != nil {
			return fmt.Errorf("the run does not show %q: %w", s.text, err)
		}
	}
	for i, entry := range r.Plan {
		if !read.mentioned[i] {
			return fmt.Errorf("no statement mentions the fault %q", entry)
		}
	}
	return nil
}

// all is several facts, one after the other.
func all(facts ...fact) fact {
	return func(r *reading) error {
		for _, f := range facts {
			if err := f(r); err != nil {
				return err
			}
		}
		return nil
	}
}

// meanwhile is facts that follow the one before, but need not precede the next one.
func meanwhile(facts ...fact) fact {
	return func(r *reading) error {
		now := r.now
		err := all(facts...)(r)
		r.now = now
		return err
	}
}

// earlier is facts that may come at any time before the last one.
func earlier(facts ...fact) fact {
	return func(r *reading) error {
		now := r.now
		r.now = 0
		err := all(facts...)(r)
		if err == nil && r.now > now {
			err = fmt.Errorf("it happens at %v, and not before %v", r.now, now)
		}
		r.now = now
		return err
	}
}

// never is the absence of an event from the rest of the run.
func never(f fact) fact {
	return func(r *reading) error {
		now := r.now
		if f(r) == nil {
			return fmt.Errorf("what must not happen after %v does so at %v", now, r.now)
		}
		return nil
	}
}

// happens is the next event that is like a given one.
func happens(want event) fact {
	return func(r *reading) error {
		for i, e := range r.events {
			alike := e.kind == want.kind && e.node == want.node && e.peer == want.peer && e.name == want.name
			if alike && e.has(want.fields) && e.at >= r.now && !r.seen[i] {
				r.now, r.seen[i] = e.at, true
				return nil
			}
		}
		return fmt.Errorf("from %v on, node %d has no event %q with peer %d, name %q and %q",
			r.now, want.node, want.kind, want.peer, want.name, want.fields)
	}
}

// Facts about messages.

func sends(from, to sim.NodeID, message string, fields ...string) fact {
	return happens(event{kind: sim.SendEvent, node: from, peer: to, name: message, fields: fields})
}

func arrives(from, to sim.NodeID, message string, fields ...string) fact {
	return happens(event{kind: sim.DeliverEvent, node: to, peer: from, name: message, fields: fields})
}

func lost(from, to sim.NodeID, message string, fields ...string) fact {
	return happens(event{kind: sim.DropEvent, node: to, peer: from, name: message, fields: fields})
}

// differ says that the first two messages of a type that a node sends do not have the same value in a field.
func differ(from sim.NodeID, message, field string) fact {
	return func(r *reading) error {
		var values []string
		for _, e := range r.events {
			i := slices.IndexFunc(e.fields, func(f string) bool { return strings.HasPrefix(f, field+"=") })
			if e.kind == sim.SendEvent && e.node == from && e.name == message && i >= 0 {
				values = append(values, e.fields[i])
			}
		}
		if len(values) < 2 || values[0] == values[1] {
			return fmt.Errorf("the messages %s of node %d have %q", message, from, values)
		}
		return nil
	}
}

// Facts about servers.

// servers says how many servers there are, and what the first ones are called.
func servers(count int, names ...string) fact {
	return func(r *reading) error {
		if r.Servers != count {
			return fmt.Errorf("there are %d servers, want %d", r.Servers, count)
		}
		for i, want := range names {
			name := r.World.Name(sim.NodeID(i + 1))
			if name != want {
				return fmt.Errorf("server %d is %q, want %q", i+1, name, want)
			}
		}
		return nil
	}
}

func crashes(node sim.NodeID) fact { return happens(event{kind: sim.CrashEvent, node: node}) }

// restarts follows the fact of a crash.
func restarts(node sim.NodeID) fact { return happens(event{kind: sim.BootEvent, node: node}) }

func takesRole(node sim.NodeID) fact {
	return happens(event{kind: sim.RoleEvent, node: node, fields: []string{"Taken=true"}})
}

func givesUpRole(node sim.NodeID) fact {
	return happens(event{kind: sim.RoleEvent, node: node, fields: []string{"Taken=false"}})
}

func passes(node sim.NodeID, point string) fact {
	return happens(event{kind: sim.PointEvent, node: node, name: point})
}

func disk(node sim.NodeID, operation string, fields ...string) fact {
	return happens(event{kind: sim.DiskEvent, node: node, name: operation, fields: fields})
}

// becomes is the next change after which the state of a server has these fields: see stateOf.
func becomes(node sim.NodeID, fields ...string) fact {
	return happens(event{kind: stateEvent, node: node, fields: fields})
}

// is says what the state of a server is at the time of the last fact, or was when the server went down.
func is(node sim.NodeID, fields ...string) fact {
	return func(r *reading) error {
		var state event
		for _, e := range r.events {
			if e.kind == stateEvent && e.node == node && e.at <= r.now {
				state = e
			}
		}
		if !state.has(fields) {
			return fmt.Errorf("at %v, node %d has %q, want %q", r.now, node, state.fields, fields)
		}
		return nil
	}
}

// Facts about servers of Raft.

func leads(node sim.NodeID, term int) fact {
	return becomes(node, "Leads=true", fmt.Sprint("Term=", term))
}

func votesFor(voter, candidate sim.NodeID, term int) fact {
	return sends(voter, candidate, "RequestVoteReply", fmt.Sprint("Term=", term), "VoteGranted=true")
}

// logs says which terms the entries in the logs of all servers have, as in "1 2". It compares the last entries, which
// determine the earlier ones by the property of log matching.
func logs(ofEach ...string) fact {
	var facts []fact
	for i, log := range ofEach {
		terms := strings.Fields(log)
		lastIndex, lastTerm := fmt.Sprint("LastIndex=", len(terms)), "LastTerm="+terms[len(terms)-1]
		facts = append(facts, is(sim.NodeID(i+1), lastIndex, lastTerm))
	}
	return all(facts...)
}

// Facts about clients.

// answered is the successful end of an operation. The fields begin with "In" and "Out".
func answered(client int, fields ...string) fact {
	return happens(event{kind: operationEvent, node: sim.NodeID(client), fields: fields})
}

// updates is an acknowledged operation that changes a key.
func updates(client int, f history.Function, key, value string) fact {
	return answered(client, "In.F="+encode(f), "In.Key="+key, "In.Value="+value)
}

// reads is a read that returns a value, or nothing if that is "".
func reads(client int, key, value string) fact {
	return answered(client, "In.F="+encode(history.Read), "In.Key="+key, "Out.Value="+value)
}

// Facts about the whole run.

// injects is the beginning of a fault of the plan.
func injects(fault faults.Fault) fact {
	return func(r *reading) error {
		for i, entry := range r.Plan {
			if reflect.DeepEqual(entry.Fault, fault) && entry.At >= r.now && !r.mentioned[i] {
				r.now, r.mentioned[i] = entry.At, true
				return nil
			}
		}
		return fmt.Errorf("from %v on, the plan has no fault %q", r.now, fault)
	}
}

// crash is a crash of the plan.
func crash(nodes ...sim.NodeID) fact { return injects(faults.Crash{Nodes: nodes}) }

// crashAt is a crash of the plan that waits for a node to pass a point.
func crashAt(node sim.NodeID, point string) fact {
	return func(r *reading) error {
		for i, entry := range r.Plan {
			fault, ok := entry.Fault.(faults.Point)
			if ok && fault.Node == node && fault.Passes == point {
				r.mentioned[i] = true
				return all(passes(node, point), crashes(node))(r)
			}
		}
		return fmt.Errorf("the plan has no fault for node %d at %q", node, point)
	}
}

func partition(groups ...[]sim.NodeID) fact { return injects(faults.Partition{Groups: groups}) }

// cuts is a fault that drops all messages in one direction.
func cuts(from, to sim.NodeID) fact {
	return injects(faults.OneWay{From: []sim.NodeID{from}, To: []sim.NodeID{to}})
}

func mutes(node sim.NodeID, message string) fact {
	return injects(faults.Mute{Node: node, Kinds: []string{message}})
}

func noFaults(r *reading) error {
	if len(r.Plan) > 0 {
		return errors.New("the run has faults")
	}
	return nil
}

// parameter says which value a parameter of the scenario has.
func parameter(name, want string) fact {
	return func(r *reading) error {
		if r.Values[name] != want {
			return fmt.Errorf("parameter %s is %q, want %q", name, r.Values[name], want)
		}
		return nil
	}
}

// after lets time pass.
func after(d time.Duration) fact {
	return func(r *reading) error {
		r.now += d
		return nil
	}
}

// atTheEnd goes to the end of the run.
func atTheEnd(r *reading) error {
	r.now = r.end()
	return nil
}

// violates says that a checker has found a violation of a kind.
func violates(checker, kind string) fact {
	return func(r *reading) error {
		for _, v := range r.Violations {
			if v.Checker == checker && v.Kind == kind {
				return nil
			}
		}
		return fmt.Errorf("the violations are %v, want one of %s and the kind %q", r.Violations, checker, kind)
	}
}
