package machine

import (
	"fmt"
	"sync/atomic"
	"syscall"
)

// A Claim says whether a run has or awaits the machines of this process. A run that never ends keeps them, and the others
// would wait for it in vain. Any goroutine may call its methods.
type Claim struct {
	waits   atomic.Bool
	watched atomic.Bool
	stuck   atomic.Pointer[error]
}

// holder is the claim of the run between [Begin] and [End].
var holder atomic.Pointer[Claim]

// Watch says that a watchdog looks after the run.
func (c *Claim) Watch() { c.watched.Store(true) }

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

// builds counts the beginnings and ends of builds.
var builds atomic.Int64

// Building says that the current run builds a program until done is called. Runs that wait for it then don't warn that
// it was left open.
func Building() (done func()) {
	builds.Add(1)
	return func() { builds.Add(1) }
}

// mayBeLeftOpen reports whether a run that began to wait at this count of builds may wait for a world that nobody will
// close. The run of a search is only slow, however long it takes: it closes its world, or its watchdog reports it.
func mayBeLeftOpen(buildsBefore int64) bool {
	other := holder.Load()
	if other == nil || other.watched.Load() {
		return false
	}
	hasBuilt := buildsBefore%2 != 0 || builds.Load() != buildsBefore
	return !hasBuilt
}

// warnOfWaiting says that a run has waited long for the machines. The programs of another run go on meanwhile, so
// os.Stderr may be the file of one of them, whose lock would be exchanged in the middle of a write.
func warnOfWaiting() {
	const text = "seedbed: a world with machines waits until another one in this process is closed\n"
	_, _ = syscall.Write(syscall.Stderr, []byte(text)) // there is no other place to report an error
}
