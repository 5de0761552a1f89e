//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"syscall"
	"time"
)

// This file serves a program that is not written in Go. Its stub keeps the threads, and the masks and handlers of signals.

// BeNative must precede the first call of such a program. The executable is a file of the installation.
func (k *Kernel) BeNative(executable string, files Installation) {
	const stackSize = 8 << 20 // which the stub gives the first thread
	k.installation = files
	k.process.executable = executable
	k.process.limits[syscall.RLIMIT_STACK].Cur = stackSize
	k.signals.native = true
	k.bootLength = 1000*time.Second + time.Microsecond // what the monotonic clock of the stub begins with
}

// A Signal is one that was sent to a native process.
type Signal struct {
	Number   syscall.Signal
	Sender   int  // the ID of a process, or 0 if it comes from outside of the machine
	ToCaller bool // it is for the thread whose call has raised it, and not for any thread

	Ended  bool               // it says that the sender, a child, has ended
	Status syscall.WaitStatus // with which it has
}

// HasSignals reports whether [Kernel.TakeSignals] would return any.
func (k *Kernel) HasSignals() bool { return len(k.signals.sent) > 0 }

// TakeSignals returns the signals that were sent to a native process since the last call.
func (k *Kernel) TakeSignals() []Signal {
	sent := k.signals.sent
	k.signals.sent = nil
	return sent
}

// Terminate ends a native process for a signal that it does not handle.
func (k *Kernel) Terminate(signal syscall.Signal) {
	k.signals.killed = fmt.Errorf("signal: %v", signal)
}
