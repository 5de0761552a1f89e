package faults

import (
	"math"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
)

// Many deep bugs need a node that acts on what it knew before the others replaced it. A cut does not give that, since the
// node's timers go on, and it retries, gives up or steps down. A pause does, if it begins in the middle of an exchange,
// hides what has happened meanwhile, and leaves the rest of the cluster healthy enough to get far.

// A sleeper is the node that a rule has paused last. Each message that it gives a fate is an ordinary strike.
type sleeper struct {
	node  sim.NodeID
	until time.Duration
	dice  dice

	lastStep  uint64 // in which it fell asleep
	withholds bool   // most messages of that step
	deafTo    uint32 // the senders that it does not hear, with a bit for each modulo 32
	loses     bool   // their messages, which otherwise arrive when it wakes
}

// sleep pauses the node after its handler, unless another one still sleeps.
func (o *occasion) sleep(p *engine.Operation) {
	if p.Now < o.sleeper.until {
		return
	}
	at := soon(p.Now)
	length := o.longLength()
	paused := false
	for _, node := range o.victims(o.source.Node) {
		end := o.strikeAt(Entry{at, length, Pause{node}})
		paused = paused || end != nil
	}
	if !paused {
		return
	}

	s := sleeper{node: o.source.Node, until: at + length, lastStep: p.Step, dice: dice{seed: o.dice.seed + 1}}
	s.withholds = o.dice.roll(2) == 1
	s.loses = o.Then == ThenNap || o.dice.roll(3) > 0
	hearing := o.dice.roll(5)
	switch hearing {
	case 1, 2:
		s.deafTo = uint32(o.dice.roll(math.MaxInt32))
	case 3, 4:
		s.deafTo = math.MaxUint32
	}
	o.sleeper = s
	o.follow = o.rule.isolateSleeper
}

// isolateSleeper drops or delays the last messages of the sleeper, and some of those that are sent to it.
func (r *rule) isolateSleeper(from *source, p *engine.Operation) {
	s := &r.sleeper
	if p.Now >= s.until || from.op() != opkind.Message || p.Fate != (simnet.Fate{}) {
		return
	}
	var lost bool
	switch {
	case p.Step == s.lastStep:
		if !s.withholds || s.dice.roll(5) < 2 {
			return
		}
		lost = r.Then == ThenNap || s.dice.roll(4) == 0
	case r.together(s.node, sim.NodeID(p.Peer)) && s.isDeafTo(r.firstOfZone(from.Node)):
		lost = s.loses
	default:
		return
	}

	o := occasion{rule: r, source: from}
	if lost {
		o.drop(p)
		return
	}
	// The messages that have waited for the sleeper arrive in any order.
	spread := time.Duration(s.dice.roll(2000)) * time.Microsecond
	o.strikeMessage(faultkind.Delay, soon(s.until-p.Now)+spread, p)
}

func (s *sleeper) isDeafTo(sender sim.NodeID) bool { return s.deafTo>>(sender%32)&1 == 1 }
