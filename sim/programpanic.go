//go:build linux && (amd64 || arm64)

package sim

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
)

// mayPanic reports whether a panic is no violation. Many programs panic on purpose when their disk fails. But an error
// of the runtime, such as a nil dereference, is a bug in the handling of that failure, unless the disk has returned
// wrong data without an error.
func (p *linuxProgram) mayPanic(ofRuntime bool) bool {
	switch {
	case p.process != nil:
		return false // the disks of clients have no faults
	case ofRuntime:
		return p.simulatedDisk().Corrupt()
	default:
		return p.hasBadDisk()
	}
}

// hasBadDisk reports whether the disk has returned an error to this process, or may have returned wrong data.
func (p *linuxProgram) hasBadDisk() bool { return p.failed || p.simulatedDisk().Corrupt() }

// excusePanic makes a panic that is no violation an ordinary exit with an error.
func (p *linuxProgram) excusePanic(value any, frames string) {
	p.exited = fmt.Errorf("panic: %v\n%s", value, frames)
	friend.Of(p.world).Count("", evidence.ExcusedPanics, 1)
}

// recovered judges a panic that has ended the handler of a request, and after which the program goes on.
func (p *linuxProgram) recovered(text string, ofRuntime bool, frames string) {
	w := p.world
	if p.mayPanic(ofRuntime) {
		p.Log("a handler has panicked, which the faults of the disk excuse: %s", text)
		friend.Of(w).Count("", evidence.ExcusedPanics, 1)
		return
	}
	// Middleware may recover a panic and raise it again. Only the first time has the stack of the mistake.
	if slices.ContainsFunc(w.violations, func(v Violation) bool { return v.Checker == recoveredPanic }) {
		return
	}
	w.Violate(recoveredPanic, panicFunction(frames), "a handler of %s (node %v) panicked: %s\n%s", p.name, p.id, text, frames)
}
