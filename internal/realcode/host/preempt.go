package host

import "time"

// preemptions are the faults that pause goroutines of an actor's programs at rare call sites. They implement
// [ability.Threads].
type preemptions struct {
	counted bool // from the start of each life, so that the key of a pause does not depend on when its fault begins
	faults  []*preemption
}

type preemption struct {
	longest, until time.Duration
	hit            func()
}

func (p *preemptions) CountSites() { p.counted = true }

func (p *preemptions) Preempt(longest, until time.Duration, hit func()) (end func()) {
	p.CountSites()
	return enlist(&p.faults, &preemption{longest, until, hit})
}
