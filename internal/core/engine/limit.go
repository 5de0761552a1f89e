package engine

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/callstack"
)

// These limits stop a system that runs away, long before it has taken all memory or reached [Options.EventLimit]. A higher
// event limit than the default raises those on what is pending, up to ten times, and lifts burstLimit.
const (
	callLimit    = 1_000_000 // calls of the Env by one handler
	bytesPerCall = 128       // a write counts once more for so many bytes, or a part of them

	pendingLimit = 1_000_000 // messages in flight, and likewise timers
	perActor     = 2000      // is added, so that a thousand nodes can all send to each other

	burstLimit = 2_000_000 // events within burstTime
	burstTime  = 10 * time.Millisecond

	// Messages multiply if their handlers have made them more at stormChecks checks in a row, and by stormFactor in all.
	// That differs from a large batch and from the backlog of a slow node, and so has a lower limit.
	stormLimit  = 200_000
	perPair     = 100 // times the square of the number of actors is added to this limit and to burstLimit
	stormChecks = 8
	stormFactor = 16
)

const (
	checkEvery  = 1009    // events; a prime, so that the checks don't always meet the same step of a cycle
	tallyEvents = 10_000  // are counted by node and kind before a limit on events ends the run; fewer if that is low
	manyPending = 1 << 16 // messages or timers
	lowering    = 100     // see [World.LowerLimits]
)

// A Runaway is a violation of one of those limits, or of an event limit that takes long to reach.
type Runaway struct {
	Onset   uint64 // the number of the event at which it began, as far as that is known
	Message string
	Long    bool // only the event limit has stopped it

	inHandler bool
}

// limits is what a world knows in order to enforce them.
type limits struct {
	next      uint64 // the event at which checkLimits is called
	headStart int    // the calls with which a handler begins
	lowered   bool
	timerRoom uint64 // for stopped timers, beyond the limit on pending ones

	last       checkpoint
	burst      checkpoint // the first within burstTime of the last
	rising     int        // at how many checks in a row messages have multiplied
	risingFrom int        // how many there were at the first of those
	calm       uint64     // the last check at which nothing was suspicious

	end   uint64  // the event at which the run is stopped
	tally tallies // of the events just before that; nil until then
	found *Runaway

	sample    tallies // of the events at the checks of a long run: see [World.Busiest]
	otherWork uint64  // see [World.AddWork]

	foreseen     *Runaway // see [World.CutShort]
	pendingAtEnd int      // messages and timers, at its onset
}

// A checkpoint is the state of a run at a check.
type checkpoint struct {
	events   uint64
	at       time.Duration
	messages int // in flight, or in inboxes
}

// LowerLimits divides the limits by a hundred, before the world runs. It then shows cheaply whether it may run away.
func (w *World) LowerLimits() {
	l := &w.limits
	l.lowered, l.headStart = true, callLimit-callLimit/lowering
	l.end = min(l.end, max(l.end, DefaultEventLimit)/lowering)
}

// CutShort makes a world that is known to run away stop soon after the onset, so that its trace has a useful size.
func (w *World) CutShort(known *Runaway) {
	l := &w.limits
	l.foreseen, l.end = known, min(known.Onset, DefaultEventLimit/lowering)
}

// Runaway returns the one that has stopped the run, or nil.
func (w *World) Runaway() *Runaway { return w.limits.found }

// stopRunaway records the violation of a limit.
func (w *World) stopRunaway(r Runaway) {
	if known := w.limits.foreseen; known != nil {
		r = *known
	}
	if len(w.violations) == 0 {
		w.limits.found = &r
	}
	w.Violate(checkname.EventLimit, "", "%s", r.Message)
}

// forgetRunaway frees what a runaway has piled up, since the results of several such runs are kept until the report.
func (w *World) forgetRunaway() {
	w.inFlight, w.timers = slab[Packet]{}, slab[*Timer]{}
	for _, a := range w.Actors() {
		a.inbox, a.disk, a.watchedDisk = ring[entry]{}, nil, watchedDisk{}
	}
}

// scaled returns a limit as it applies to this world.
func (w *World) scaled(limit int) uint64 {
	const mostFactor = 10
	scaled := uint64(limit) * min(max(w.options.EventLimit/DefaultEventLimit, 1), mostFactor)
	if w.limits.lowered {
		return scaled / lowering
	}
	return scaled
}

// tick counts an event that a is about to handle, which may be that of a timer. For a function passed to World.At, a is nil.
func (w *World) tick(a *Actor, kind *Kind, t *Timer) {
	w.counts.Events++
	w.current.kind = kind
	if w.counts.Events >= w.limits.next {
		w.checkLimits(a, t)
	}
}

// notePending is called with the number of a new packet or timer. A few handlers can make millions between two checks.
func (w *World) notePending(ref uint32) {
	if ref >= manyPending {
		w.makeRoom()
	}
}

// makeRoom brings the next check forward, and lets large tables grow in few steps. Append would leave five times their
// size as garbage.
func (w *World) makeRoom() {
	w.limits.next = 0
	w.inFlight.values, w.queue.heap = withRoom(w.inFlight.values), withRoom(w.queue.heap)
	w.timers.values, w.agenda.heap = withRoom(w.timers.values), withRoom(w.agenda.heap)
}

func withRoom[T any](table []T) []T {
	const spare = 2 // a message can be duplicated
	if len(table) < manyPending || len(table)+spare <= cap(table) {
		return table
	}
	return append(make([]T, 0, 4*len(table)), table...)
}

// checkLimits stops a run that has exceeded a limit, and says when to look again.
func (w *World) checkLimits(a *Actor, t *Timer) {
	l, events := &w.limits, w.counts.Events
	if events >= l.last.events+checkEvery {
		w.checkGrowth(a != nil && t == nil)
		w.sampleEvent(a, t)
	}
	w.checkPending()
	l.next = l.last.events + checkEvery

	tallyFrom := l.end - min(tallyEvents, l.end/10)
	switch {
	case events < tallyFrom:
		l.next = min(l.next, tallyFrom)
	case l.foreseen != nil:
		l.next = events + 1
		w.endTrace()
	default:
		l.next = events + 1
		w.countLate(a, t)
	}
}

// checkGrowth compares the run with its last check.
func (w *World) checkGrowth(inMessage bool) {
	l, actors := &w.limits, len(w.Actors())
	last, now := l.last, checkpoint{w.counts.Events, w.now, w.inFlight.len()}
	l.last = now

	l.rising++
	if !inMessage || now.messages-last.messages < checkEvery/2 {
		l.rising = 0
	}
	if l.rising == 1 { // what came before may have been a batch
		l.risingFrom = now.messages
	}
	multiply := l.rising >= stormChecks && now.messages > stormFactor*l.risingFrom || l.rising > 0 && l.lowered
	if multiply && uint64(w.queue.len()) > w.scaled(stormLimit+perPair*actors*actors) {
		w.stopRunaway(Runaway{Onset: l.calm, Message: fmt.Sprintf("messages multiply: %s are in flight, and their handlers keep sending more; most are: %s",
			prose.Large(now.messages), w.tallyPackets().most())})
	}

	if now.at-l.burst.at > burstTime && l.tally == nil {
		l.burst = now
	}
	isBurst := now.events-l.burst.events > w.scaled(burstLimit+perPair*actors*actors)
	if isBurst && w.options.EventLimit <= DefaultEventLimit {
		l.end = min(l.end, now.events+checkEvery)
	}
	if l.rising == 0 && now.at-last.at > burstTime {
		l.calm = now.events
	}
}

// checkPending stops a run with too many messages or timers.
func (w *World) checkPending() {
	l := &w.limits
	most := w.scaled(pendingLimit + perActor*len(w.Actors()))
	switch {
	case len(w.violations) > 0:
	case uint64(w.inFlight.len()) > most:
		w.stopRunaway(Runaway{Onset: l.calm, Message: fmt.Sprintf("more than %s messages are in flight or wait for their receivers; most are: %s",
			prose.Large(most), w.tallyPackets().most())})
	case w.hasMoreTimersThan(most):
		latest := make(tallies)
		for _, t := range w.timers.values[len(w.timers.values)-checkEvery:] {
			latest[t.describe()]++
		}
		w.stopRunaway(Runaway{Onset: l.calm, Message: fmt.Sprintf("more than %s timers are pending; most of the last were: %s",
			prose.Large(most), latest.most())})
	}
}

// hasMoreTimersThan reports whether too many timers are armed. A stopped timer normally keeps its event until that is due.
// With lowered limits it counts too, since such a world must handle the same events as one with the usual limits.
func (w *World) hasMoreTimersThan(most uint64) bool {
	l := &w.limits
	if uint64(w.timers.len()) <= most+l.timerRoom {
		return false
	}
	if !l.lowered {
		w.dropStoppedTimers()
		l.timerRoom = most / 4 // so that this stays rare
	}
	return uint64(w.timers.len()) > most
}

// endTrace lets a run that is cut short go on from the onset until it has shown what repeats.
func (w *World) endTrace() {
	const further = 200 // calls, events or pending ones
	l, events, pending := &w.limits, w.counts.Events, w.inFlight.len()+w.timers.len()
	l.headStart = 0
	if events <= l.end {
		l.pendingAtEnd = pending
	}
	if events == l.foreseen.Onset && l.foreseen.inHandler {
		l.headStart = callLimit - further
	}

	// The onset is a check, so it may be that much too early.
	if events > l.end+checkEvery+further || pending > l.pendingAtEnd+further+4*len(w.Actors()) {
		w.stopRunaway(*l.foreseen)
	}
}

// countLate counts an event just before the end by node and kind, and stops the run there.
func (w *World) countLate(a *Actor, t *Timer) {
	l, events := &w.limits, w.counts.Events
	if l.tally == nil {
		l.tally = make(tallies)
	}
	l.tally[w.describeEvent(a, t)]++
	if events < l.end {
		return
	}

	if l.end < w.options.EventLimit { // a burst has brought the end forward, or the limits are low
		w.stopRunaway(Runaway{Onset: l.calm, Message: fmt.Sprintf("virtual time stands still: %s events within %v; most of the last were: %s",
			prose.Large(events-l.burst.events), w.now-l.burst.at, l.tally.most())})
		return
	}
	message := fmt.Sprintf("%d events by virtual time %v without an end; most of the last were: %s", events, w.now, l.tally.most())
	if events < DefaultEventLimit/lowering { // such a run is as cheap as any other
		w.Violate(checkname.EventLimit, "", "%s", message)
		return
	}
	w.stopRunaway(Runaway{Onset: l.calm, Message: message, Long: true})
}

// describeEvent names the current event by its actor and its kind. The arguments are those of tick.
func (w *World) describeEvent(a *Actor, t *Timer) string {
	switch {
	case t != nil:
		return t.describe()
	case a != nil:
		return a.Name + ": " + w.current.kind.Name
	}
	return w.current.kind.Name
}

// describe names a timer and its actor.
func (t *Timer) describe() string {
	hasCrashed := t.f == nil && t.actor.Process == nil
	if hasCrashed || t.actor.IsMachine() { // whose timers are all those of its host
		return t.actor.Name + ": timer"
	}
	return t.actor.Name + ": timer " + t.Name()
}

// tallies are numbers of events, by what they were.
type tallies map[string]int

// tallyPackets counts the messages in flight by their kinds.
func (w *World) tallyPackets() tallies {
	counts := make([]int, len(w.kinds.all))
	for p := range w.Packets() {
		counts[p.Kind.Number]++
	}
	t := make(tallies)
	for number, count := range counts {
		if count > 0 {
			t[w.kinds.all[number].Full] = count
		}
	}
	return t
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
		w.stopRunaway(Runaway{Onset: w.counts.Events, inHandler: true, Message: fmt.Sprintf(
			"%s made more than %d calls in one handler at virtual time %v%s. Time passes only between handlers, and while a process waits, as in Sleep or Receive:\n%s",
			a.Name, callLimit, w.now, a.excess(), callstack.OfHandler(callstack.Callers(2)))})
		a.leave(stopped)
	}
}

// excess says what a handler that has reached callLimit has left behind, for the middle of a sentence.
func (a *Actor) excess() string {
	const much = callLimit / 10
	w := a.world
	switch {
	case w.inFlight.len() > much:
		return ", and keeps sending " + w.tallyPackets().most()
	case w.timers.len() > much:
		return ", and keeps setting timers (" + w.timers.values[len(w.timers.values)-1].describe() + ")"
	case a.disk != nil:
		return fmt.Sprintf(", where a write counts once more for each %d bytes", bytesPerCall)
	}
	return ""
}
