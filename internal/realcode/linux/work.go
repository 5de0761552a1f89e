//go:build linux && (amd64 || arm64)

package linux

import "time"

// What stays inside a machine needs no network, but it needs the processor. If it took no time, a program that talks
// to itself or polls without end would stop the clock.
const (
	timePerTransfer = 5 * time.Microsecond
	timePerByte     = 2 * time.Nanosecond
	// workAhead is how much of that time may be owed before a goroutine waits for it. Each wait is an event of the
	// simulation, and short exchanges need none.
	workAhead = 5 * time.Millisecond
)

// work notes the time for one transfer of some bytes inside the machine.
func (k *Kernel) work(bytes int) {
	k.net.busyUntil = max(k.net.busyUntil, k.host.Elapsed()) + timePerTransfer + time.Duration(bytes)*timePerByte
}

// settle does what a call has left to do before it returns. BusyUntil is as it was before the call.
func (k *Kernel) settle(busyUntil time.Duration) {
	k.deliver()
	if s := k.net.lingering; s != nil {
		k.net.lingering = nil
		s.linger()
	}
	if k.net.busyUntil > busyUntil {
		if owed := k.net.busyUntil - k.host.Elapsed(); owed > workAhead {
			k.host.Sleep(owed)
		}
	}
}
