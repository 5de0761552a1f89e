package runner

import (
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
	"seedbed.example/sim"
)

// A patience says how long the system may take after the faults. That is [Setup.Bound], and more after some faults.
type patience struct {
	*basis
	overtime *overtime
}

// length returns how long the system may take for an answer after the faults. A wall clock that was a minute ahead has
// left deadlines that are now a minute further away, which is more than the default bound. Any other bound is taken
// as it is. An outage adds the time for a backoff to either.
func (p *patience) length() time.Duration {
	bound := p.setup.Bound
	if bound == defaultBound {
		bound = min(bound+p.injector.UndoneOffset(), sim.MaxTime)
	}
	if p.injector.DeadClient().Client != 0 {
		bound += longestLease
	}
	return min(bound+p.backoff()+p.detection(), sim.MaxTime)
}

// detection returns how long correct code may take to notice a dead connection or a new address, which the default bound
// allows for. That is enough for ordinary timeouts, caches of names and the keep-alive probes of net/http, and far less
// than the 15 minutes after which TCP gives up by itself.
func (p *patience) detection() time.Duration {
	if p.setup.Bound != defaultBound || !guests.Of(p.world).NeedsTimeouts() {
		return 0
	}
	return 5 * time.Minute
}

// backoff returns for how long after an outage correct code may still be waiting for its next attempt.
//
// Pauses that double without a cap, like those of TCP, end within the length of the outage. Larger factors, jitter and
// layers that each back off take several times as long.
func (p *patience) backoff() time.Duration {
	const factor = 10
	// If a fault has only waited, nothing was unavailable for long. The default bound still grows, since it says nothing
	// about a job that tries again in its next period.
	boundIsStated := p.ownBound != 0 || p.setup.Bound != defaultBound
	if faults.Waits(p.overtime.entry) > 0 && boundIsStated {
		return 0
	}
	// The factor shrinks with a bound below the default. The shrinker tries such bounds to make failing runs cheap.
	tenths := 10 * factor * min(p.setup.Bound, defaultBound) / defaultBound
	lasted := min(p.overtime.lasted, sim.MaxTime/factor)
	return (lasted / 10 * tenths).Round(time.Second)
}
