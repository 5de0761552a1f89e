//go:build linux && (amd64 || arm64)

package sim

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/crashloop"
)

// mayPanic reports whether a panic is no violation. The disks of clients have no faults.
func (p *linuxProgram) mayPanic(ofRuntime bool) bool {
	return p.process == nil && p.diskFaults().ExcusesPanic(ofRuntime)
}

// diskFaults returns what the disk has done to this process.
func (p *linuxProgram) diskFaults() crashloop.Disk {
	return crashloop.Disk{Failed: p.failed, Corrupt: p.simulatedDisk().Corrupt()}
}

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
