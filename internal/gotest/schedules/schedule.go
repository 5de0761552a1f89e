package schedules

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/origin"
)

// A Schedule is an order of goroutines: the longest waiting goes first, except for some choices.
type Schedule struct {
	Seed    uint64 // of what the program draws at random
	Bubble  Bubble
	Choices []Choice
	Origin  origin.Origin // only of a schedule that is saved

	start           time.Time     // of the clock, unless the test has its own bubbles
	zone            string        // the local one, as in TZ, if the failure depends on the start
	parallel        []string      // the tests that run together; none if one runs alone
	ordered         bool          // they begin in this order, and need not be parallel ones
	subtests, specs []string      // that are left out
	limit, timeout  time.Duration // of work, 0 for none, and of virtual time
	pace            pace          // of its work
	cpu             int           // GOMAXPROCS, if -cpu is set
	race            bool          // only the race detector sees its failure
	leak            string        // how a goroutine waits that the test must not leave behind
}

// A Bubble is the way in which a test gets into one. The words are those of the file.
type Bubble string

// The ways.
const (
	OfItsOwn  Bubble = ""        // it calls synctest.Test
	OfProcess Bubble = "process" // the whole process is one
	OfTest    Bubble = "bubble"  // it is put into one, and init and TestMain stay outside
)

// defaultTimeout is that of a file without the line "limit".
const defaultTimeout = 10 * time.Minute

// A Choice is an exception.
type Choice struct {
	goroutine, index uint64
	kind             kind
	answer           uint32
	Text             string // what it does, and where
}

// A kind is that of a choice. The numbers, from 0, are those of the overlay and of saved schedules.
type kind uint32

const (
	delay  kind = iota // at a scheduling point, a goroutine waits until the others have run
	wake               // a goroutine that could run waits until the others have run
	choose             // a select takes another case
	timer              // a timer fires after others of the same moment
	last               // a goroutine runs only when no other can
	split              // a read from a connection ends with a segment
	pool               // a sync.Pool drops its items (answer 1), or returns an older one
	port               // a socket gets a lower port than the next (answer 1), or reuses one
	kinds              // their number
)

// stall is the answer to a delay with which a goroutine waits until all others are blocked. The answer 1 lets each run
// once, and those in between are pauses of 1, 2, 4, … µs.
const stall = 19

// The answers to a delay that suspend the whole process, for as long as the pauses from 2 to 18 take.
const shortestSuspension, longestSuspension = stall + 1, stall + 17

// is reports whether an event has made the choice.
func (c Choice) is(e event) bool {
	return e.answer != 0 && c.goroutine == e.goroutine && c.index == e.index && c.kind == e.kind
}

// suspends reports whether a choice lets time pass in which no goroutine runs.
func (c Choice) suspends() bool { return c.kind == delay && c.answer >= shortestSuspension }

// pause returns how much time a choice takes.
func (c Choice) pause() time.Duration {
	if c.suspends() {
		return time.Microsecond << (c.answer - shortestSuspension)
	}
	if c.kind != delay || c.answer < 2 || c.answer == stall {
		return 0
	}
	return time.Microsecond << (c.answer - 2)
}

// reorders reports whether a choice changes nothing but the order of what happens.
func (c Choice) reorders() bool { return c.pause() == 0 && c.kind != pool && c.kind != port }

// zero is added to the kind of a recorded choice whose answer was 0.
const zero kind = 100

// The kinds of events that are no choices.
const (
	newSecond = zero + kinds + iota // the first reading of the clock in another second
	iterates                        // the first iteration over a map at a call site, which is its index
)

// version is that of the files that Format returns. Since version 2 the last line is "end", so that
// a truncated file is noticed.
const version = 8

// Format returns the text of a schedule for a file. Package testing reads it, with the overlay.
func (s *Schedule) Format() string {
	var b strings.Builder
	fmt.Fprintf(&b, "version %d\nseed %d\n", version, s.Seed)
	if s.Origin.Platform != "" {
		fmt.Fprintf(&b, "platform %s\n", s.Origin.Platform)
	}
	if s.Origin.Sources != "" {
		fmt.Fprintf(&b, "sources %s\n", s.Origin.Sources)
	}
	if s.Bubble != OfItsOwn {
		fmt.Fprintf(&b, "%s %s\n", s.Bubble, s.start.UTC().Format(time.RFC3339Nano))
	}
	if s.zone != "" {
		fmt.Fprintf(&b, "zone %s\n", s.zone)
	}
	for _, test := range s.parallel {
		if s.ordered {
			fmt.Fprintf(&b, "test %s\n", test)
		} else {
			fmt.Fprintf(&b, "parallel %s\n", test)
		}
	}
	for _, name := range s.subtests {
		fmt.Fprintf(&b, "skip %s\n", quote(name))
	}
	for _, name := range s.specs {
		fmt.Fprintf(&b, "skip-spec %s\n", quote(name))
	}
	if s.limit != 0 || s.timeout != defaultTimeout {
		fmt.Fprintf(&b, "limit %v %v\n", s.limit, s.timeout)
	}
	if s.pace.work > 1 {
		fmt.Fprintf(&b, "pace %d\n", s.pace.work)
	}
	if s.pace.spin > 1 {
		fmt.Fprintf(&b, "spin-pace %d\n", s.pace.spin)
	}
	if s.cpu != 0 {
		fmt.Fprintf(&b, "cpu %d\n", s.cpu)
	}
	if s.race {
		b.WriteString("race\n")
	}
	if s.leak != "" {
		fmt.Fprintf(&b, "leak %s\n", s.leak)
	}
	for _, c := range s.Choices {
		fmt.Fprintf(&b, "%d %d %d %d", c.goroutine, c.index, c.kind, c.answer)
		if c.Text != "" {
			fmt.Fprintf(&b, " # %s", strings.Join(strings.Fields(c.Text), " "))
		}
		b.WriteByte('\n')
	}
	b.WriteString("end\n")
	return b.String()
}

// quote returns a name as a string of Go, without the character that begins a comment.
func quote(name string) string { return strings.ReplaceAll(strconv.Quote(name), "#", `\x23`) }
