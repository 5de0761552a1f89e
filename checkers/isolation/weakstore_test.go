package isolation

import (
	"math/rand/v2"
	"slices"
	"strconv"

	"seedbed.example/sim/history"
)

// A weakStore is a correct database that makes use of what its level allows.
type weakStore struct {
	*rand.Rand
	level Level
	past  []naive // the state after each commit
	dirty naive   // a state that was never committed
}

// An attempt is a transaction that a client has sent.
type attempt struct {
	txn
	id     history.ID
	oldest int // the oldest state that it may read
}

// execute carries out a transaction, and reports whether it has committed.
func (s *weakStore) execute(a *attempt) bool {
	latest := len(s.past) - 1
	choose := func(oldest int) int { return max(oldest, latest-s.IntN(4)) }
	snapshot := choose(a.oldest)
	conflicts := slices.ContainsFunc(a.steps, func(step history.Step) bool {
		return step.F != history.Read && s.past[snapshot][step.Key] != s.past[latest][step.Key]
	})
	isUpdate := slices.ContainsFunc(a.steps, func(step history.Step) bool { return step.F != history.Read })
	if isUpdate && (s.level.Implies(RepeatableRead) || s.level.Implies(ConsistentView) && conflicts) {
		snapshot = latest
	}
	appends := slices.ContainsFunc(a.steps, func(step history.Step) bool { return step.F == history.Append })
	if conflicts && appends && s.IntN(2) == 0 { // or most of those that read their own appends would abort
		snapshot = latest
	}
	next, aborts := s.past[latest].clone(), s.IntN(8) == 0
	for i, step := range a.steps {
		before := txn{steps: a.steps[:i]}
		switch {
		case step.F != history.Read:
			next.apply(step)
			if !aborts || step.F == history.Write { // no list can be read with an element that is then taken back
				s.dirty = next.clone()
			}
		case before.changes(step.Key):
			a.steps[i] = next.read(step.Key)
			isList := a.steps[i].Value[0] == '['
			if isList && s.level.Implies(MonotonicAtomicView) && snapshot != latest { // it has left its snapshot
				aborts = true
			}
		case s.level == CursorStability && a.changes(step.Key):
			a.steps[i] = s.past[latest].read(step.Key)
		case !s.level.Implies(ReadCommitted) && !a.changes(step.Key) && s.IntN(2) == 0:
			a.steps[i] = s.dirty.read(step.Key)
		default:
			if s.level == MonotonicAtomicView {
				snapshot = choose(snapshot)
			} else if !s.level.Implies(MonotonicAtomicView) {
				snapshot = choose(0)
			}
			a.steps[i] = s.past[snapshot].read(step.Key)
		}
	}
	if !aborts {
		s.past = append(s.past, next)
	}
	return !aborts
}

// correctHistory returns a history that has a level. Some of its transactions fail, and the clients give up on others,
// which may commit much later.
func correctHistory(r *rand.Rand, l Level, lists bool, transactions int) *history.History {
	s, h := &weakStore{Rand: r, level: l, past: []naive{{}}}, new(history.History)
	var clients [4]struct {
		current   *attempt
		executed  bool
		committed bool
		answered  int // the state when it last got an answer
	}
	var abandoned []*attempt
	for h.Len() < transactions {
		if len(abandoned) > 0 && r.IntN(10) == 0 {
			s.execute(abandoned[0])
			abandoned = abandoned[1:]
		}
		number := r.IntN(len(clients))
		c := &clients[number]
		switch {
		case c.current == nil:
			c.current, c.executed = &attempt{txn: txn{steps: randomSteps(r, lists, h.Len())}}, false
			c.current.id = h.Invoke(number, 0, history.Transaction(c.current.steps...))
			if l.Implies(StrongSnapshotIsolation) {
				c.current.oldest = len(s.past) - 1
			} else if l.Implies(Causal) {
				c.current.oldest = c.answered
			}
			continue
		case r.IntN(12) == 0:
			h.Return(c.current.id, 0, history.Unknown, nil)
			if !c.executed && r.IntN(2) == 0 {
				abandoned = append(abandoned, c.current)
			}
		case !c.executed:
			c.executed, c.committed = true, s.execute(c.current)
			continue
		case c.committed:
			h.Return(c.current.id, 0, history.OK, history.Answer(c.current.steps...))
			c.answered = len(s.past) - 1
		default:
			h.Return(c.current.id, 0, history.Failed, nil)
		}
		c.current = nil
	}
	return h
}

// randomSteps returns the steps of the transaction with a number.
func randomSteps(r *rand.Rand, lists bool, number int) []history.Step {
	steps := make([]history.Step, 1+r.IntN(4))
	for i := range steps {
		steps[i] = history.Step{F: history.Read, Key: "k" + strconv.Itoa(number/64*4+r.IntN(4))}
		if r.IntN(2) == 0 {
			continue
		}
		steps[i].F, steps[i].Value = history.Write, strconv.Itoa(4*number+i)
		if lists {
			steps[i].F = history.Append
		}
	}
	return steps
}
