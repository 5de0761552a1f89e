package doctor

import (
	"testing"
	"testing/synctest"
)

// WithStoppedClock runs f while package time's clock is stopped, and then exits
// the program. It is for a process that runs a [Batch]. Package synctest, which
// can stop the clock, only works inside a test, so f runs in one, and package
// testing prints a line to standard output.
func WithStoppedClock(f func()) {
	inside := func(t *testing.T) { synctest.Test(t, func(*testing.T) { f() }) }
	testing.Main(func(string, string) (bool, error) { return true, nil },
		[]testing.InternalTest{{Name: "stopped clock", F: inside}}, nil, nil)
}
