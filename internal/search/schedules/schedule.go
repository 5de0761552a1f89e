package schedules

import (
	"fmt"
	"os"
	"strings"
)

// A Schedule is an order of goroutines: the longest waiting goes first, except for some choices.
type Schedule struct {
	Seed    uint64 // of what the program draws at random
	Bubble  bool   // the test was not written for a bubble, but runs in one
	Choices []Choice
}

// A Choice is an exception.
type Choice struct {
	goroutine, index uint64
	kind             kind
	answer           uint32
	Text             string // what it does, and where
}

// A kind is that of a choice. The numbers are those of the overlay.
type kind uint32

const (
	delay  kind = iota // at a scheduling point, a goroutine waits until the others have run
	wake               // a goroutine that could run waits until the others have run
	choose             // a select takes another case
	timer              // a timer fires after others of the same moment
	last               // a goroutine runs only when no other can
)

// zero is added to the kind of a recorded choice whose answer was 0.
const zero kind = 100

// version is that of the files that Format returns. Since version 2 the last line is "end", so that
// a truncated file is noticed.
const version = 2

// Format returns the text of a schedule for a file. Package testing reads it, with the overlay.
func (s *Schedule) Format() string {
	var b strings.Builder
	fmt.Fprintf(&b, "version %d\nseed %d\n", version, s.Seed)
	if s.Bubble {
		b.WriteString("bubble\n")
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

// writeTemporary writes the schedule to a temporary file.
func (s *Schedule) writeTemporary() (string, error) {
	file, err := os.CreateTemp("", "seedbed-schedule-*")
	if err != nil {
		return "", err
	}
	if _, err = file.WriteString(s.Format()); err != nil {
		file.Close()
		os.Remove(file.Name())
		return "", err
	}
	return file.Name(), file.Close()
}
