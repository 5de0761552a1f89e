package lock

import (
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/values"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// storing is the point at which a worker has checked its lease, and stores a value.
const storing = "storing under the lock"

// Points returns the names that faults can refer to.
func Points() []string { return []string{storing} }

// Worker returns the program of a worker. It executes one [Request] after another, each under
// the lock of its key. It does not answer if the operation
// has failed or its outcome is unknown.
func Worker(o Options) func(p *sim.Process) {
	return func(p *sim.Process) {
		w := &worker{Process: p, options: o.withDefaults()}
		narrate.Attach(p, w.sketch)
		for {
			from, m, err := p.Receive(sim.MaxTime)
			if err != nil {
				return
			}
			if out, ok := w.execute(from.Node(), m.(*Request)); ok {
				p.Send(from, out)
			}
		}
	}
}

type worker struct {
	*sim.Process
	options Options

	// For the picture of the cluster.
	request  *Request // nil while it is idle
	activity string
	token    uint64 // 0 unless it takes itself to hold the lock
}

// execute executes an operation, and reports whether it was completed.
func (w *worker) execute(client sim.NodeID, m *Request) (out history.Output, ok bool) {
	w.request, w.activity = m, "asks for the lock"
	defer func() { w.request, w.token = nil, 0 }()
	token, expires, ok := w.acquire(m.Input.Key)
	if !ok {
		return out, false
	}
	w.token, w.activity = token, "loads the value"
	out, ok = w.change(client, m, token, expires)
	w.Send(w.options.Server, &Release{Lock: m.Input.Key, Token: token})
	return out, ok
}

// change loads a value, applies an operation to it, and stores the result.
func (w *worker) change(client sim.NodeID, m *Request, token uint64, expires time.Duration) (out history.Output, ok bool) {
	in := m.Input
	answer, err := w.Call(w.options.Resource, &Load{Key: in.Key, Token: token}, w.options.Timeout)
	loaded, ok := answer.(*Loaded)
	if err != nil || !ok {
		return out, false
	}
	state := make(values.Map)
	if loaded.Found {
		state[in.Key] = loaded.Value
	}
	out = state.Apply(in)
	changed, found := state[in.Key]
	if found == loaded.Found && changed == loaded.Value {
		return out, true
	}
	if w.Elapsed() >= expires {
		w.Log("gives up %v: its lease has expired", in)
		return out, false
	}
	w.activity = "stores the value"
	w.Point(storing)
	store := &Store{Key: in.Key, Value: changed, Token: token, Client: client, Number: m.Number}
	answer, err = w.Call(w.options.Resource, store, w.options.Timeout)
	_, ok = answer.(*Stored)
	return out, err == nil && ok
}

// acquire asks for a lock until it is granted, for at most twice the length of a lease.
// Expires is the end of the granted lease on the worker's clock, counted from before the
// request was sent.
func (w *worker) acquire(name string) (token uint64, expires time.Duration, ok bool) {
	const pause = 5 * time.Millisecond
	for end := w.Elapsed() + 2*w.options.Lease; w.Elapsed() < end; w.Sleep(pause) {
		sent := w.Elapsed()
		answer, err := w.Call(w.options.Server, &Acquire{Lock: name}, w.options.Timeout)
		if grant, ok := answer.(*Granted); err == nil && ok {
			return grant.Token, sent + grant.Lease, true
		}
	}
	return 0, 0, false
}
