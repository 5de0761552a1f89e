package schedules

import (
	"math"
	"math/rand/v2"
	"slices"
)

// This file looks for the same failure with other choices. The run keeps its natural order but for a few delays, which
// are aimed at the places and the moment at which the failure has happened.

const (
	drawsInProcess = 25 // runs, unless each needs a process of its own
	mostDrawn      = 24 // choices in each of them
)

// A target is what is known about a failure, to aim at it.
type target struct {
	steps  uint64   // the scheduling points of the natural order
	near   uint64   // that of the last choice before the failure
	sites  []uint32 // the places at which the goroutines were last
	pauses bool     // delays may take time
}

// drawNearFailure returns fewer choices than some with which the test fails, if it finds them. Each of those was tested.
func (s *shrinker) drawNearFailure(choices []Choice) (fewer []Choice, found bool) {
	aim, ok := s.target(choices)
	if !ok {
		return nil, false
	}
	random := randomOf(s.failed.Seed+uint64(s.runsLeft), forShrinking)
	for kept := s.runsLeft / 3; s.err == nil && s.runsLeft > kept; {
		failing := s.drawAll(s.rounds(s.runsLeft-kept, func() round { return aim.round(random) }))
		if failing == nil {
			continue
		}
		drawn, finished := s.minimize(failing.choices(), s.runsLeft/2)
		if finished && len(drawn) < len(choices) {
			s.failed = failing
			return drawn, true
		}
	}
	return nil, false
}

// rounds returns at most some rounds for one process. They have the failure's random numbers and its start of the clock.
func (s *shrinker) rounds(most int, draw func() round) []round {
	size := drawsInProcess
	if s.apart {
		size = 1
	}
	rounds := make([]round, min(size, most))
	for i := range rounds {
		rounds[i] = draw()
		rounds[i].Seed = s.failed.Seed
		if s.start != nil {
			rounds[i].Start = s.start.time().UnixNano()
		}
	}
	return rounds
}

// target runs the test without choices and with some, and returns what those runs show.
func (s *shrinker) target(choices []Choice) (aim target, ok bool) {
	if !s.running() {
		return aim, false
	}
	detailed := s.with(choices)
	detailed.all, detailed.keep = true, mostEvents/4
	var results []*result
	results, s.err = s.runAll(s.ctx, []request{s.guess(s.with(nil)), detailed}, false)
	if s.err != nil {
		return aim, false
	}
	natural, failed := results[0], results[1]
	s.runsLeft -= len(results)
	s.took += natural.took + failed.took

	aim.steps, aim.sites = natural.Steps, lastPlaces(failed.events)
	for _, e := range failed.events {
		if e.answer != 0 {
			aim.near = max(aim.near, min(e.step, aim.steps))
		}
	}

	// A pause can make an assertion fail for another reason, such as a timeout. So it must not replace a mere order.
	paused := slices.ContainsFunc(choices, func(c Choice) bool { return c.pause() > 0 })
	aim.pauses = s.base.Bubble != OfItsOwn && (paused || failed.kind() != Error)
	return aim, aim.steps > 0
}

// lastPlaces returns the place of each goroutine's last scheduling point in the module that is tested.
func lastPlaces(events []event) (places []uint32) {
	const class, tested = 3, 3 // as in the overlay
	seen := make(map[uint64]bool)
	for _, e := range slices.Backward(events) {
		place := e.place()
		isPoint := e.kind == zero+delay || e.kind == delay && e.answer != 0
		if !isPoint || place&class != tested || seen[e.goroutine] {
			continue
		}
		seen[e.goroutine] = true
		if !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	return places
}

// round returns one of three ways to draw a few choices. Which of them helps depends on the bug.
func (t *target) round(random *rand.Rand) round {
	const always = math.MaxUint32
	r := round{Salt: random.Uint64(), Most: mostDrawn, Shortest: stall, Longest: stall}
	if t.pauses && random.IntN(2) == 0 {
		r.Shortest, r.Longest = 12, 16 // from 1 to 16 ms, which outlasts what the others do meanwhile
	}
	way := random.IntN(3)
	switch {
	case way == 0 && len(t.sites) > 0:
		// Goroutines wait at the lines where they were in the end, so that they meet there again.
		random.Shuffle(len(t.sites), func(i, j int) { t.sites[i], t.sites[j] = t.sites[j], t.sites[i] })
		copy(r.Sites[:], t.sites)
		r.From, r.Most, r.Rates[delay] = t.nearby(random), mostDrawn/2, always/2
	case way == 1:
		// Choices of all kinds follow each other closely.
		if r.Longest == stall {
			r.Shortest, r.Longest = 0, 0 // also for one turn
		}
		r.From = t.nearby(random)
		r.Rates[delay], r.Rates[wake], r.Rates[choose] = always>>(2+random.IntN(4)), always/8, always/2
	default:
		// The delays are spread over the whole run before the failure, so that some goroutines get ahead of others.
		r.Rates[delay] = uint32(always * mostDrawn / max(t.near, 2*mostDrawn))
		r.Rates[choose] = r.Rates[delay]
	}
	return r
}

// nearby returns a scheduling point before the failure. The natural order is not that of the failure, so the same state
// may be at some distance: each order of magnitude gets the same share.
func (t *target) nearby(random *rand.Rand) uint64 {
	if random.IntN(4) == 0 {
		return random.Uint64N(t.steps)
	}
	distance := uint64(math.Pow(float64(t.near+1), random.Float64()))
	return t.near - min(distance, t.near)
}

// drawAll makes runs in one process until one fails. If it does so in the same way as the test has, and in a new
// process too, drawAll returns that recorded run.
func (s *shrinker) drawAll(rounds []round) *result {
	r := s.guess(s.with(nil))
	r.draw = seeds
	all := r.withRounds(rounds...)
	all.limit += 10 * s.each * drawsInProcess
	var found *result
	found, s.err = s.run(s.ctx, all, false)
	if s.err != nil {
		return nil
	}
	s.took += found.took
	last := min(int(found.Passed), len(rounds)-1)
	s.runsLeft -= last + 1
	if !s.failsAlike(found) {
		return nil
	}

	one := r.withRounds(rounds[last])
	one.keep = mostEvents
	found, s.err = s.run(s.ctx, one, false)
	if s.err != nil {
		return nil
	}
	s.took += found.took
	s.runsLeft--
	if !s.failsAlike(found) {
		return nil
	}
	return found
}
