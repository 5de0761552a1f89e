package conduct

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// Admit is called by a client of the workload before its n-th operation, and reports whether the run has that operation.
// If the run follows a list, Admit waits for its step.
func (l *Log) Admit(p *engine.Process, n int) bool {
	if l == nil {
		return true
	}
	if l.list.Observe {
		l.begin(steplist.Step{Do: steplist.Operation, Node: int(p.Actor().ID()), N: n})
		return true
	}
	isIt := func(s steplist.Step) bool {
		return s.Do == steplist.Operation && s.Node == int(p.Actor().ID()) && s.N == n
	}
	i := slices.IndexFunc(l.list.Steps, isIt)
	if i < 0 {
		return false
	}
	p.Await("a pause before its next operation", func() bool { return l.ended || i < l.admitted })
	return i < l.admitted
}

// AwaitListEnd blocks a client while the run follows a list.
func (l *Log) AwaitListEnd(p *engine.Process) {
	if l != nil && !l.list.Observe {
		p.Await("a pause until the faults end", func() bool { return l.ended })
	}
}

// admit takes a step that lets a client begin an operation.
func (c *conductor) admit(b *backlog, s *steplist.Step) {
	l := c.log
	if !c.await(b, time.Duration(s.At)) {
		return
	}
	l.admitted = len(l.list.Steps) - len(c.rest) + 1
	c.wakeClient(s)
}

// wakeClient lets the client of a step notice that it may begin an operation.
func (c *conductor) wakeClient(s *steplist.Step) {
	w, l := c.world, c.log
	l.expected = s
	w.Notify()
	w.RunFor(0)
	if l.expected == s { // the client is busy, and will come to this operation in a later step
		l.begin(steplist.Step{Do: steplist.Operation, Node: s.Node, N: s.N})
	}
}
