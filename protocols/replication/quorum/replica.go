package quorum

import (
	"cmp"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
)

// Options configures a replica. Zero fields mean the defaults.
type Options struct {
	Replicas []sim.NodeID // all replicas

	// R and W are the sizes of read and write quorums. Reads see all completed
	// writes if R + W > len(Replicas). The default is a majority for both.
	R, W int

	PhaseTimeout time.Duration // after which a phase is removed; default 1 s
	Compact      int           // number of outdated records at which the log is compacted; default 100

	Rules      *Rules      // default: Correct()
	Invariants *Invariants // default: none
}

func (o Options) withDefaults() Options {
	o.Rules = cmp.Or(o.Rules, Correct())
	quorum := func(n *int) {
		if *n == 0 {
			*n = o.Rules.Quorum(len(o.Replicas))
		}
		*n = min(*n, len(o.Replicas))
	}
	quorum(&o.R)
	quorum(&o.W)
	o.PhaseTimeout = cmp.Or(o.PhaseTimeout, time.Second)
	o.Compact = cmp.Or(o.Compact, 100)
	return o
}

// Overlap reports whether every read quorum has a replica in common with every
// write quorum.
func (o Options) Overlap() bool {
	o = o.withDefaults()
	return tally.Overlap(o.R, o.W, len(o.Replicas))
}

// MinReplicas returns how many connected replicas are enough for reads and
// writes.
func (o Options) MinReplicas() int {
	o = o.withDefaults()
	return max(o.R, o.W)
}

// A Replica stores a version of each key, and carries out phases for clients.
type Replica struct {
	options Options
	rules   *Rules
	env     sim.Env
	data    *store
	heard   bool   // env keeps what is logged
	latest  string // the key that was last asked for or stored
	newest  uint64 // the greatest number in a timestamp

	incarnation uint64
	started     uint64 // phases in this incarnation
	phases      []*phase
}

// New returns a replica.
func New(options Options) *Replica {
	options = options.withDefaults()
	return &Replica{options: options, rules: options.Rules}
}

// Start implements [sim.Node].
func (r *Replica) Start(env sim.Env) {
	narrate.Attach(env, r.sketch)
	r.env = env
	r.heard = !narrate.DiscardsLog(env)
	r.data = openStore(env)
	r.incarnation = nextIncarnation(env)
	for _, version := range r.data.versions { //seedbed:allow a maximum does not depend on the order
		r.newest = max(r.newest, version.Number)
	}
	if r.heard {
		env.Log("starts as incarnation %d with %s", r.incarnation, prose.Count(len(r.data.versions), "key"))
	}
}

// Receive implements [sim.Node].
func (r *Replica) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Get:
		r.latest = m.Key
		r.env.Send(from, &GetReply{m.Phase, r.data.versions[m.Key]})
	case *GetReply:
		r.getReply(from, m)
	case *Put:
		r.put(from, m)
	case *PutReply:
		r.putReply(from, m)
	case *Query:
		r.query(from, m)
	case *Propagate:
		r.propagate(from, m)
	}
}

// Values returns the replica's values by key.
func (r *Replica) Values() map[string]string {
	values := make(map[string]string, len(r.data.versions))
	for key, version := range r.data.versions {
		values[key] = version.Value
	}
	return values
}

// put stores a version, unless there is a newer one. It acknowledges both: the
// replica then has that version or a newer one.
func (r *Replica) put(from sim.NodeID, m *Put) {
	r.latest = m.Key
	if held := r.data.versions[m.Key]; r.rules.Newer(m.Version.Timestamp, held.Timestamp) {
		r.noteStored(m)
		r.store(m.Key, m.Version)
	} else {
		r.noteKept(m, held)
		r.env.Sometimes("a version arrived after a newer one", held.Timestamp != m.Version.Timestamp)
	}
	if m.Phase != (PhaseID{}) {
		r.env.Send(from, &PutReply{m.Phase})
	}
}

// store writes a version to disk. A disk error stops the replica.
func (r *Replica) store(key string, version Version) {
	r.newest = max(r.newest, version.Number)
	r.data.set(key, version)
	if r.rules.SyncBeforeAck {
		r.env.Point(versionWritten)
		r.data.log.Sync()
	}
	r.env.Point(versionTaken)
	r.data.compact(r.options.Compact)
	if r.options.Invariants != nil {
		r.options.Invariants.onStored(r.env.ID(), key, version)
	}
}
