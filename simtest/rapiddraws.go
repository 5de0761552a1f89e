package simtest

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/store"
)

// Rapid's own files hold its random numbers by position, so one more draw gives all later ones other values. A repro file
// has the label and the value of each draw, and this file finds the numbers with which today's generators give those.
// No value is ever put in from outside, so each world is one that rapid could draw today.

// A drawer calls the function that was given to [RapidRun], outside of rapid's search.
type drawer struct {
	t    *testing.T
	draw func(*rapid.T) World
}

// call draws from some numbers, and returns the draws that were made. If they lead to a world, it passes that to use,
// before the cleanups of the function run. Use may be nil.
func (d drawer) call(numbers []uint64, use func(World)) (draws []store.Draw) {
	var thrown any
	input := &tape{numbers: numbers, ofWorld: make([]bool, len(numbers))}
	input.play(d.t, func(rt *rapid.T) {
		log := &drawLog{tape: newTape(rt)}
		if log.tape != nil {
			redirectLog(rt, log)
		}
		world := d.worldOrNil(rt)
		draws = log.draws
		if world != nil && use != nil {
			defer func() { thrown = recover() }() // or the tape would hide it
			use(world)
		}
	})
	if thrown != nil {
		panic(thrown)
	}
	return draws
}

// worldOrNil returns nil if the function skips or fails, or if one of its generators refuses the numbers.
func (d drawer) worldOrNil(rt *rapid.T) World {
	defer func() { _ = recover() }()
	world := d.draw(rt)
	if rt.Failed() {
		return nil
	}
	return world
}

// A drawLog collects the draws that rapid logs, each with the numbers that it has taken from a tape.
type drawLog struct {
	tape  *tape
	taken int // by the draws so far
	draws []store.Draw
}

// address matches a pointer or a function in a printed value. It is another one in each process.
var address = regexp.MustCompile(`\)\(0x[0-9a-f]+\)`)

func (l *drawLog) Write(entry []byte) (int, error) {
	label, value, isDraw := loggedDraw(entry)
	if !isDraw {
		return len(entry), nil
	}
	value = redact.Text(address.ReplaceAllString(value, ")(...)"))
	end := l.tape.position()
	l.draws = append(l.draws, store.Draw{Label: label, Value: value, Numbers: l.tape.numbers[l.taken:end]})
	l.taken = end
	return len(entry), nil
}

// loggedDraw reads an entry of rapid's log.
func loggedDraw(entry []byte) (label, value string, isDraw bool) {
	draw, isDraw := strings.CutPrefix(strings.TrimSpace(string(entry)), "[rapid] draw ")
	label, value, _ = strings.Cut(draw, ": ")
	return label, value, isDraw
}

// A fit is a series of today's draws, which follows the saved ones as far as it can.
type fit struct {
	draws   []store.Draw
	unsaved []store.Draw // those of the draws whose label or value the file lacks
	unused  []store.Draw // the saved ones whose label or value was not drawn
}

// numbersOf returns the numbers from which some draws are made again.
func numbersOf(draws []store.Draw) (numbers []uint64) {
	for _, draw := range draws {
		numbers = append(numbers, draw.Numbers...)
	}
	return numbers
}

// fit gives each draw the value of the next saved one with its label. The others take their numbers from free.
func (d drawer) fit(saved []store.Draw, free []uint64) fit {
	const mostDraws = 1000 // a loop may draw until it gets a value that these numbers never give
	var f fit
	left := slices.Clone(saved)
	for len(f.draws) < mostDraws {
		// Rapid tells the label only after the draw.
		draw, ok := d.next(f.draws, free)
		if !ok {
			break
		}
		free = free[min(len(draw.Numbers), len(free)):]

		i := slices.IndexFunc(left, func(s store.Draw) bool { return s.Label == draw.Label })
		found := false
		if i >= 0 {
			draw, found = d.nextLike(f.draws, left[i], draw)
			if !found {
				f.unused = append(f.unused, left[i])
			}
			left = slices.Delete(left, i, i+1)
		}
		if !found {
			f.unsaved = append(f.unsaved, draw)
		}
		f.draws = append(f.draws, draw)
	}
	f.unused = append(f.unused, left...)
	return f
}

// next returns the draw that follows some others, and takes these numbers. It reports false if there is none.
func (d drawer) next(before []store.Draw, numbers []uint64) (store.Draw, bool) {
	draws := d.call(append(numbersOf(before), numbers...), nil)
	if len(draws) <= len(before) {
		return store.Draw{}, false
	}
	return draws[len(before)], true
}

// nextLike looks for numbers with which the next draw has a saved value. If it finds none, it returns otherwise.
func (d drawer) nextLike(before []store.Draw, saved, otherwise store.Draw) (_ store.Draw, found bool) {
	// The saved numbers do, unless the generator has changed. Rapid has shrunk the value, and prefers small ones, so random
	// numbers soon give it too.
	const tries = 1000
	numbers := saved.Numbers
	for try := range uint64(tries) {
		draw, ok := d.next(before, numbers)
		if ok && draw.Value == saved.Value {
			return draw, true
		}
		numbers = randomNumbers(try, 2*len(saved.Numbers)+8) // a generator rejects some
	}
	return otherwise, false
}

// randomNumbers returns the first numbers of a seed.
func randomNumbers(seed uint64, count int) []uint64 {
	source := rand.NewPCG(seed, 0)
	numbers := make([]uint64, count)
	for i := range numbers {
		numbers[i] = source.Uint64()
	}
	return numbers
}

// fits returns the ways to draw a saved world today, the likeliest first. There is only one if the file decides all draws.
func (d drawer) fits(saved []store.Draw) []fit {
	const otherWays, freeNumbers = 40, 256
	var fits []fit
	add := func(f fit) {
		sameValue := func(a, b store.Draw) bool { return a.Value == b.Value }
		isKnown := slices.ContainsFunc(fits, func(other fit) bool { return slices.EqualFunc(f.draws, other.draws, sameValue) })
		if !isKnown && d.hasWorld(f) {
			fits = append(fits, f)
		}
	}

	least := d.fit(saved, nil) // zeros give the least values, which mostly turn a new feature off
	if len(least.unsaved) > 0 && len(least.unused) > 0 {
		add(d.fit(relabeled(least), nil))
	}
	add(least)
	if len(least.unsaved) == 0 && len(fits) > 0 {
		return fits
	}

	// The values that were found come first, with today's numbers, so that they are not searched for again.
	known := slices.DeleteFunc(slices.Clone(least.draws), func(draw store.Draw) bool { return hasLabel(least.unsaved, draw.Label) })
	notReached := slices.DeleteFunc(slices.Clone(least.unused), func(draw store.Draw) bool { return hasLabel(least.unsaved, draw.Label) })
	for seed := range uint64(otherWays) {
		add(d.fit(slices.Concat(known, notReached), randomNumbers(seed, freeNumbers)))
	}
	return fits
}

func (d drawer) hasWorld(f fit) (has bool) {
	d.call(numbersOf(f.draws), func(World) { has = true })
	return has
}

func hasLabel(draws []store.Draw, label string) bool {
	return slices.ContainsFunc(draws, func(draw store.Draw) bool { return draw.Label == label })
}

// relabeled guesses that labels were renamed. It returns the draws of a fit, in which the unused values take the places of the
// unsaved ones, in order.
func relabeled(f fit) []store.Draw {
	draws, unused := slices.Clone(f.draws), f.unused
	for i, draw := range draws {
		if len(unused) > 0 && hasLabel(f.unsaved, draw.Label) {
			draws[i].Value, draws[i].Numbers = unused[0].Value, unused[0].Numbers
			unused = unused[1:]
		}
	}
	return draws
}
