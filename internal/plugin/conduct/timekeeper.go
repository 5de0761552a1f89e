package conduct

import (
	"cmp"
	"math"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// A timekeeper makes a conductor follow a [steplist.Timetable]. It takes whichever step is due next, so a change moves
// only what follows from it. The conductor still refuses what the freedoms don't allow.
//
// The list of the conductor has only the steps that happen at times of their own: see [Scheduled].
type timekeeper struct {
	*conductor
	table   *steplist.Timetable
	earlier *earlierRun
	stalls  []steplist.Stall // of the table, except those from which a message has woken their nodes
	agenda  []*appointment   // for the messages that have been sent, in that order
	lost    []*input         // the messages whose fate that is, and that have no step
}

// An appointment says when a message or a timer is handled, if its node is free then.
type appointment struct {
	in   *input // nil for the next step of the list
	at   time.Duration
	step *steplist.Step // of the timetable, which lends its ID, its draws and its place among simultaneous steps; or nil
}

// atEnd is the time of an appointment for a message that was still late when the list ended.
const atEnd = time.Duration(-1)

// Scheduled returns the steps for the list of a run that follows a timetable.
func Scheduled(table *steplist.Timetable) []steplist.Step {
	return slices.DeleteFunc(slices.Clone(table.Steps), func(s steplist.Step) bool {
		isAskedTimer := s.Do == steplist.Timer && slices.Contains(table.Asked, s.ID)
		return !s.IsScheduled() && !isAskedTimer
	})
}

func newTimekeeper(c *conductor, table *steplist.Timetable) *timekeeper {
	for _, s := range table.Steps {
		c.log.lastID = max(c.log.lastID, s.ID, s.By)
	}
	return &timekeeper{conductor: c, table: table, earlier: newEarlierRun(table), stalls: slices.Clone(table.Stalls)}
}

func (k *timekeeper) isAsked(s *steplist.Step) bool {
	return s != nil && slices.Contains(k.table.Asked, s.ID)
}

// schedule makes the appointments of a message that has just been sent.
func (k *timekeeper) schedule(in *input) {
	m, hasSteps := k.earlier.claimMessage(k.messageOf(in))
	add := func(at time.Duration, step *steplist.Step) {
		if !hasSteps {
			step = nil
		}
		k.agenda = append(k.agenda, &appointment{in, at, step})
	}
	if m == nil {
		add(in.earliest, nil)
		return
	}

	for _, id := range m.Steps {
		step := k.earlier.step(id)
		at := time.Duration(step.At)
		switch {
		case step.Do == steplist.Drop && !hasSteps: // without an appointment it is lost too
		case step.Do == steplist.Drop:
			add(0, step)
		case in.local():
			add(in.earliest, step)
		case m.Fate == steplist.InTime && !step.Again && !k.isAsked(step):
			add(in.earliest+max(at-m.Due, 0), step)
		default:
			add(max(in.earliest, at), step)
		}
	}
	if len(m.Steps) > 0 {
		return
	}

	onItsWay := in.sent + k.table.End - m.Sent // if it takes as long as it had when the list ended
	switch {
	case m.Fate == steplist.Lost:
		k.lost = append(k.lost, in)
	case m.Fate == steplist.Missed && m.Sent == in.sent:
	case m.Fate == steplist.Late:
		add(atEnd, nil)
	case !in.local() && onItsWay <= in.earliest+k.slowest(&in.packet):
		add(max(in.earliest, onItsWay), nil)
	default:
		add(in.earliest, nil)
	}
}

// play takes the steps of the timetable that are still possible, and all others that are due in between.
func (k *timekeeper) play() {
	w := k.world
	for k.running() {
		all, hasSteps := k.appointments()
		next := k.first(all)
		if next == nil || next.at > k.until || !hasSteps && k.mayEnd(next) {
			k.dropLost()
			return
		}
		switch {
		case next.at > w.Now():
			k.advance(next.at)
		case next.in == nil:
			k.takeScheduled()
		default:
			k.keep(next)
		}
		k.log.expected = nil
	}
}

// appointments returns all that waits, with the times at which the nodes are free for it. HasSteps says whether any of
// it has a step in the timetable.
func (k *timekeeper) appointments() (all []appointment, hasSteps bool) {
	k.agenda = slices.DeleteFunc(k.agenda, func(a *appointment) bool { return a.in.closed })
	for _, a := range k.agenda {
		all = append(all, *a)
	}
	for _, b := range k.backlogs {
		if b.mostUrgent() == nil || !b.actor.Up {
			continue
		}
		for _, in := range b.owed {
			if in.timer != nil && !in.timer.OfWorkload() {
				all = append(all, appointment{in, in.earliest, k.earlier.timerStep(in)})
			}
		}
	}
	hasSteps = len(k.rest) > 0 || slices.ContainsFunc(all, func(a appointment) bool { return a.step != nil })

	for i := range all {
		a := &all[i]
		switch {
		case a.at == atEnd && hasSteps && k.table.Stopped: // the change may have moved the violation to a later time
			a.at = engine.Never
		case a.at == atEnd:
			a.at = k.whenFree(appointment{a.in, max(a.in.earliest, k.table.End), nil})
		case a.step == nil || a.step.Do != steplist.Drop:
			a.at = k.whenFree(*a)
		}
	}
	if len(k.rest) > 0 {
		all = append(all, appointment{nil, k.timeOfScheduled(&k.rest[0]), &k.rest[0]})
	}
	return all, hasSteps
}

// backlogOf returns that of the node which handles an input.
func (k *timekeeper) backlogOf(in *input) *backlog {
	if in.timer != nil {
		return k.backlog(in.timer.Actor().ID())
	}
	return k.backlog(in.packet.To)
}

// whenFree puts an appointment off while its node is busy or paused.
func (k *timekeeper) whenFree(a appointment) time.Duration {
	w, actor := k.world, k.backlogOf(a.in).actor
	at := max(a.at, actor.BusyUntil)
	if actor.Paused { // by the test, so only an event of the world can end that
		return max(at, w.NextEvent(), w.Now()+1)
	}
	if k.isAsked(a.step) {
		return at
	}
	for _, s := range k.stalls {
		if a.step != nil && at == time.Duration(a.step.At) { // one stall may end with this step, and the next begin
			break
		}
		if s.Node == int(actor.ID()) && s.Since <= at && at < s.Until && (!s.Idle || a.in.local()) {
			at = s.Until
		}
	}
	return at
}

// timeOfScheduled returns when a step of the list can be taken. The conductor would wait for that too, but other nodes
// must go on meanwhile.
func (k *timekeeper) timeOfScheduled(s *steplist.Step) time.Duration {
	at := time.Duration(s.At)
	if s.Node > len(k.world.Actors()) {
		return at
	}
	b := k.backlog(engine.NodeID(s.Node))
	switch {
	case s.Do != steplist.Restart:
		return max(at, b.actor.BusyUntil)
	case b.crashed:
		return max(at, b.actor.BusyUntil+steplist.ShortestDowntime)
	}
	return at
}

// first returns the appointment that is kept next, or nil.
func (k *timekeeper) first(all []appointment) *appointment {
	slices.SortStableFunc(all, func(a, b appointment) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(k.placeOf(a), k.placeOf(b)))
	})
	for i := range all {
		a := &all[i]
		// A message that would overtake a late one waits for it, since it would otherwise end that delay.
		ahead := k.aheadOf(a)
		switch {
		case ahead == nil:
			return a
		case k.isAsked(a.step):
			return &appointment{ahead.in, a.at, ahead.step}
		}
	}
	return nil
}

func (k *timekeeper) placeOf(a appointment) int {
	if a.step == nil {
		return math.MaxInt
	}
	return k.earlier.places[a.step.ID]
}

// aheadOf returns the first appointment of a message that must arrive before that of another, or nil.
func (k *timekeeper) aheadOf(a *appointment) *appointment {
	if a.in == nil || !a.in.ordered || a.step != nil && a.step.Do == steplist.Drop {
		return nil
	}
	b := k.backlogOf(a.in)
	for _, other := range k.agenda {
		if other.in.order >= a.in.order {
			break
		}
		if other.in.packet.To.Node() == b.actor.ID() && !other.in.handled && b.precedes(other.in, a.in) {
			return other
		}
	}
	return nil
}

// mayEnd reports whether the list may end before an appointment, when the timetable has no more steps. Its end releases
// the late messages and the paused nodes, so it must not come earlier than it did, and loses the messages that are due.
func (k *timekeeper) mayEnd(next *appointment) bool {
	isDue := func(a *appointment) bool {
		return a.in.optional && !a.in.handled && a.at != atEnd && a.in.earliest <= k.world.Now()
	}
	if slices.ContainsFunc(k.agenda, isDue) {
		return false
	}
	return next.at > k.table.End || k.timeOfLastStep() >= k.table.End
}

// dropLost adds a step for each lost message that is not due by the last step. The end of a list would let it arrive.
func (k *timekeeper) dropLost() {
	end := k.timeOfLastStep()
	for _, in := range k.lost {
		if in.earliest > end && !in.closed && !in.handled {
			b := k.backlogOf(in)
			k.log.lastID++
			step := steplist.Step{ID: k.log.lastID, Do: steplist.Drop, Node: int(b.actor.ID())}
			k.drop(b, &step, func(*steplist.Step) *input { return in })
		}
	}
}

func (k *timekeeper) timeOfLastStep() time.Duration {
	taken := k.log.taken
	if len(taken) == 0 {
		return 0
	}
	return taken[len(taken)-1].Time
}

// takeScheduled takes the next step of the list.
func (k *timekeeper) takeScheduled() {
	s := &k.rest[0]
	// A crash may have interrupted a handler already, and a node that has halted restarts by itself.
	isTaken := slices.ContainsFunc(k.log.taken, func(t steplist.Taken) bool { return t.ID == s.ID })
	isCrashed := s.Node <= len(k.world.Actors()) && k.backlog(engine.NodeID(s.Node)).crashed
	if !isTaken && (s.Do != steplist.Restart || isCrashed) {
		k.take(s)
	}
	k.rest = k.rest[1:]
}

// keep handles the input of an appointment that is due. A message that can't be delivered now is not tried again.
func (k *timekeeper) keep(a *appointment) {
	in, b := a.in, k.backlogOf(a.in)
	if a.step != nil && a.step.Do == steplist.Drop {
		k.cancel(in)
		k.drop(b, a.step, func(*steplist.Step) *input { return in })
		return
	}
	if !b.actor.Up || in.timer == nil && b.isOverdue(in) {
		k.cancel(in)
		return
	}
	k.handle(b, b.before(in))
}

// cancel removes the first appointment of a message, and returns its step or nil.
func (k *timekeeper) cancel(in *input) *steplist.Step {
	i := slices.IndexFunc(k.agenda, func(a *appointment) bool { return a.in == in })
	if i < 0 {
		return nil
	}
	step := k.agenda[i].step
	k.agenda = slices.Delete(k.agenda, i, i+1)
	return step
}

// begins is called before a node handles an input, also one that the conductor has chosen since it can't wait. It gives
// the step its identity from the timetable, by which the messages and timers that it causes are known too.
func (k *timekeeper) begins(b *backlog, in *input) {
	now := k.world.Now()
	k.stalls = slices.DeleteFunc(k.stalls, func(s steplist.Stall) bool {
		return s.Idle && s.Node == int(b.actor.ID()) && s.Since < now && now < s.Until
	})
	if k.isAsked(k.log.expected) || in.timer != nil && in.timer.OfWorkload() {
		return
	}

	step := steplist.Step{Do: steplist.Deliver, Node: int(b.actor.ID())}
	earlier := k.cancel(in)
	if in.timer != nil {
		step.Do, earlier = steplist.Timer, k.earlier.claimTimer(in)
	}
	if earlier != nil {
		step.ID, step.Draws = earlier.ID, earlier.Draws
	} else {
		k.log.lastID++
		step.ID = k.log.lastID
	}
	if now > max(in.earliest, b.actor.BusyUntil) { // a list of the steps would otherwise take it sooner
		step.At = steplist.Time(now)
	}
	k.log.expected = &step
}

// interruptionOf returns the step after one, which may be a crash within it. It returns nil if the time of that has passed.
func (k *timekeeper) interruptionOf(s *steplist.Step) *steplist.Step {
	next := k.earlier.after(s.ID)
	if next == nil || !slices.ContainsFunc(k.rest, func(s steplist.Step) bool { return s.ID == next.ID }) {
		return nil
	}
	return next
}
