package outbox

import (
	"cmp"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// Options configures the services. Zero fields mean the defaults.
type Options struct {
	Broker   sim.NodeID
	Rules    *Rules // default: Correct()
	Compacts int    // minimum number of log records before a database is compacted; default 64
}

// An Endpoint has the database of a service and connects it to the broker. A
// node opens one when it starts, and passes the messages that it receives to
// [Endpoint.Receive].
type Endpoint struct {
	*Database
	env    sim.Env
	relay  *relay
	effect func(Message) Transaction
}

// Open opens the endpoint of a node that starts, and restores state. The
// function effect returns the transaction for a new message; it must not change
// the state itself.
func Open(env sim.Env, state State, effect func(Message) Transaction, o Options) *Endpoint {
	// A service without rules of its own is about something else, from which notes on the outbox would distract.
	explains := o.Rules != nil && !narrate.DiscardsLog(env)
	o.Rules = cmp.Or(o.Rules, Correct())
	d := OpenDatabase(env, state, o.Rules, o.Compacts)
	d.explains = explains
	return &Endpoint{Database: d, env: env, relay: newRelay(env, d, o.Broker), effect: effect}
}

// Receive handles a message of the broker. It reports whether m is one.
func (e *Endpoint) Receive(from sim.NodeID, m sim.Message) bool {
	switch m := m.(type) {
	case *Published:
		e.relay.published(m.ID)
	case *Deliver:
		if !e.hasSeen(m.ID) {
			tx := e.effect(m.Message)
			tx.Cause = &m.ID
			e.Commit(tx)
		}
		e.env.Send(from, &Acknowledge{m.Number})
	default:
		return false
	}
	return true
}

// State implements [sim.Stated] for the node.
func (e *Endpoint) State() sim.State {
	overtaken := uint64(0)
	for _, seen := range e.inbox {
		overtaken += uint64(len(seen.Beyond))
	}
	return sim.State{Own: uint64(min(len(e.rows), 3)) | min(overtaken, 3)<<2}
}
