package schedules

import (
	"context"
	"encoding/binary"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"time"
)

// A round says how one of the runs of a process draws its choices. The layout is that of the overlay.
type round struct {
	Seed  uint64
	Start int64     // of the clock, in nanoseconds; 0 lets that of the process go on
	Salt  uint64    // gives the seed other choices, but the same random numbers
	From  uint64    // the scheduling point at which it begins to draw
	Most  uint64    // choices; 0 for no limit
	Sites [8]uint32 // unless the first is 0, only these places get delays

	// Unless Longest is 0, the answers to delays are between these two.
	Shortest, Longest uint32

	// Rates are those of each kind of choice, out of 1 << 32. A seed without a limit of choices has its own.
	Rates [kinds]uint32

	CPU int64 // GOMAXPROCS; 0 leaves that of the schedule
}

func writeRounds(path string, rounds []round) error {
	data, err := binary.Append(nil, binary.NativeEndian, rounds)
	if err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o666)
}

// A survey is what a test does in the natural order. Seeds use it to aim at parts of the test.
type survey struct {
	steps    uint64          // scheduling points
	readings []time.Duration // a sample of the moments at which it reads the clock, from the start of the process
}

// longRun is the number of scheduling points from which on a seed may use up its pauses long before the end.
const longRun = 1000

func surveyOf(r *result) survey {
	s := survey{steps: r.Steps}
	for _, note := range r.notes {
		if note[0] != "readings" {
			continue
		}
		for _, field := range note[1:] {
			moment, _ := strconv.ParseInt(field, 10, 64) // the binary has printed a number
			s.readings = append(s.readings, time.Duration(moment))
		}
	}
	return s
}

// takeSurvey sets the survey of a test that has passed. It always uses the same run, so that what a seed does is
// independent of the seed at which the search has begun.
func (t *testSearch) takeSurvey(ctx context.Context) error {
	rough := surveyOf(t.passing)
	if t.base.Bubble == OfItsOwn || len(rough.readings) == 0 && rough.steps < longRun {
		return nil
	}
	if t.passing.Seed == 0 && t.passing.draw == listed && t.passing.Passed == 1 { // that was this very run
		t.survey = rough
		return nil
	}
	r := t.request(0, listed)
	r.keep, r.silent = 1, true
	natural, err := t.attempt(ctx, r)
	if err == nil && natural.passed() {
		t.survey = surveyOf(natural)
	}
	return err
}

// The streams of random numbers that a seed has in this package.
const (
	forWindow = iota + 1
	forClock
	forShrinking
	forAlone
	forOrder
)

func randomOf(seed, stream uint64) *rand.Rand {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	binary.LittleEndian.PutUint64(key[8:], stream)
	return rand.New(rand.NewChaCha8(key))
}

// round returns what a seed does.
func (t *testSearch) round(seed uint64) round {
	r := round{Seed: seed, CPU: int64(t.Binary.cpuOf(seed))}
	if t.survey.steps >= longRun {
		// Some seeds leave the beginning alone, so that the end of a long test gets as many delays.
		random := randomOf(seed, forWindow)
		if random.IntN(3) == 0 {
			r.From = random.Uint64N(t.survey.steps)
		}
	}
	if start, ok := t.startOf(seed); ok {
		r.Start = start.time().UnixNano()
	}
	return r
}

// withRounds returns a request for some runs in one process.
func (r request) withRounds(rounds ...round) request {
	r.count, r.rounds = len(rounds), slices.Clone(rounds)
	if len(rounds) == 1 && rounds[0].Start != 0 { // init and TestMain see that time too
		r.schedule.start = time.Unix(0, rounds[0].Start)
	}
	return r
}
