package choicelog

import "seedbed.example/sim/choice"

// An Overridden source answers some choices with recorded answers, and all
// others from another source. A repro file is a seed and a short list of
// overrides.
type Overridden struct {
	base      choice.Source
	overrides []choice.Override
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
func WithOverrides(base choice.Source, overrides []choice.Override) *Overridden {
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

func hashed(k choice.Key) hashedKey {
	topic := choice.NewTopic(k.Domain, k.Subject)
	return hashedKey{topic.Hash(), k.Index}
}

// Choose implements [choice.Source].
func (o *Overridden) Choose(topic *choice.Topic, index, n uint64) uint64 {
	key := hashedKey{topic.Hash(), index}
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
func (o *Overridden) Unused() []choice.Override {
	var unused []choice.Override
	for _, override := range o.overrides {
		if !o.answers[hashed(override.Key)].used {
			unused = append(unused, override)
		}
	}
	return unused
}
