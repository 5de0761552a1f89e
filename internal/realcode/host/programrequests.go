//go:build linux && (amd64 || arm64)

package host

import (
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/realcode/requests"
)

// observeRequests has the requests of a program added to the trace, if there is one.
//
// A trace with system calls has none. The doctor looks for the first event in which two such traces differ, and the event of
// a request also tells what has happened later.
func (p *linuxProgram) observeRequests() {
	w := p.host
	if w.Trace() == nil || w.Calls {
		return
	}
	if w.requests == nil {
		w.requests = requests.NewRecorder(requestTrace{w}, machine.NewHPACK)
	}
	p.kernel.ObserveTCP(w.requests.Observe)
}

// Encrypted implements [machine.System] and [child.System].
func (p *linuxProgram) Encrypted(tag, plaintext []byte) {
	if p.host.requests != nil {
		p.host.requests.Encrypted(tag, plaintext)
	}
}
