package figures

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim/history"
)

// A Meter is the observer that measures one run. Only a world with a budget or in a benchmark has one.
type Meter struct {
	*Figures
	world   *engine.World
	budgets []budget
	parts   map[part]int64 // of the totals

	planned int // operations
	began   time.Duration
	stop    func()              // ends the counting of messages; nil unless that is in progress
	called  []history.Operation // while it measured
}

// A part is the share of a total that one node has in one kind of message, or in one file.
type part struct{ total, what, node string }

// Of returns the meter of a world, or nil.
func Of(w *engine.World) *Meter { return engine.Attached[Meter](w) }

// Attach gives a world a meter, unless it has one, and returns the meter.
func Attach(w *engine.World) *Meter {
	m := Of(w)
	if m == nil {
		m = &Meter{Figures: New(), world: w, parts: make(map[part]int64)}
		w.Attach(m)
	}
	return m
}

// Begin begins to measure a run whose workload has a number of operations, as far as that is known.
func (m *Meter) Begin(planned int) {
	m.runs, m.began, m.planned = 1, m.world.Now(), planned
	m.totals[messages], m.totals[bytes], m.totals[syncs] = 0, 0, 0
	m.countSyncs(-1) // End adds all that the disks have ever made
	m.stop = m.world.Observe(engine.Sent, m)
}

// Observe implements [engine.Observer] for a message that is sent.
func (m *Meter) Observe(e engine.Event) {
	p := e.Packet
	if p.From.Node() == p.To.Node() { // it does not use the network
		return
	}
	m.count(part{messages, p.Kind.Full, e.Actor.Name}, 1)
	m.count(part{bytes, p.Kind.Full, e.Actor.Name}, int64(watch.SizeOf(e.Value)))
	if m.totals[messages]%leastStorm == 0 {
		m.stopStorm()
	}
}

func (m *Meter) count(p part, n int64) {
	m.totals[p.total] += n
	m.parts[p] += n
}

func (m *Meter) countSyncs(sign int64) {
	for _, a := range m.world.Actors() {
		if a.UsedDisk() == nil {
			continue
		}
		byFile := a.UsedDisk().Syncs()
		for _, file := range sorted.Keys(byFile) {
			m.count(part{syncs, file, a.Name}, sign*byFile[file])
		}
	}
}

// End ends the measurement, if that is in progress. The figures of the test can still be added.
func (m *Meter) End(isAnswered func(*history.Operation) bool) {
	if m.stop == nil {
		return
	}
	m.stop()
	m.stop = nil
	m.countSyncs(+1)
	for _, op := range m.world.History().Operations() {
		if op.Call >= m.began {
			m.called = append(m.called, op)
		}
	}
	m.measureOperations(isAnswered)
}

// Measure is scenarios.Measure, which has its documentation.
func Measure(w *engine.World, name string, value int64) {
	of, isTotal := strings.CutSuffix(name, "/op")
	isTaken := slices.Contains([]string{"", "ns", "B", "allocs", messages, bytes, syncs, unanswered, latency, recovery}, of)
	if isTaken || strings.Contains(of, "/") || strings.ContainsFunc(of, unicode.IsSpace) {
		panic(fmt.Sprintf(`Measure(%q): want a name of your own without spaces, such as "retries/op" or "lag-ns"`, name))
	}
	m := Of(w)
	if m == nil || w.Muted() {
		return
	}
	node, handled, now := "the test", "no handler", w.Now()
	a := w.Handling()
	if a != nil {
		node, handled, now = a.Name, w.Handled().Full, a.LocalNow()
	}
	if isTotal {
		m.count(part{of, handled, node}, value)
	} else {
		m.samples[of] = append(m.samples[of], sample{value, now})
	}
}
