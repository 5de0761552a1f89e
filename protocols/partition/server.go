package partition

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/backoff"
	"seedbed.example/protocols/values"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Options configure the coordinator, the servers and the clients, and must be the same for
// all. The zero values of fields with a default have that default.
type Options struct {
	Coordinator sim.NodeID
	Servers     []sim.NodeID // all that may own shards
	First       int          // how many of them own shards at first; default all
	Assignment  Assignment

	SplitOver  int           // a shard with more keys is split; default never
	Small      int           // a shard is handed over when its new owner lacks fewer records than this; default 10
	Batch      int           // records in a message; default 50
	Retry      time.Duration // after which messages between servers are repeated, at least; default 10 ms
	Compact    int           // obsolete entries in a log before it is compacted; default 100
	Rules      *Rules        // default [Correct]
	Invariants *Invariants   // default none
}

func (o Options) withDefaults() Options {
	o.First = cmp.Or(o.First, len(o.Servers))
	o.Small = cmp.Or(o.Small, 10)
	o.Batch = cmp.Or(o.Batch, 50)
	o.Retry = cmp.Or(o.Retry, 10*time.Millisecond)
	o.Compact = cmp.Or(o.Compact, 100)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// first returns the map of a new store.
func (o Options) first() *Map {
	return &Map{Version: 1, Shards: o.Assignment.assign(o.Servers[:o.First], Shards{{}})}
}

// waits returns the waits between the tries of a request.
func (o Options) waits(env sim.Env) *backoff.Backoff {
	return backoff.New(env.Rand("move again"), o.Retry, 10*o.Retry)
}

// A Server owns shards: it executes all operations on their keys.
type Server struct {
	options Options
	rules   *Rules
	env     sim.Env
	*store
	owner bool       // of any shard
	one   values.Map // has only the key of the current operation

	handover
	again sim.Timer // repeats the last copy
	waits *backoff.Backoff
}

// NewServer returns a server.
func NewServer(o Options) *Server {
	o = o.withDefaults()
	return &Server{options: o, rules: o.Rules, one: make(values.Map)}
}

// Start implements [sim.Node].
func (s *Server) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	narrate.CaptionWith(env, caption)
	s.env = env
	first := state{known: s.options.first(), change: 1} // a new owner that has all changes up to 0 has none
	first.owned = first.known.Shards.of(env.ID())
	s.store = openStore(env, first, s.options.Assignment.Position)
	s.again, s.waits = env.NewTimer(s.copy), s.options.waits(env)
	s.ownershipChanged()
	if s.handed != nil {
		s.move = *s.handed
		s.copy()
	}
}

// Receive implements [sim.Node].
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Request:
		s.serve(from, m)
	case *Give:
		s.give(m)
	case *Copy:
		s.take(from, m)
	case *Copied:
		s.stored(m)
	case *Changed:
		s.learn(m.Map)
	}
}

// learn keeps a map if it is newer.
func (s *Server) learn(m *Map) {
	if m.Version > s.known.Version {
		s.known = m
	}
}

// serve answers the request of a client.
func (s *Server) serve(from sim.NodeID, m *Request) {
	position, read := s.options.Assignment.Position(m.Input.Key), m.Input.F == history.Read
	owned, handed := s.owned.Owner(position) != 0, s.handed != nil && s.handed.has(position)
	switch {
	case s.rules.Answers(owned, handed, read):
		s.noteAnswer(m, owned)
		if out, ok := s.execute(from.Node(), position, m); ok {
			s.env.Send(from, out)
		}
	case s.known.Shards.Owner(position) == s.env.ID():
		s.noteRefusal(m, "its shard has not arrived yet")
		s.env.Send(from, &Busy{})
	default:
		s.env.Sometimes("a client had an old map", true)
		s.noteRefusal(m, "it does not own the key")
		s.env.Send(from, &Refused{s.known})
	}
}

// execute executes an operation once. It returns false for a request that the client no
// longer waits for.
func (s *Server) execute(client sim.NodeID, position string, m *Request) (out history.Output, ok bool) {
	key, r := m.Input.Key, &Record{Key: m.Input.Key, position: position}
	if i, found := s.at(position, key); found {
		r = s.records[i]
	}
	clear(s.one)
	if r.Found {
		s.one[key] = r.Value
	}
	if m.Input.F == history.Read {
		return s.one.Apply(m.Input), true
	}
	i := slices.IndexFunc(r.Requests, func(e Executed) bool { return e.Client == client })
	if i < 0 {
		i = len(r.Requests)
		r.Requests = append(r.Requests, Executed{Client: client})
	}
	last := &r.Requests[i]
	if m.Number <= last.Number {
		s.env.Sometimes("a request was repeated", true)
		return history.Output{Applied: last.Applied}, m.Number == last.Number
	}
	out = s.one.Apply(m.Input)
	*last = Executed{client, m.Number, out.Applied}
	r.Value, r.Found = s.one[key]
	r.Change = s.rules.Number(r.Change, s.change)
	s.put(r)
	s.sync()
	s.split(position)
	return out, true
}

// split asks the coordinator to split the shard at a position if it has too many keys.
func (s *Server) split(position string) {
	if s.options.SplitOver == 0 {
		return
	}
	if keys := existing(s.in(s.known.Shards.span(position))); len(keys) > s.options.SplitOver {
		s.env.Send(s.options.Coordinator, &Split{keys[len(keys)/2].position})
	}
}

// existing returns the records of keys that exist.
func existing(records []*Record) []*Record {
	return slices.DeleteFunc(slices.Clone(records), func(r *Record) bool { return !r.Found })
}

// sync makes all changes durable. A disk error stops the server.
func (s *Server) sync() { s.store.sync(s.options.Compact) }

// ownershipChanged records which shards the server owns.
func (s *Server) ownershipChanged() {
	if s.options.Invariants != nil {
		s.options.Invariants.onOwns(s.env.ID(), s.owned)
	}
	if s.owner == (s.shards() > 0) {
		return
	}
	if s.owner = !s.owner; s.owner {
		s.env.Role("owner of shards")
	} else {
		s.env.Role("")
	}
}

// shards returns how many shards the server owns. Adjacent ones count as one.
func (s *Server) shards() (n int) {
	for _, one := range s.owned {
		if one.Owner != 0 {
			n++
		}
	}
	return n
}

// State implements [sim.Stated].
func (s *Server) State() sim.State {
	own := uint64(min(s.shards(), 3)) << 2
	if s.move.Number > 0 {
		own |= 1
	}
	if s.handed != nil {
		own |= 2
	}
	return sim.State{Own: own, Compared: [...]uint64{s.known.Version, s.done, uint64(len(s.records))}}
}

// Status returns a one-line summary of the server's state.
func (s *Server) Status() string {
	status := fmt.Sprintf("owns %d shards with %d keys, knows map %d", s.shards(), len(existing(s.records)), s.known.Version)
	if s.move.Number > 0 {
		status += fmt.Sprint(", ", s.move)
	}
	return status
}
