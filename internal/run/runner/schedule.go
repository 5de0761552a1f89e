package runner

import (
	"time"

	"seedbed.example/sim/choice"
)

// A schedule draws when a client sends its operations: in bursts, because races
// need operations that are close together. Each burst has a time of its own, so
// that leaving an operation out moves no later one.
type schedule struct {
	burst, pause *choice.Stream
	pace         time.Duration // average time between two operations
	end          time.Duration // of the fault phase: no operation is due later
	at           time.Duration
	steady       bool // it has no bursts: see [faults.Steady]
}

// burstSize is the number of operations in a burst.
const burstSize = 5

// next returns when the i-th operation is due, by the client's clock.
func (s *schedule) next(i int) time.Duration {
	if s.steady {
		s.at = time.Duration(i)*s.pace + s.burst.Between(0, s.pace) + s.pause.Between(0, s.pace/64)
	} else if i%burstSize == 0 {
		begin := time.Duration(i) * s.pace
		s.at = begin + s.burst.Between(0, min(burstSize*s.pace, s.end-begin))
	} else {
		s.at += s.pause.Between(0, s.pace/20)
	}
	return min(s.at, s.end)
}

// rest returns for how long a client waits for a [faults.Cue] at most. That is twice its pace on average, so that it has
// operations left for the cues.
func (s *schedule) rest() time.Duration { return s.burst.Between(0, 4*s.pace) }
