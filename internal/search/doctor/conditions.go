package doctor

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/sim"
)

// Conditions are what is controlled while runs are made. The zero value controls
// nothing.
type Conditions struct {
	Threads      int  `json:"threads,omitempty"` // GOMAXPROCS; 0 is the default
	StoppedClock bool `json:"stoppedClock,omitempty"`
	SeededRand   bool `json:"seededRand,omitempty"` // math/rand has the same seed in each process
}

// String describes the conditions, as in "with 8 threads".
func (c Conditions) String() string {
	var with []string
	switch c.Threads {
	case 0:
	case 1:
		with = append(with, "1 thread")
	default:
		with = append(with, fmt.Sprintf("%d threads", c.Threads))
	}
	if c.StoppedClock {
		with = append(with, "a stopped clock")
	}
	if c.SeededRand {
		with = append(with, "math/rand seeded")
	}
	if len(with) == 0 {
		return "under normal conditions"
	}
	return "with " + strings.Join(with, " and ")
}

// environment returns env with the variables that the conditions need.
func (c Conditions) environment(env []string) []string {
	env = slices.Clone(env)
	if c.Threads > 0 {
		env = append(env, fmt.Sprintf("GOMAXPROCS=%d", c.Threads))
	}
	if c.SeededRand {
		settings := goflags.Last(env, "GODEBUG") + ",randautoseed=0"
		env = append(env, "GODEBUG="+strings.TrimPrefix(settings, ","))
	}
	return env
}

// A Sample has the hashes of several runs of one seed, made one after the other
// in one process.
type Sample struct {
	Conditions
	Hashes []sim.Hash `json:"hashes"`
}

// samples are the results of the experiments.
type samples []Sample

func (all samples) under(c Conditions) samples {
	var some samples
	for _, s := range all {
		if s.Conditions == c {
			some = append(some, s)
		}
	}
	return some
}

// equal reports whether there are runs, and all of them are the same.
func (all samples) equal() bool { return len(all) > 0 && all.mostCommon() == all.runs() }

// mostCommon returns how many runs had the most common result.
func (all samples) mostCommon() int {
	count := make(map[sim.Hash]int)
	most := 0
	for _, s := range all {
		for _, h := range s.Hashes {
			count[h]++
			most = max(most, count[h])
		}
	}
	return most
}

// differOften reports whether at least a quarter of the runs differ from the most
// common result. The probability that a whole sample then agrees by chance is
// below 0.75^24, 1 in 1000.
func (all samples) differOften() bool { return len(all) > 0 && 4*all.mostCommon() <= 3*all.runs() }

func (all samples) runs() int {
	n := 0
	for _, s := range all {
		n += len(s.Hashes)
	}
	return n
}

// equalWithinProcess reports whether the runs of each process are the same.
func (all samples) equalWithinProcess() bool {
	return !slices.ContainsFunc(all, func(s Sample) bool { return !samples{s}.equal() })
}

// sameSequence reports whether there are several processes, and all of them made
// the same runs in the same order.
func (all samples) sameSequence() bool {
	return len(all) > 1 && !slices.ContainsFunc(all, func(s Sample) bool { return !slices.Equal(s.Hashes, all[0].Hashes) })
}
