package etcdraft

import (
	"time"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/rpc"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Store is the state machine.
type Store struct {
	Values map[string]string
	Last   map[uint64]uint64 // the number of each client's last write, which may arrive again
}

// NewStore returns an empty store.
func NewStore() Store { return Store{make(map[string]string), make(map[uint64]uint64)} }

// Apply executes what [Request.Command] has returned.
func (s *Store) Apply(command []byte) (id RequestID, out history.Output) {
	in := encoding.Reader{Data: command}
	id = RequestID{in.Uvarint(), in.Uvarint()}
	key, value := in.Text(), in.Text()
	if value == "" { // a read, since the library is not a [Reader]
		out.Value, out.Found = s.Values[key]
	} else if id.Number > s.Last[id.Client] {
		s.Last[id.Client] = id.Number
		s.Values[key] = value
	}
	return id, out
}

// A RequestID names a request of a client. If it tries again, the number is the same.
type RequestID struct{ Client, Number uint64 }

// A Request is what clients send.
type Request struct {
	RequestID
	Input history.Input
}

// Command returns the request as the data of an entry.
func (r *Request) Command() []byte {
	id := encoding.AppendUvarint(nil, r.Client, r.Number)
	return encoding.AppendText(encoding.AppendText(id, r.Input.Key), r.Input.Value)
}

// A client sends requests with numbers.
type client struct {
	*rpc.Client[history.Output]
	id, number uint64
}

// Connect returns the Store of a [scenarios.Workload]. Busy clients give up soon.
func Connect(servers []sim.NodeID, busy bool) func(p *sim.Process) scenarios.Store {
	return func(p *sim.Process) scenarios.Store {
		requests := rpc.NewClient[history.Output](p, servers, nil)
		requests.Try, requests.AnyServer = 40*time.Millisecond, true // as etcd's own client does
		if busy {
			requests.Try, requests.Deadline = 30*time.Millisecond, 100*time.Millisecond
		}
		return &client{requests, uint64(p.ID()), 0}
	}
}

// Do implements [scenarios.Store].
func (c *client) Do(in history.Input) (history.Output, error) {
	c.number++
	return c.Ask(&Request{RequestID{c.id, c.number}, in}, c.Begin())
}
