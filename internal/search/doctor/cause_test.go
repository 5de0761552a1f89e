//go:build long || slow

package doctor

import (
	"math/rand/v2"
	"slices"
	"testing"

	"seedbed.example/sim"
)

// sampled returns a sample whose hashes are letters.
func sampled(c Conditions, letters string) Sample {
	s := Sample{Conditions: c}
	for _, letter := range letters {
		s.Hashes = append(s.Hashes, sim.Hash(letter))
	}
	return s
}

func TestDiagnose(t *testing.T) {
	free := Conditions{}
	for _, c := range []struct {
		name string
		all  samples
		d    *Difference
		want diagnosis
	}{
		{"all further runs are the same",
			samples{sampled(free, "aaaa"), sampled(oneThread, "aaaa"), sampled(manyThreads, "aaaa"), sampled(free, "aaaa")}, nil, diagnosis{cause: Unknown}},
		{"each process counts its runs",
			samples{sampled(free, "abcd"), sampled(oneThread, "abcd"), sampled(manyThreads, "abcd"), sampled(stoppedClock, "abcd"), sampled(free, "abcd"), sampled(oneThread, "abcd"), sampled(seededRand, "abcd"), sampled(seededRand, "abcd")},
			nil, diagnosis{cause: KeptState, sure: true}},
		{"only the first run in this process differs",
			samples{sampled(free, "abbb"), sampled(oneThread, "bbbb"), sampled(manyThreads, "bbbb"), sampled(stoppedClock, "bbbb")}, nil, diagnosis{cause: KeptState}},
		{"the number of threads decides",
			samples{sampled(free, "aaaa"), sampled(oneThread, "bbbb"), sampled(manyThreads, "cccc"), sampled(free, "aaaa"), sampled(oneThread, "bbbb")}, nil, diagnosis{cause: ThreadCount, sure: true}},
		{"each process has a run of its own",
			samples{sampled(free, "aaaa"), sampled(oneThread, "bbbb"), sampled(manyThreads, "cccc"), sampled(free, "dddd"), sampled(oneThread, "eeee")}, nil, diagnosis{cause: OwnProcess, sure: true}},
		{"runs with one thread are the same",
			samples{sampled(free, "abca"), sampled(oneThread, "aaaa"), sampled(manyThreads, "dbca"), sampled(stoppedClock, "abcd"), sampled(free, "aaab"), sampled(oneThread, "aaaa")},
			&Difference{Reordered: true}, diagnosis{cause: Goroutines, sure: true}},
		{"most runs with one thread are the same",
			samples{sampled(free, "abca"), sampled(oneThread, "aaaaaaaaab"), sampled(manyThreads, "dbca"), sampled(stoppedClock, "abcd"), sampled(free, "abef"), sampled(oneThread, "aaaaaaaaaa")},
			&Difference{Reordered: true}, diagnosis{cause: Goroutines}},
		{"runs with a stopped clock are the same",
			samples{sampled(free, "abcd"), sampled(oneThread, "efgh"), sampled(manyThreads, "ijkl"), sampled(stoppedClock, "zzzz"), sampled(free, "mnop"), sampled(oneThread, "qrst")},
			&Difference{Reordered: true}, diagnosis{cause: RealClock, sure: true}},
		{"processes with a seeded math/rand do the same",
			samples{sampled(free, "abcd"), sampled(oneThread, "efgh"), sampled(manyThreads, "ijkl"), sampled(stoppedClock, "zyxw"), sampled(free, "mnop"), sampled(oneThread, "qrst"), sampled(seededRand, "1234"), sampled(seededRand, "1234")},
			&Difference{Reordered: true}, diagnosis{cause: GlobalRand, sure: true}},
		{"no condition helps, and the order differs",
			samples{sampled(free, "abab"), sampled(oneThread, "bbaa"), sampled(manyThreads, "abba"), sampled(stoppedClock, "baba"), sampled(free, "aabb"), sampled(oneThread, "baab"), sampled(seededRand, "aabb"), sampled(seededRand, "baba")},
			&Difference{Reordered: true}, diagnosis{cause: RandomOrder}},
		{"no condition helps, and values differ",
			samples{sampled(free, "abab"), sampled(oneThread, "bbaa"), sampled(manyThreads, "abba"), sampled(stoppedClock, "baba"), sampled(free, "aabb"), sampled(oneThread, "baab"), sampled(seededRand, "aabb"), sampled(seededRand, "baba")},
			&Difference{}, diagnosis{cause: Randomness}},
		{"no condition of this process helps, and math/rand can't be seeded in it",
			samples{sampled(free, "abab"), sampled(oneThread, "bbaa"), sampled(manyThreads, "abba"), sampled(stoppedClock, "baba")}, &Difference{}, diagnosis{cause: Unknown}},
		{"one thread agrees, but so do most other runs",
			samples{sampled(free, "aaaaaaab"), sampled(oneThread, "aaaaaaaa"), sampled(manyThreads, "aaaabaaa"), sampled(stoppedClock, "aaaaaaaa"), sampled(free, "aaaaaaaa"), sampled(oneThread, "aaaaaaaa")},
			&Difference{Reordered: true}, diagnosis{cause: Unknown}},
		{"runs with one thread agree, but so do the later ones with many",
			samples{sampled(free, "abcd"), sampled(oneThread, "eeee"), sampled(stoppedClock, "eeee"), sampled(manyThreads, "eeee")}, nil, diagnosis{cause: Unknown}},
		{"addresses differ, and every process has the same sequence",
			samples{sampled(free, "abcd"), sampled(oneThread, "abcd"), sampled(manyThreads, "abcd"), sampled(free, "abcd")}, &Difference{Addresses: true}, diagnosis{cause: Address}},
		{"no further runs", nil, nil, diagnosis{cause: Unknown}},
	} {
		got := diagnose(c.all, c.d)
		if got.cause != c.want.cause || got.sure != c.want.sure || got.why == "" {
			t.Errorf("%s: %+v, want %+v", c.name, got, c.want)
		}
	}
}

// Whether random numbers change a run rarely or often, no other cause is named,
// except by a coincidence.
func TestRareRandomNumbersAreNotMistakenForAnotherCause(t *testing.T) {
	const attempts = 500
	for _, c := range []struct {
		name       string
		conditions []Conditions
		seeded     bool // the numbers are those of math/rand, which can be seeded
		want       []Cause
	}{
		{"math/rand", experiments, true, []Cause{GlobalRand, Unknown}},
		{"math/rand/v2", experiments, false, []Cause{Randomness, Unknown}},
		{"in one process", experiments[:4], false, []Cause{Unknown}},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		for _, percent := range []int{1, 3, 10, 20, 30, 50, 80} {
			wrong := make(map[Cause]int)
			for range attempts {
				var all samples
				for _, condition := range c.conditions {
					source := random
					if condition.SeededRand && c.seeded {
						source = rand.New(rand.NewPCG(3, 4))
					}
					s := Sample{Conditions: condition}
					for range sampleRuns {
						hash := sim.Hash(0)
						if source.IntN(100) < percent {
							hash = sim.Hash(source.Uint64())
						}
						s.Hashes = append(s.Hashes, hash)
					}
					all = append(all, s)
				}
				if got := diagnose(all, &Difference{}); !slices.Contains(c.want, got.cause) {
					wrong[got.cause]++
				}
			}
			for cause, times := range wrong {
				if times > attempts/100 {
					t.Errorf("%s, %d%% of the runs differ: cause %q in %d of %d attempts", c.name, percent, cause, times, attempts)
				}
			}
		}
	}
}

func TestEveryCauseHasAdvice(t *testing.T) {
	for _, c := range []Cause{KeptState, OwnProcess, ThreadCount, Goroutines, RealClock, GlobalRand, RandomOrder, Address, Randomness, Recording, Unknown} {
		if advice[c] == "" {
			t.Errorf("no advice for %q", c)
		}
	}
}
