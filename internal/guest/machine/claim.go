package machine

import (
	"fmt"
	"sync/atomic"
	"syscall"
)

// A Claim says whether a run has or awaits the machines of this process. A run that never ends keeps them, and the others
// would wait for it in vain. Any goroutine may call its methods.
type Claim struct {
	waits atomic.Bool
	stuck atomic.Pointer[error]
}

// holder is the claim of the run between [Begin] and [End].
var holder atomic.Pointer[Claim]

// GiveUp says why the run is not expected to end.
func (c *Claim) GiveUp(why error) { c.stuck.Store(&why) }

// Blocked returns an error if the run waits for one that has been given up. It does not wrap the other run's error.
func (c *Claim) Blocked() error {
	if why := Stuck(); why != nil && c.waits.Load() {
		return fmt.Errorf("no run with machines can begin in this process, because an earlier one does not end: %v", why)
	}
	return nil
}

// Stuck returns why the run that has the machines was given up, or nil.
func Stuck() error {
	if c := holder.Load(); c != nil {
		if why := c.stuck.Load(); why != nil {
			return *why
		}
	}
	return nil
}

// warnOfWaiting says that a run has waited long for the machines. The programs of another run go on meanwhile, so
// os.Stderr may be the file of one of them, whose lock would be exchanged in the middle of a write.
func warnOfWaiting() {
	const text = "seedbed: a world with machines waits until another one in this process is closed\n"
	_, _ = syscall.Write(syscall.Stderr, []byte(text)) // there is no other place to report an error
}
