package choice

import (
	"math/bits"
	"time"
)

// A Source answers choices. The answer must depend only on the arguments of
// Choose. A Source need not be safe for concurrent use.
//
//seedbed:simulated
type Source interface {
	// Choose answers the choice with the key (topic.Domain, topic.Subject,
	// index) with a number in [0, n), or 0 if n is 0.
	Choose(topic *Topic, index, n uint64) uint64
}

// A Topic is the first two parts of a choice's key. It contains their hash, so
// create it once with [NewTopic] and use it for many choices.
type Topic struct {
	Domain  string // the kind of decision: "network loss"
	Subject string // what it is about: "1->3 AppendEntries"
	hash    uint64
	own     bool
}

// NewTopic returns the topic of choices with that domain and subject.
func NewTopic(domain, subject string) Topic {
	return Topic{Domain: domain, Subject: subject, hash: hashNames(domain, subject), own: domain == "rand"}
}

// Own reports whether the choices of the topic are random numbers that the code under test draws for itself, such as its
// timeouts and IDs. No answer to those is benign: correct code may rely on their being random.
func (t *Topic) Own() bool { return t.own }

// Hash returns a hash of the domain and the subject.
func (t *Topic) Hash() uint64 { return t.hash }

// Shrinkable returns the topic of a stream on which [Stream.Shrinkable] was called.
func (t Topic) Shrinkable() Topic {
	t.own = false
	return t
}

// hashNames returns the FNV-1a hash of both names and a separator. Repro files
// depend on it, so it must never change.
func hashNames(domain, subject string) uint64 {
	const offset, prime = 14695981039346656037, 1099511628211
	h := uint64(offset)
	for i := range len(domain) {
		h = (h ^ uint64(domain[i])) * prime
	}
	h = (h ^ 0xff) * prime
	for i := range len(subject) {
		h = (h ^ uint64(subject[i])) * prime
	}
	return h
}

// A Seed answers choices at random. The answer is a hash of the seed and the
// key.
type Seed uint64

// Choose implements [Source].
func (s Seed) Choose(topic *Topic, index, n uint64) uint64 {
	high, _ := bits.Mul64(mix(uint64(s)*0x9e3779b97f4a7c15^topic.hash, index), n)
	return high
}

// mix hashes a and b like wyhash, with two rounds of multiplying and folding.
// Runs spend much of their time here.
func mix(a, b uint64) uint64 {
	high, low := bits.Mul64(a^0xa0761d6478bd642f, b+0xe7037ed1a0b428db)
	high, low = bits.Mul64(high^low^0x8ebc6af09c88c6e3, a^0x589965cc75374cc3)
	return high ^ low
}

// Calm lets nothing go wrong. It answers all choices with 0, except the code's own random numbers, which are those of
// the [Seed] with the same value: see [Topic.Own].
type Calm uint64

// Choose implements [Source].
func (c Calm) Choose(topic *Topic, index, n uint64) uint64 {
	if !topic.own {
		return 0
	}
	return Seed(c).Choose(topic, index, n)
}

// Zero answers all choices with 0. No fault is drawn, but all random IDs and timeouts are equal too, with which correct
// code may fail. [Calm] avoids that.
type Zero struct{}

// Choose implements [Source].
func (Zero) Choose(*Topic, uint64, uint64) uint64 { return 0 }

// A Stream makes choices of one topic, with the indices 0, 1, 2 and so on.
type Stream struct {
	source Source
	topic  Topic
	next   uint64
}

// NewStream returns a stream of choices with that domain and subject, answered
// by source.
func NewStream(source Source, domain, subject string) *Stream {
	return &Stream{source: source, topic: NewTopic(domain, subject)}
}

// Shrinkable declares that the numbers of the stream belong to the test, and that 0 is their simplest value, such as the
// first key or the shortest pause. Shrinking may then make all of them 0, so never use it for an ID or a timeout. It
// returns s.
func (s *Stream) Shrinkable() *Stream {
	s.topic = s.topic.Shrinkable()
	return s
}

// N returns a number in [0, n), or 0 if n is 0.
func (s *Stream) N(n uint64) uint64 {
	answer := s.source.Choose(&s.topic, s.next, n)
	s.next++
	return answer
}

// Between returns a duration from low to high, or low if high is less.
func (s *Stream) Between(low, high time.Duration) time.Duration {
	high = max(low, high)
	return low + time.Duration(s.N(uint64(high-low)+1))
}

// Occurs reports whether an event that happens at this rate happens now.
func (s *Stream) Occurs(rate Rate) bool {
	occurs := Occurs(s.source, &s.topic, s.next, rate)
	s.next++
	return occurs
}

// Occurs makes the choice (topic, index) whether an event that happens at this
// rate happens. If the source answers 0, it does not, unless rate is [Always].
func Occurs(source Source, topic *Topic, index uint64, rate Rate) bool {
	if rate <= 0 {
		return false
	}
	return source.Choose(topic, index, uint64(Always)) >= uint64(Always-min(rate, Always))
}
