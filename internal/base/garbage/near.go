package garbage

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// CollectNear suits the garbage collector to a program that builds large data and leaves little garbage. By default
// it marks all data again whenever the heap has doubled, which wastes time while that is small, and memory when it is
// large. Until stop is called, the heap may instead grow to five times its live size as long as that is below a number
// of bytes, and beyond them by a fifth. If the variable GOGC is set, nothing changes.
func CollectNear(bytes uint64) (stop func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	p := &pacer{bytes: bytes}
	before := debug.SetGCPercent(mostGrowth)
	p.adjust()
	return func() {
		p.mutex.Lock()
		defer p.mutex.Unlock()
		p.stopped = true
		debug.SetGCPercent(before)
	}
}

// The limits of the growth of the heap, in percent.
const leastGrowth, mostGrowth = 20, 400

type pacer struct {
	bytes   uint64
	mutex   sync.Mutex
	stopped bool
}

// adjust sets the growth until the next collection, and is called again after it.
func (p *pacer) adjust() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.stopped {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(growth(live[0].Value.Uint64(), p.bytes))
	runtime.AddCleanup(new(*int), (*pacer).adjust, p) // an object with a pointer shares its memory with no other
}

func growth(live, bytes uint64) (percent int) {
	return max(leastGrowth, int(min(100*bytes/max(live, 1), 100+mostGrowth))-100)
}
