package engine

import (
	"cmp"
	"fmt"
	"strings"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/callstack"
)

// callLimit is the number of calls of the Env that a handler may make. No
// protocol needs as many, and an endless loop reaches it soon.
const callLimit = 1_000_000

// tallyEvents is the number of events before [Options.EventLimit] that are
// counted by node and kind, to report what the run was doing. With a low limit there are fewer.
const tallyEvents = 10_000

// A tally counts the last events before the limit.
type tally struct {
	from   uint64  // the first event that is counted
	counts tallies // nil until then
}

// tallies are numbers of events by node and kind.
type tallies map[string]int

// tick counts an event that a is about to handle, and stops the run at its event
// limit. For a function passed to World.At, a is nil.
func (w *World) tick(a *Actor, kind *Kind) {
	w.counts.Events++
	w.current.kind = kind
	if w.counts.Events >= w.tally.from {
		w.countLate(a, kind.Name)
	}
}

// countLate counts an event near the limit by node and kind.
func (w *World) countLate(a *Actor, what string) {
	if w.tally.counts == nil {
		w.tally.counts = make(tallies)
	}
	if a != nil {
		what = a.Name + ": " + what
	}
	w.tally.counts[what]++
	if w.counts.Events >= w.options.EventLimit {
		w.Violate("event limit", "", "%d events by virtual time %v without an end; most of the last were: %s",
			w.counts.Events, w.now, w.tally.counts.most())
	}
}

// most lists the three most frequent events.
func (t tallies) most() string {
	type entry struct {
		what  string
		times int
	}
	var entries []entry
	for what, times := range t { //seedbed:allow the entries are sorted below
		entries = append(entries, entry{what, times})
	}
	sorted.Func(entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(b.times, a.times), strings.Compare(a.what, b.what))
	})
	var parts []string
	for _, e := range entries[:min(3, len(entries))] {
		parts = append(parts, fmt.Sprintf("%s (%d times)", e.what, e.times))
	}
	return strings.Join(parts, ", ")
}

// Enter counts a call of the actor's code into the simulation. It interrupts handlers that exceed
// callLimit, and those that go on after they were interrupted.
func (a *Actor) Enter() {
	if a.calls++; a.calls > callLimit {
		a.refuse()
	}
}

// refuse interrupts a handler that has reached callLimit.
func (a *Actor) refuse() {
	w := a.world
	switch {
	case a.ending != running:
		a.leave(a.ending)
	case w.current.actor != a: // called by a test, not by a handler
		a.calls = 0
	default:
		w.Violate("event limit", "", "%s made more than %d calls in one handler at virtual time %v. Time passes only between handlers, and while a process waits, as in Sleep or Receive:\n%s",
			a.Name, callLimit, w.now, callstack.OfHandler(callstack.Callers(2)))
		a.leave(stopped)
	}
}
