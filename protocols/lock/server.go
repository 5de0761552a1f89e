package lock

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// Options configure the servers of the package. The zero value has the defaults.
type Options struct {
	Server     sim.NodeID    // address of the lock server
	Resource   sim.NodeID    // address of the resource
	Lease      time.Duration // length of a grant; default 200 ms
	Timeout    time.Duration // of a worker, for each answer; default 50 ms
	Rules      *Rules        // default [Correct]
	Invariants *Invariants   // default none
}

func (o Options) withDefaults() Options {
	o.Lease = cmp.Or(o.Lease, 200*time.Millisecond)
	o.Timeout = cmp.Or(o.Timeout, 50*time.Millisecond)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// A Server grants locks.
type Server struct {
	options Options
	env     sim.Env
	locks   map[string]*lock
	latest  string // the lock of the last request
}

// A lock is the last grant of a lock.
type lock struct {
	token   uint64
	holder  sim.NodeID
	expires time.Duration // on the server's clock; 0 if it was released
}

// NewServer returns a lock server.
func NewServer(o Options) *Server { return &Server{options: o.withDefaults()} }

// Start implements [sim.Node]. The server doesn't know how long it was down, so all locks
// are held for a whole lease from now on.
func (s *Server) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	narrate.CaptionWith(env, caption)
	s.env, s.locks = env, make(map[string]*lock)
	stable.Load(env, "grants", func(r *encoding.Reader) {
		for len(r.Data) > 0 {
			name := r.Text()
			s.locks[name] = &lock{token: r.Uvarint(), holder: sim.NodeID(r.Uvarint()), expires: env.Elapsed() + s.options.Lease}
		}
	})
}

// Receive implements [sim.Node].
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Acquire:
		s.acquire(from, m)
	case *Release:
		if l := s.locks[m.Lock]; l != nil && l.token == m.Token {
			l.expires = 0
			if s.options.Invariants != nil {
				s.options.Invariants.onReleased(m.Lock)
			}
		}
	}
}

// acquire grants a lock unless another node holds it. The holder itself gets a new token: its
// last request may have been lost, or may still be on its way to the resource.
func (s *Server) acquire(from sim.NodeID, m *Acquire) {
	s.latest = m.Lock
	l, now := s.locks[m.Lock], s.env.Elapsed()
	if l == nil {
		l = &lock{}
		s.locks[m.Lock] = l
	}
	if now < l.expires && l.holder != from.Node() {
		s.env.Send(from, &Denied{})
		return
	}
	s.noteGrant(m.Lock, l, from)
	*l = lock{token: l.token + 1, holder: from.Node(), expires: now + s.options.Lease}
	if s.options.Rules.PersistGrants {
		s.save()
	}
	if s.options.Invariants != nil {
		s.options.Invariants.onGranted(m.Lock, l.holder, now)
	}
	s.env.Send(from, &Granted{Token: l.token, Lease: s.options.Lease})
}

func (s *Server) save() {
	var b []byte
	for _, name := range slices.Sorted(maps.Keys(s.locks)) {
		l := s.locks[name]
		b = encoding.AppendUvarint(encoding.AppendText(b, name), l.token, uint64(l.holder))
	}
	stable.Save(s.env, "grants", b)
}
