//go:build race && linux && (amd64 || arm64)

package web

import "seedbed.example/internal/realcode/machine"

// order is called before and after a request is recorded. Goroutines of a machine run one at a time, but the race detector
// knows that only of their system calls, which change the world too.
func (t *transport) order() {
	if insideRun(t.process) {
		machine.Order()
	}
}
