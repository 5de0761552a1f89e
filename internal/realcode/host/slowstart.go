package host

import (
	"fmt"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// A slowStart is a fault that makes the starts of a machine's program take time. Computing takes none in a simulation,
// so without it a program has loaded its data before any request, signal or crash can arrive.
type slowStart struct {
	rate    choice.Rate
	longest time.Duration
	hit     func()
}

// startDelays is how many of the longest delays a start lasts. Later calls are not delayed.
const startDelays = 4

// slowStarts are the active faults of one actor. They implement [ability.Startup].
type slowStarts []*slowStart

func (s *slowStarts) Slow(rate choice.Rate, longest time.Duration, hit func()) (end func()) {
	return enlist((*[]*slowStart)(s), &slowStart{rate, longest, hit})
}

// startDelay draws how long a call of the actor's program takes now. What names the call.
func (a *actor) startDelay(what string) time.Duration {
	fault := a.slowStarts[len(a.slowStarts)-1]
	now := a.LocalNow()
	if now-a.Booted >= startDelays*fault.longest {
		return 0
	}
	// One choice decides both whether and how long, so that a shrunk run has one for each delay.
	const steps = 16
	chances := uint64(choice.Always / fault.rate)
	drawn := a.startChoices().N(1 + chances*steps)
	if drawn == 0 || drawn > steps {
		return 0
	}
	delay := a.host.UntilDelaysEnd(now, fault.longest*time.Duration(drawn)/steps, 0)
	fault.hit()
	a.NoteEffect(faultkind.SlowStart, fmt.Sprintf("takes %v to %s while it starts", delay, what))
	return delay
}

// startChoices returns the choices of the current start, which don't depend on how far earlier ones have come.
func (a *actor) startChoices() *choice.Stream {
	l := a.lives
	if l.delays == nil || l.delaysOf != a.Life() {
		l.delays = a.NewStream("slow start", fmt.Sprint("life ", a.Life()))
		l.delaysOf = a.Life()
	}
	return l.delays
}
