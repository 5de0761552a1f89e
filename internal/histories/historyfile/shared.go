package historyfile

import (
	"strings"

	"seedbed.example/sim/history"
)

// A shared has recent texts, inputs and outputs, so that equal ones take memory once. Most reads
// repeat an earlier call, and return what was written shortly before. Its tables have a fixed
// size, because a history may as well have a million different values. A nil one
// shares nothing.
type shared struct {
	texts   table[string]
	inputs  table[any]
	queries [4]table[any] // inputs without a value, which new values would displace
	outputs table[any]
	block   strings.Builder // see [shared.packed]
}

// A table is small enough to stay in the processor's cache. It has the hash beside each entry,
// because to look at a wrong one is a cache miss.
type table[T any] [1 << 9]struct {
	hash  uint32
	entry T
}

// find returns the place for a hash, and whether its entry has that hash.
func (t *table[T]) find(hash uint32) (entry *T, likely bool) {
	slot := &t[hash%uint32(len(t))]
	likely, slot.hash = slot.hash == hash, hash
	return &slot.entry, likely
}

const sharedLength = 40 // longer texts rarely repeat

// mix adds the end of a text to an FNV-1a hash.
func mix[T string | []byte](hash uint32, text T) uint32 {
	for i := max(0, len(text)-sharedLength); i < len(text); i++ {
		hash = (hash ^ uint32(text[i])) * 16777619
	}
	return hash ^ hash>>15
}

func (s *shared) text(text []byte) string {
	if s == nil || len(text) < 2 || len(text) > sharedLength {
		return string(text)
	}
	known, likely := s.texts.find(mix(1, text))
	if !likely || *known != string(text) {
		*known = string(text)
	}
	return *known
}

// packed returns a text as a part of a larger string. A million of those are less work for the allocator and the
// garbage collector than as many objects, and are not rounded up in size.
func (s *shared) packed(text []byte) string {
	const blockSize = 64 << 10
	if s == nil || len(text) > blockSize/16 {
		return string(text)
	}
	if s.block.Cap()-s.block.Len() < len(text) {
		s.block.Reset()
		s.block.Grow(blockSize)
	}
	begin := s.block.Len()
	s.block.Write(text)
	return s.block.String()[begin:]
}

// sharedSteps is the length of the longest transaction that is likely to repeat, such as a single read.
const sharedSteps = 10

func (s *shared) input(in *history.Input) any {
	if s == nil || in.F == history.Txn && len(in.Value) > sharedSteps {
		return *in
	}
	hash := mix(mix(uint32(in.F)<<8+uint32(in.Amount), in.Key), in.Value)
	hash = mix(mix(mix(hash, in.Old), in.From), in.To)
	inputs := &s.inputs
	if in.Value == "" {
		inputs = &s.queries[hash>>30]
	}
	known, likely := inputs.find(hash)
	if !likely || *known != any(*in) {
		*known = *in
	}
	return *known
}

func (s *shared) output(out history.Output) any {
	if s == nil {
		return out
	}
	var hash uint32
	if out.Found || out.Applied {
		hash = 1
	}
	known, likely := s.outputs.find(mix(hash, out.Value))
	if !likely || *known != any(out) {
		*known = out
	}
	return *known
}
