package primarybackup

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/sim"
)

// Options configures the replicas and the view service of one store. Zero
// fields mean the defaults.
type Options struct {
	ViewService sim.NodeID
	Replicas    []sim.NodeID // the first is primary of the first view, the others are its backups
	Mode        Mode         // default: Sync
	ReadsAny    bool         // every replica answers reads, not only the primary

	PingInterval time.Duration // between pings, and between retries; default 20 ms
	DeadAfter    time.Duration // time without a message after which a replica counts as failed; default 5 * PingInterval
	MaxEntries   int           // in one Update; default 64
	SaveEvery    int           // number of applied entries after which the state is saved and the log compacted; default 1000

	Rules      *Rules      // default: Correct()
	Invariants *Invariants // default: none
}

func (o Options) withDefaults() Options {
	o.PingInterval = cmp.Or(o.PingInterval, 20*time.Millisecond)
	o.DeadAfter = cmp.Or(o.DeadAfter, 5*o.PingInterval)
	o.MaxEntries = cmp.Or(o.MaxEntries, 64)
	o.SaveEvery = cmp.Or(o.SaveEvery, 1000)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// dead reports whether a replica counts as failed after that many ping
// intervals without a message. The waiting server counts intervals instead of
// reading the clock, so that its own pause does not look like a failure of the
// others.
func (o *Options) dead(intervals int) bool {
	return time.Duration(intervals)*o.PingInterval >= o.DeadAfter
}

// firstView returns the initial view, which has all replicas.
func (o *Options) firstView() View {
	return View{Number: 1, Primary: o.Replicas[0], Backups: slices.Clone(o.Replicas[1:])}
}
