package transaction

import "seedbed.example/sim"

// State implements [sim.Stated]. It has how many transactions are prepared, and how many wait for a lock.
func (s *Shard) State() sim.State {
	prepared := 0
	for _, b := range s.branches {
		if b.prepared {
			prepared++
		}
	}
	own := uint64(min(prepared, 3))<<2 | uint64(min(len(s.branches)-prepared, 3))
	if s.doubt != (ID{}) {
		own |= 16
	}
	return sim.State{Own: own, Compared: [...]uint64{s.clock, 0, 0}}
}

// State implements [sim.Stated]. It has how many transactions are being prepared, and how many are committed and not
// acknowledged.
func (c *Coordinator) State() sim.State {
	committed := 0
	for _, t := range c.open {
		if t.outcome != nil {
			committed++
		}
	}
	own := 32 | uint64(min(committed, 3))<<2 | uint64(min(len(c.open)-committed, 3))
	if len(c.ballots) > 0 {
		own |= 16
	}
	return sim.State{Own: own, Compared: [...]uint64{c.clock, 0, 0}}
}
