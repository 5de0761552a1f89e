package steplist

import (
	"hash/fnv"
	"slices"
	"time"
)

// A Guess is one way to fit a saved list to code that has changed since. A name is *new* if the list lacks it. A message or a
// timer with a new name either stands in for a step of the list, as after a rename, or is an *extra* that the list has no step
// for, such as a further round trip. An extra is handled at once, as a part of the step that has caused it.
//
// A guess only picks among the steps that the [Freedoms] allow. So a wrong one can lose a failure, but can't invent one.
type Guess struct {
	// Seed tosses a coin for each new kind of message, which makes it an extra with a chance of Percent.
	Seed    uint64
	Percent uint64

	Soon time.Duration // a new timer is an extra if it is due sooner
	Lag  time.Duration // passes before each timer of the list

	// Patient lets a server finish a longer new wait too, if the next step has nothing to take before. Clients always do.
	Patient bool

	// Relative makes the time of a step count from the step before it, as if all earlier ones had been as punctual as they
	// were when the list was saved. A timer then fires when it is due today.
	Relative bool

	// Copies has the steps that were added to the list, each with the step that it repeats.
	Copies map[int]int

	// Script is nil unless a script takes the place of the list.
	Script *ScriptGuess
}

// A ScriptGuess is the part of a [Guess] that only a script needs. Unlike those of a list, its steps can't be read or edited
// before they are taken.
type ScriptGuess struct {
	Names []string // of the messages and timers that the script asks for

	// These are percentages: of the times for which the script waits, and of the random durations that it gives to nodes.
	Waits, Durations uint64

	// Loose varies single steps too: how long they wait, which of several messages they take, where they interrupt a handler,
	// and the random numbers that the script does not state.
	Loose bool
}

// IsExtra reports whether messages with a new name are extras.
func (g *Guess) IsExtra(name string) bool { return g.Toss(name)%100 < g.Percent }

// Toss returns a random number that depends on the seed and a name.
func (g *Guess) Toss(name string) uint64 {
	hash := fnv.New64a()
	hash.Write([]byte(name))
	// These multiplications spread each bit of the seed over the result, as in SplitMix64.
	mixed := (hash.Sum64() ^ g.Seed) * 0x9e3779b97f4a7c15
	return (mixed ^ mixed>>32) * 0xbf58476d1ce4e5b9 >> 32
}

// Scale returns a percentage of a duration, and at most the time at which every run ends.
func Scale(d time.Duration, percent uint64) time.Duration {
	p := time.Duration(percent)
	if p > 0 && d/100 > time.Duration(latest)/p {
		return time.Duration(latest)
	}
	return d/100*p + d%100*p/100
}

// IsDuration reports whether the answer to a choice is likely to be a random duration, such as a timeout. A choice does not
// say what it is for, but few numbers other than nanoseconds are in this range.
func IsDuration(domain string, value uint64) bool {
	return domain == "rand" && value >= uint64(time.Millisecond) && value <= uint64(time.Hour)
}

// ScaleDurations returns a copy of some draws, in which the random durations are changed to a percentage.
func ScaleDurations(draws []Draw, percent uint64) []Draw {
	draws = slices.Clone(draws)
	for i, d := range draws {
		if IsDuration(d.Domain, d.Value) {
			draws[i].Value = d.Value * percent / 100
		}
	}
	return draws
}
