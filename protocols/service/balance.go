package service

import (
	"time"

	"seedbed.example/sim"
)

// A Choice picks one of n replicas. Load returns how many calls of this caller a replica has not answered.
type Choice func(random Random, n int, load func(replica int) int) int

// RoundRobin picks the replicas in turn.
func RoundRobin() Choice {
	last := -1
	return func(_ Random, n int, _ func(int) int) int {
		last = (last + 1) % n
		return last
	}
}

// anyReplica picks any replica.
func anyReplica(random Random, n int, _ func(int) int) int { return random(n) }

// LeastRequests picks the replica with the fewest open calls.
func LeastRequests(random Random, n int, load func(int) int) int {
	best := anyReplica(random, n, load) // not always the first of those with the same load
	for i := range n {
		if load(i) < load(best) {
			best = i
		}
	}
	return best
}

// TwoChoices picks two replicas at random, and takes the one with fewer open calls. Unlike with LeastRequests,
// callers that know nothing of each other don't all pick the same one.
func TwoChoices(random Random, n int, load func(int) int) int {
	a, b := anyReplica(random, n, load), anyReplica(random, n, load)
	if load(b) < load(a) {
		return b
	}
	return a
}

// Ejection says when a replica gets no more calls.
type Ejection struct {
	Failures int           // in a row; 0 is never
	For      time.Duration // then it is tried again
}

// Balance makes each call to one of several replicas. Those that fail get no calls for some time.
func Balance(env sim.Env, pick Choice, replicas []Caller, o Ejection, rules *Rules) Caller {
	random := newRandom(env, "replica")
	type replica struct {
		call     Caller
		open     int
		failures int
		back     time.Duration // when it gets calls again
	}
	all := make([]*replica, len(replicas))
	for i, call := range replicas {
		all[i] = &replica{call: call}
	}
	var healthy []*replica
	find := func() {
		healthy = healthy[:0]
		for _, r := range all {
			if r.back <= env.Elapsed() {
				healthy = append(healthy, r)
			}
		}
	}
	return func(c Call, done func(Status)) {
		find()
		rules.check("a replica is left that is not ejected", len(healthy) > 0)
		if len(healthy) == 0 {
			done(Open)
			return
		}
		r := healthy[pick(random, len(healthy), func(i int) int { return healthy[i].open })]
		r.open++
		r.call(c, func(s Status) {
			r.open--
			if r.failures++; s == OK {
				r.failures = 0
			}
			if find(); o.Failures > 0 && r.failures >= o.Failures && rules.MayEject(len(all)-len(healthy), len(all)) {
				r.failures, r.back = 0, env.Elapsed()+o.For
			}
			done(s)
		})
	}
}
