package service

import (
	"cmp"
	"time"

	"seedbed.example/sim"
)

// A Load sends requests of users. They arrive at a rate, whether earlier ones are answered or not, and
// each user waits for a limited time. Each request is an operation in the history: its input is the key.
type Load struct {
	Servers  []sim.NodeID                          // which get the requests in turn
	Pause    func(now time.Duration) time.Duration // mean time until the next request
	Patience time.Duration                         // how long a user waits; default 1 s
	Until    time.Duration                         // when the last request is sent
	Key      func(random func(n int) int) string   // of a request; default "page"
}

// A departure is when a user leaves who has no answer.
type departure struct {
	id uint64
	at time.Duration
}

// gaps are the quantiles of an exponential distribution with the mean 100. The benign choice, 0, is about the
// mean, so that there is an ordinary load without randomness.
var gaps = [...]time.Duration{98, 3, 8, 13, 19, 25, 32, 39, 47, 55, 64, 74, 86, 112, 129, 149, 174, 208, 259, 406}

// Run is a function for [sim.World.Go].
func (l Load) Run(p *sim.Process) {
	l.Patience = cmp.Or(l.Patience, time.Second)
	arrival, key := p.Rand("arrival").Shrinkable(), p.Rand("key").Shrinkable()
	open := make(map[uint64]sim.Operation)
	var leaving []departure // of users, in their order
	next := time.Duration(0)
	for id := uint64(1); ; {
		for ; len(leaving) > 0; leaving = leaving[1:] {
			op, waits := open[leaving[0].id]
			if waits && p.Elapsed() < leaving[0].at {
				break
			}
			if waits {
				delete(open, leaving[0].id)
				op.Unknown()
			}
		}
		until := next
		if len(leaving) > 0 {
			until = min(until, leaving[0].at)
		}
		_, m, err := p.Receive(until - p.Elapsed())
		if err == nil {
			a := m.(*Answer)
			if op, ok := open[a.ID]; ok {
				delete(open, a.ID)
				if a.Status == OK {
					op.OK(nil)
				} else {
					op.Failed()
				}
			}
			continue
		}
		if p.Elapsed() < next {
			continue // a user leaves
		}
		if next >= l.Until {
			return
		}
		k := "page"
		if l.Key != nil {
			k = l.Key(func(n int) int { return int(key.N(uint64(n))) })
		}
		open[id] = p.Invoke(k)
		leaving = append(leaving, departure{id, p.Elapsed() + l.Patience})
		p.Send(l.Servers[id%uint64(len(l.Servers))], &Request{ID: id, Trace: uint64(p.ID())<<32 | id, Key: k, Wait: l.Patience})
		id++
		next += l.Pause(next) * gaps[arrival.N(uint64(len(gaps)))] / 100
		if next >= l.Until {
			next = l.Until + l.Patience // for the last answers
		}
	}
}
