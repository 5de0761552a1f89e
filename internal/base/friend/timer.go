package friend

import "time"

// A Timer is what a recorded run knows of a timer that has fired.
type Timer struct {
	// Name is that of its function. For a process it is what that has waited in: "Call", "Receive", "Sleep", [DiskWait] or
	// [WorkloadWait].
	Name string
	Late time.Duration // on the clock of its node, which was paused or busy
	// Literal is set if its function has no name, so that Name is that of the function around it.
	Literal bool
}

// Names of timers that the code of a process has not set itself.
const (
	DiskWait     = "disk"
	WorkloadWait = "operation" // for the time of the next operation, or for another phase of the run
)

// Timeouts says how long the servers of a run wait before they give up on each other, as far as their timers show
// that. It is the zero value if they have set none.
type Timeouts struct {
	Timer       time.Duration // what was seen: the length of a timer, or of a series of ticks
	Least, Most time.Duration
}
