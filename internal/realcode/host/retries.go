//go:build linux && (amd64 || arm64)

package host

import "time"

// retries count the calls of a program that its disk has failed in quick succession.
type retries struct {
	count int
	last  time.Duration
}

// slowRetries lets a failed call take time if the program keeps repeating such calls. They take none otherwise, so a
// fault would never end for goroutines that wake each other to retry.
func (p *linuxProgram) slowRetries() {
	const quick, many = time.Millisecond, 100
	r, now := &p.retries, p.LocalNow()
	if now-r.last > 2*quick {
		r.count = 0
	}
	if r.count, r.last = r.count+1, now; r.count > many {
		p.sleep(quick)
	}
}
