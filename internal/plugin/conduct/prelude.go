package conduct

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
)

// A Prelude plays a script before the fault phase, and answers the choices of its world. Those that are made until the script
// has ended are the same with each seed.
type Prelude struct {
	choice.Source
	log         *Log
	later       choice.Source
	unsubscribe func()
}

// NewPrelude prepares a world that has been built, and has not run.
func NewPrelude(w *engine.World) *Prelude {
	l := newLog(w, new(steplist.List))
	l.base = choice.Calm(0)
	p := &Prelude{Source: l, log: l, later: w.Choices(), unsubscribe: l.subscribe()}
	w.SetChoices(p)
	return p
}

// Play is like [Log.PlayScript]. It then starts the nodes that are down, and returns at a full millisecond. The messages that the
// script has left arrive within mostDelay from then.
func (p *Prelude) Play(play Play, mostDelay time.Duration) (refusal string) {
	s := p.log.runScript(play)
	c, w := s.c, s.c.world
	c.mostSteps = len(c.log.taken) + mostScriptSteps
	for _, b := range c.backlogs {
		if b.crashed {
			c.restart(b, &steplist.Step{Do: steplist.Restart, Node: int(b.actor.ID())})
		}
	}
	for end := w.Now().Truncate(time.Millisecond) + time.Millisecond; w.Now() < end && c.running(); {
		c.advance(end)
	}

	// A script often ends just before the messages that matter. If they all arrived at once, no fault could come first.
	const scales = 6
	draw := choice.NewStream(p.later, "script", "delays of waiting messages")
	for _, in := range s.waiting() {
		in.optional = false
		isLate, scale := draw.N(3) > 0, draw.N(scales)
		delay := draw.Between(0, mostDelay>>scale)
		if isLate && !in.local() && !in.ordered {
			in.earliest = max(in.earliest, w.Now()+delay)
		}
	}
	c.end()
	p.unsubscribe()
	p.Source = p.later
	return s.refusal
}
