package faults

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A torn record mostly does no harm until more has been written behind it, and the log is read again. Even then, replicas
// repair what only one of them has lost. So a sweep follows a torn write of a node with a second crash, and also tears the
// writes that other servers make at the same place and moment.

// tornOutcomes is how often each such plan is tried. A crash leaves a part of a write to two sectors half of the time.
const tornOutcomes = 2

// tornWrites returns those plans for a site. It takes more passes than other faults do, since a torn record is often replaced
// before it is read.
func (s *sweeper) tornWrites(here *site, passes int) (plans []Plan) {
	crash := here.first
	crash.Then = string(faultkind.Crash)
	if !s.tries(crash.aim()) {
		return nil
	}
	for _, p := range here.spread(4 * passes) {
		plans = append(plans, s.tornAndCrashedAgain(here, p)...)
	}
	return plans
}

// tornAndCrashedAgain returns them for one pass.
func (s *sweeper) tornAndCrashedAgain(here *site, p pass) (plans []Plan) {
	tear := Entry{Fault: PowerLoss{Tear: choice.Always}}
	for _, at := range s.afterLaterWrites(here.first.Node, p.at) {
		crash := Entry{At: at, For: 100 * time.Millisecond, Fault: Crash{[]sim.NodeID{here.first.Node}}}
		for range tornOutcomes {
			plans = s.add(plans, s.crashAfter(here, p), tear, crash)
		}

		crash.Fault = Crash{without(s.servers(), s.shape.Reliable)}
		for range 2 * tornOutcomes {
			others := s.crashesOfReplicas(here, p)
			if len(others) > 0 {
				plans = s.add(plans, s.crashAfter(here, p), append(others, tear, crash)...)
			}
		}
	}
	return plans
}

func (s *sweeper) servers() []sim.NodeID { return (&draw{shape: s.shape}).others(0) }

// crashAfter returns a crash just after a pass, with a new outcome. It is so brief that the cluster goes on as it did without.
func (s *sweeper) crashAfter(here *site, p pass) Place {
	s.outcomes++
	f := here.first
	f.Times, f.After, f.Then, f.Lasts, f.Outcome = p.times, true, string(faultkind.Crash), Duration(time.Millisecond), s.outcomes
	return f
}

// crashesOfReplicas returns a crash for each later server that passes the same place at about the same time. The earlier
// ones have had these plans already.
func (s *sweeper) crashesOfReplicas(here *site, p pass) (crashes []Entry) {
	together := func(other pass) bool { return (other.at - p.at).Abs() < roundTrips }
	for _, other := range s.sites {
		i := slices.IndexFunc(other.passes, together)
		if other.stack == here.stack && other.first.Node > here.first.Node && i >= 0 {
			crashes = append(crashes, Entry{Fault: s.crashAfter(other, other.passes[i])})
		}
	}
	return crashes
}

// afterLaterWrites returns up to two times at which a node has made more writes since some time: a few, before a compaction
// may replace its file, and many.
func (s *sweeper) afterLaterWrites(node sim.NodeID, since time.Duration) (times []time.Duration) {
	var writes []time.Duration
	for _, other := range s.sites {
		if other.first.Node != node || other.first.op() != opkind.Write {
			continue
		}
		for _, p := range other.passes {
			if p.at > since+roundTrips {
				writes = append(writes, p.at)
			}
		}
	}
	if len(writes) == 0 {
		return nil
	}
	sorted.Func(writes, cmp.Compare)
	for _, count := range []int{2, 8} {
		acknowledged := writes[min(count, len(writes))-1] + 2*roundTrips
		times = append(times, acknowledged.Truncate(time.Millisecond))
	}
	return slices.Compact(times)
}
