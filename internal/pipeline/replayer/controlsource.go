package replayer

import (
	"math/bits"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A controlSource answers the choices in a control of a run with zeros. It makes those of the code's own numbers differ that
// may be IDs, and changes the timing as little as it can. Its answers don't depend on the key alone, so its run must not be
// saved.
type controlSource struct {
	control int           // its number, or asSaved
	from    time.Duration // when all own numbers become random
	saved   choice.Source
	kept    map[choice.Key]bool // the overrides, which are not 0

	world   *sim.World            // nil while it is being built, and if it follows a list
	answers map[choice.Key]uint64 // a run with machines may be made twice, and must get the same ones
	wide    uint64                // the number of draws from a wide range so far
	series  series
}

// asSaved is the number of the control that changes nothing.
const asSaved = -1

// A series is the consecutive draws of one topic in one event, such as the bytes of an ID.
type series struct {
	subject     string
	event       uint64
	draws, bits int
}

func newControlSource(control int, overrides []choice.Override, from time.Duration) *controlSource {
	s := &controlSource{
		control: control, from: from, saved: choice.WithOverrides(choice.Zero{}, overrides),
		kept: make(map[choice.Key]bool), answers: make(map[choice.Key]uint64),
	}
	for _, o := range overrides {
		s.kept[o.Key] = true
	}
	return s
}

// attachWorld gives a [controlSource] the clock of its run.
func attachWorld(w *sim.World, _ *scenarios.Setup) {
	if source, ok := w.Choices().(*controlSource); ok {
		source.world = w
	}
}

// Choose implements [choice.Source].
func (s *controlSource) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if !topic.Own() || s.control == asSaved {
		return s.saved.Choose(topic, index, n)
	}
	key := choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}
	answer, known := s.answers[key]
	if !known {
		answer = s.own(topic, key, n)
		s.answers[key] = answer
	}
	return min(answer, max(n, 1)-1)
}

// own answers the first draw of one of the code's own numbers.
func (s *controlSource) own(topic *choice.Topic, key choice.Key, n uint64) uint64 {
	const wide = 1 << 16 // a duration with so many values has such a small unit that a few of those hardly matter
	random := choice.Seed(s.control + 1)
	partOfID := s.continueSeries(topic.Subject, n)
	switch {
	case s.world != nil && s.world.Now() >= s.from:
		return random.Choose(topic, key.Index, n)
	case s.kept[key]:
		return s.saved.Choose(topic, key.Index, n)
	case n%1000 == 1: // a round duration from Stream.Between, which is no ID
		return 0
	case n >= wide && s.control == 0: // counting keeps the order of timers that were due together
		s.wide++
		return s.wide % n
	case n >= wide:
		return random.Choose(topic, key.Index, max(n>>16, wide/2))
	case partOfID:
		return random.Choose(topic, key.Index, n)
	default:
		return 0
	}
}

// continueSeries notes a draw from n values, and reports whether its series is longer than timeouts and coins make one.
func (s *controlSource) continueSeries(subject string, n uint64) bool {
	const leastDraws, leastBits = 3, 12
	var event uint64
	if s.world != nil {
		event = s.world.Counts().Events
	}
	if s.series.subject != subject || s.series.event != event {
		s.series = series{subject: subject, event: event}
	}
	s.series.draws++
	s.series.bits += bits.Len64(max(n, 1) - 1)
	return s.series.draws >= leastDraws && s.series.bits >= leastBits
}
