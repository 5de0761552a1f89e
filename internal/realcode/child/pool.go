//go:build linux && (amd64 || arm64)

package child

import (
	"sync"

	"seedbed.example/internal/base/testinputs"
)

// pool has the processes that wait for another life.
var pool struct {
	sync.Mutex
	keepers int
	idle    []*process // the longest waiting first
}

const (
	// mostLives limits what the Go runtime of a process keeps of its lives, such as the types that they made.
	mostLives = 500
	// mostIdle limits the memory of the pool.
	mostIdle = 32
)

// Keep lets processes wait for another life, until all who have called it have released them. Then they end.
func Keep() (release func()) {
	pool.Lock()
	defer pool.Unlock()
	pool.keepers++
	return sync.OnceFunc(func() {
		testinputs.Recheck() // the binaries of these runs may be older than their sources by now
		pool.Lock()
		defer pool.Unlock()
		if pool.keepers--; pool.keepers == 0 {
			for _, p := range pool.idle {
				p.retire()
			}
			pool.idle = nil
		}
	})
}

// takeIdle returns a process of a binary that waits, or nil. It takes the one that has run last, whose memory is most
// likely in the processor's caches.
func takeIdle(b *Binary) *process {
	pool.Lock()
	defer pool.Unlock()
	for i := len(pool.idle) - 1; i >= 0; i-- {
		if p := pool.idle[i]; p.binary == b {
			pool.idle = append(pool.idle[:i], pool.idle[i+1:]...)
			return p
		}
	}
	return nil
}

// rest is called when the life of a process is over.
func (p *process) rest() {
	pool.Lock()
	defer pool.Unlock()
	if pool.keepers == 0 || !p.binary.reusable || p.lives >= mostLives {
		p.retire()
		return
	}
	if pool.idle = append(pool.idle, p); len(pool.idle) > mostIdle {
		pool.idle[0].retire()
		pool.idle = pool.idle[1:]
	}
}

// retire ends a process that waits for the parent.
func (p *process) retire() {
	p.saveCoverage()
	p.close()
}
