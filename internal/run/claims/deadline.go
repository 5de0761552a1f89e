package claims

import (
	"time"

	"seedbed.example/sim"
)

// DefaultBound is the [Claims.Bound] of a test that states none.
const DefaultBound = 30 * time.Second

// An Aftermath has what the faults of a run have left behind, and what delays even a correct system.
type Aftermath struct {
	ClockOffset time.Duration // the largest error of a wall clock that the end of the faults has corrected
	Overtime    time.Duration // how long an outage has lasted, or a fault has waited for background work
	DeadClient  bool          // a client has died in an operation
	SilentLoss  bool          // a connection has died or an address has changed, and no packet says so
	ProbeDelay  time.Duration // a start has hung, and its probe takes this long to end it
}

// Deadline returns how long the system may go without progress after the faults. That is the bound plus an allowance for each
// part of the aftermath, so it grows with the bound.
func (c *Claims) Deadline(a Aftermath) time.Duration {
	const (
		// The other clients may have to wait until the lease of a dead one ends.
		lease = 2 * time.Minute

		// This is enough for ordinary timeouts, caches of names and the keep-alive probes of net/http, and far less than the
		// 15 minutes after which TCP gives up by itself.
		detection = 5 * time.Minute
	)

	// A wall clock that was a minute ahead has left deadlines that are now a minute further away.
	deadline := min(c.Bound+a.ClockOffset+a.ProbeDelay, sim.MaxTime)
	if a.DeadClient {
		deadline += lease
	}
	if a.SilentLoss {
		deadline += detection
	}
	return min(deadline+c.backoff(a.Overtime), sim.MaxTime)
}

// backoff returns for how long after an outage correct code may still be waiting for its next attempt.
//
// Pauses that double without a cap, like those of TCP, end within the length of the outage. Larger factors, jitter and
// layers that each back off take several times as long. A system that promises a short bound must have shorter pauses.
func (c *Claims) backoff(outage time.Duration) time.Duration {
	const factor = 10
	tenths := 10 * factor * min(c.Bound, DefaultBound) / DefaultBound
	outage = min(outage, sim.MaxTime/4/factor)
	return (outage / 10 * tenths).Round(time.Second)
}

// StartLimit returns how long a server may take to start. That may be long even if answers are due soon.
func (c *Claims) StartLimit() time.Duration { return max(c.Bound, DefaultBound) }

// horizons say how far beyond its deadline a wait goes to tell late from never. Virtual time costs as much as the servers do in
// it, so an idle system gets more of it than a busy one.
var horizons = []struct {
	length time.Duration
	events uint64
}{
	{20 * time.Minute, 50_000}, // for leases, backoffs and jobs that clean up
	{Horizon, 2_000},           // for hourly jobs
}

// Horizon is the longest that any wait goes on after its deadline.
const Horizon = 2 * time.Hour

// IsWithinHorizon reports whether such a wait goes on, after it has spent some time and some events beyond its deadline.
func IsWithinHorizon(beyond time.Duration, events uint64) bool {
	for _, h := range horizons {
		if beyond < h.length && events < h.events {
			return true
		}
	}
	return false
}
