//go:build linux && (amd64 || arm64)

package sim

import (
	"seedbed.example/internal/guest/machine"
	"seedbed.example/internal/guest/requests"
)

// observeRequests has the requests of a program added to the trace, if there is one.
//
// A trace with system calls has none. The doctor looks for the first event in which two such traces differ, and the event of
// a request also tells what has happened later.
func (p *linuxProgram) observeRequests() {
	w := p.world
	if w.trace == nil || w.options.Calls {
		return
	}
	if w.requests == nil {
		w.requests = requests.NewRecorder(requestTrace{w}, machine.NewHPACK)
	}
	p.kernel.ObserveTCP(w.requests.Observe)
}

// Encrypted implements [machine.System] and [child.System].
func (p *linuxProgram) Encrypted(tag, plaintext []byte) {
	if p.world.requests != nil {
		p.world.requests.Encrypted(tag, plaintext)
	}
}
