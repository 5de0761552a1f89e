package transaction

import (
	"cmp"
	"time"

	"seedbed.example/sim"
)

// Options configure the servers of the package. Zero fields have the defaults.
type Options struct {
	Coordinators []sim.NodeID
	Shards       []sim.NodeID  // each has a part of the lists
	Paxos        bool          // end transactions by Paxos Commit, not by two-phase commit
	Timeout      time.Duration // after which a transaction without a decision is aborted, or asked for; default 500 ms
	Retry        time.Duration // after which a message is repeated; default 50 ms
	Compact      int           // obsolete records in a log before it is compacted; default 100
	Rules        *Rules        // default [Correct]
	Observer     Observer      // default none
}

func (o Options) withDefaults() Options {
	o.Timeout = cmp.Or(o.Timeout, 500*time.Millisecond)
	o.Retry = cmp.Or(o.Retry, 50*time.Millisecond)
	o.Compact = cmp.Or(o.Compact, 100)
	o.Rules = cmp.Or(o.Rules, Correct())
	if o.Observer == nil {
		o.Observer = noObserver{}
	}
	return o
}

// shardOf returns the shard that has a list. Lists whose names differ only in the last character, by one, are in
// neighboring shards.
func (o *Options) shardOf(key string) sim.NodeID {
	sum := 0
	for i := range len(key) {
		sum += int(key[i])
	}
	return o.Shards[sum%len(o.Shards)]
}
