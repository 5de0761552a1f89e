// Package choicelog records the answers to the choices of a run, and gives recorded answers again.
package choicelog

import (
	"cmp"
	"slices"
	"strings"

	"seedbed.example/sim/choice"
)

// A Decision is a choice and its answer.
type Decision struct {
	choice.Override
	N   uint64 `json:"n"` // the answer was one of [0, N)
	Own bool   `json:"-"` // see [choice.Topic.Own]
}

// A Recorder records the choices that another source answers.
type Recorder struct {
	base      choice.Source
	decisions []Decision
}

// SetBase sets the source that answers, and returns r.
func (r *Recorder) SetBase(base choice.Source) *Recorder {
	r.base = base
	return r
}

// Choose implements [choice.Source].
func (r *Recorder) Choose(topic *choice.Topic, index, n uint64) uint64 {
	value := r.base.Choose(topic, index, n)
	key := choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}
	r.decisions = append(r.decisions, Decision{Override: choice.Override{Key: key, Value: value}, N: n, Own: topic.Own()})
	return value
}

// Decisions returns the recorded choices in the order in which they were made.
func (r *Recorder) Decisions() []Decision { return r.decisions }

// OverridesFor returns the recorded answers that differ from those of base, sorted by key. With that base source, they
// repeat the run.
func (r *Recorder) OverridesFor(base choice.Source) []choice.Override {
	var overrides []choice.Override
	for _, d := range r.decisions {
		topic := choice.NewTopic(d.Domain, d.Subject)
		if !d.Own {
			topic = topic.Shrinkable()
		}
		if d.Value != base.Choose(&topic, d.Index, d.N) {
			overrides = append(overrides, d.Override)
		}
	}
	slices.SortStableFunc(overrides, func(a, b choice.Override) int {
		return cmp.Or(strings.Compare(a.Domain, b.Domain), strings.Compare(a.Subject, b.Subject), cmp.Compare(a.Index, b.Index))
	})
	return overrides
}
