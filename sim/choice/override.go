package choice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A Key identifies a choice in a repro file.
type Key struct {
	Domain  string `json:"domain"`
	Subject string `json:"subject"`
	Index   uint64 `json:"index"`
}

// String returns the key as text: "network loss, 1->3, #17".
func (k Key) String() string { return fmt.Sprintf("%s, %s, #%d", k.Domain, k.Subject, k.Index) }

// An Override is a recorded answer to one choice.
type Override struct {
	Key
	Value uint64 `json:"value"`
}

// An Overridden source answers some choices with recorded answers, and all
// others from another source. A repro file is a seed and a short list of
// overrides.
type Overridden struct {
	base      Source
	overrides []Override
	answers   map[hashedKey]*answer
	filter    [64]uint64 // a Bloom filter of their keys, since most choices have no override
}

type answer struct {
	value uint64
	used  bool
}

type hashedKey struct{ topic, index uint64 }

// WithOverrides returns a source that answers with overrides, and with base
// where there is none. Of several overrides with the same key the last one
// counts. If a value is too high for a choice, the answer is the highest one
// possible.
func WithOverrides(base Source, overrides []Override) *Overridden {
	o := &Overridden{base: base, overrides: overrides, answers: make(map[hashedKey]*answer, len(overrides))}
	for _, override := range overrides {
		key := hashed(override.Key)
		o.answers[key] = &answer{value: override.Value}
		word, bit := key.inFilter()
		o.filter[word] |= bit
	}
	return o
}

func (k hashedKey) inFilter() (word, bit uint64) {
	h := (k.topic + k.index) * 0x9e3779b97f4a7c15
	return h >> 58, 1 << (h >> 52 & 63)
}

func hashed(k Key) hashedKey { return hashedKey{hashNames(k.Domain, k.Subject), k.Index} }

// Choose implements [Source].
func (o *Overridden) Choose(topic *Topic, index, n uint64) uint64 {
	key := hashedKey{topic.hash, index}
	if word, bit := key.inFilter(); o.filter[word]&bit == 0 {
		return o.base.Choose(topic, index, n)
	}
	if a := o.answers[key]; a != nil {
		a.used = true
		return min(a.value, max(n, 1)-1)
	}
	return o.base.Choose(topic, index, n)
}

// Unused returns the overrides whose choices were not made. If there are any,
// the run differs from the one in which they were recorded.
func (o *Overridden) Unused() []Override {
	var unused []Override
	for _, override := range o.overrides {
		if !o.answers[hashed(override.Key)].used {
			unused = append(unused, override)
		}
	}
	return unused
}

// A Decision is a choice and its answer.
type Decision struct {
	Override
	N   uint64 `json:"n"` // the answer was one of [0, N)
	Own bool   `json:"-"` // see [Topic.Own]
}

// A Recorder records the choices that another source answers.
type Recorder struct {
	base      Source
	decisions []Decision
}

// SetBase sets the source that answers, and returns r.
func (r *Recorder) SetBase(base Source) *Recorder {
	r.base = base
	return r
}

// Record returns a recorder of the choices that base answers.
func Record(base Source) *Recorder { return new(Recorder).SetBase(base) }

// Choose implements [Source].
func (r *Recorder) Choose(topic *Topic, index, n uint64) uint64 {
	value := r.base.Choose(topic, index, n)
	key := Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}
	r.decisions = append(r.decisions, Decision{Override: Override{Key: key, Value: value}, N: n, Own: topic.own})
	return value
}

// Decisions returns the recorded choices in the order in which they were made.
func (r *Recorder) Decisions() []Decision { return r.decisions }

// Overrides returns all recorded answers except 0, sorted by key. With [Zero]
// as the base source, they repeat the run.
func (r *Recorder) Overrides() []Override { return r.OverridesFor(Zero{}) }

// OverridesFor returns the recorded answers that differ from those of base, sorted by key. With that base source, they
// repeat the run.
func (r *Recorder) OverridesFor(base Source) []Override {
	var overrides []Override
	for _, d := range r.decisions {
		topic := NewTopic(d.Domain, d.Subject)
		topic.own = d.Own
		if d.Value != base.Choose(&topic, d.Index, d.N) {
			overrides = append(overrides, d.Override)
		}
	}
	slices.SortStableFunc(overrides, func(a, b Override) int {
		return cmp.Or(strings.Compare(a.Domain, b.Domain), strings.Compare(a.Subject, b.Subject), cmp.Compare(a.Index, b.Index))
	})
	return overrides
}
