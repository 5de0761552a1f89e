// Package crashloop has the facts that show whether a program keeps exiting, and whether something excuses that or a panic.
// Package host keeps a [Record] of each machine, and judges it.
package crashloop

import (
	"fmt"
	"slices"
	"time"
)

// A Record is what is known of the starts and exits of a machine's program.
type Record struct {
	Began       time.Duration // the last start
	Ended       bool          // it has ended without an error
	Failures    int           // exits with an error since it last did so
	Last        Exit          // the last of those
	Starts      int
	Longest     time.Duration // of the starts that have ended with an error
	FailedFirst bool          // the very first start has, so no crash or stop came before

	// Brief is the output of a binary that has ended without an error in the moment when the world began, and else nil.
	Brief fmt.Stringer

	DiskFailed bool  // the disk has returned an error in any start
	Damaged    bool  // such an error has lost data that was written
	HadClient  bool  // a client has sent it a packet
	Peers      []int // the other servers to which it has sent packets, by their numbers
}

// An Exit is an exit of a program with an error.
type Exit struct {
	At     time.Duration
	Reason error
	Output fmt.Stringer // its last lines
	Cause  string       // the text of its panic, or else its last line and its status

	DiskFailed   bool     // the disk has returned an error since the start
	Orphan       bool     // it has tried to reach a program that had ended, and may need that one
	MissingCalls []string // the system calls that it has made, and that the simulated Linux lacks

	lasted time.Duration // since the start
}

// Fail adds an exit with an error.
func (r *Record) Fail(e Exit) {
	e.lasted = e.At - r.Began
	r.Failures++
	r.Last = e
	r.Longest = max(r.Longest, e.lasted)
	r.FailedFirst = r.FailedFirst || r.Starts == 1
}

// StartTime is how long a program counts as starting.
const StartTime = time.Second

// NeverLasted reports whether the program has exited with an error, and each time while it was starting.
func (r *Record) NeverLasted() bool { return r.Failures > 0 && r.Longest < StartTime }

// Contact notes that the program has sent a packet to a server.
func (r *Record) Contact(server int) {
	if !slices.Contains(r.Peers, server) {
		r.Peers = append(r.Peers, server)
	}
}

// Looping reports whether the program is in a crash loop now: it has exited again and again, and the next exit is not
// overdue. RestartAfter is how long it stays down after each.
func (r *Record) Looping(now, restartAfter time.Duration) bool {
	const leastExits = 3
	return r.Failures >= leastExits && now-r.Last.At <= 2*(restartAfter+r.Last.lasted)
}
