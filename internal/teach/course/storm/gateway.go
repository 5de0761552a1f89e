// Package storm is a lesson: gateways that don't keep an overloaded server overloaded.
package storm

import "time"

// Ask asks the server for a user, and reports whether there was an answer.
func (g *Gateway) Ask() bool {
	const tries = 3
	for i, wait := 0, 200*time.Millisecond; i < tries; i, wait = i+1, 2*wait {
		if g.try() {
			return true
		}
		g.Process.Sleep(wait) // also after the last try, since the next user's request is load too
	}
	return false
}
