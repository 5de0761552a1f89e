package conduct

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct/steplist"
)

// An earlierRun recognizes the messages and timers of a timetable in a changed run.
//
// It knows one by its time, which does not depend on what else has happened. If a change has moved it, it knows it by the
// step that has caused it. The ID of that step is reliable, since only the same message or timer gets it again.
type earlierRun struct {
	table  *steplist.Timetable
	places map[int]int // in the steps of the table, by ID

	messages map[identity][]*steplist.Message
	timers   map[identity][]*steplist.Step

	// Each step is taken at most once, so these have what has been recognized.
	claimedMessages map[*steplist.Message]bool
	claimedTimers   map[*steplist.Step]bool

	inPlace map[*steplist.Message]bool // those of the messages that have been sent at their earlier times
}

// An identity is that of a message or of a timer. It has a time, a cause or both, and unknown for what it lacks.
type identity struct {
	node, from  int
	name, inner string
	at          time.Duration // when it is sent, or due
	by          int
}

const unknown = -1

func (id identity) byTime() identity {
	id.by = unknown
	return id
}

func (id identity) byCause() identity {
	id.at = unknown
	return id
}

// variants returns the identities under which something is looked up, from the most exact.
func (id identity) variants() []identity { return []identity{id, id.byTime(), id.byCause()} }

func identityOfMessage(m *steplist.Message) identity {
	return identity{node: m.Node, from: m.From, name: m.Name, inner: m.Inner, at: m.Sent, by: m.By}
}

func newEarlierRun(table *steplist.Timetable) *earlierRun {
	r := &earlierRun{
		table: table, places: make(map[int]int),
		messages: make(map[identity][]*steplist.Message), timers: make(map[identity][]*steplist.Step),
		claimedMessages: make(map[*steplist.Message]bool), claimedTimers: make(map[*steplist.Step]bool),
		inPlace: make(map[*steplist.Message]bool),
	}
	for i := range table.Messages {
		m := &table.Messages[i]
		for _, id := range identityOfMessage(m).variants() {
			r.messages[id] = append(r.messages[id], m)
		}
	}
	for i := range table.Steps {
		s := &table.Steps[i]
		r.places[s.ID] = i
		if s.Do != steplist.Timer || slices.Contains(table.Asked, s.ID) {
			continue
		}
		for _, id := range (identity{node: s.Node, name: s.Name, at: time.Duration(s.At), by: s.By}).variants() {
			r.timers[id] = append(r.timers[id], s)
		}
	}
	return r
}

// firstUnclaimed returns what an index has for the first of some identities that it knows, or nil.
func firstUnclaimed[T any](index map[identity][]*T, claimed map[*T]bool, ids ...identity) *T {
	for _, id := range ids {
		for _, found := range index[id] {
			if !claimed[found] {
				return found
			}
		}
	}
	return nil
}

func (r *earlierRun) step(id int) *steplist.Step { return &r.table.Steps[r.places[id]] }

// claimMessage returns the entry of a message that has just been sent, or nil if it is new. A message that is sent at its
// earlier time always gets its entry. If one that has moved has claimed that by its cause, the steps are no longer free.
func (r *earlierRun) claimMessage(m steplist.Message) (found *steplist.Message, hasSteps bool) {
	id := identityOfMessage(&m)
	found = firstUnclaimed(r.messages, r.inPlace, id, id.byTime())
	r.inPlace[found] = true
	if found == nil {
		found = firstUnclaimed(r.messages, r.claimedMessages, id.byCause())
	}
	hasSteps = !r.claimedMessages[found]
	r.claimedMessages[found] = true
	return found, hasSteps
}

// timerStep returns the step in which a timer has fired, or nil.
func (r *earlierRun) timerStep(in *input) *steplist.Step {
	id := identity{node: int(in.timer.Actor().ID()), name: in.timerName(), at: in.earliest, by: in.setBy}
	return firstUnclaimed(r.timers, r.claimedTimers, id.variants()...)
}

// claimTimer is timerStep for a timer that fires. Until then, its node may still set it again.
func (r *earlierRun) claimTimer(in *input) *steplist.Step {
	found := r.timerStep(in)
	r.claimedTimers[found] = true
	return found
}

// after returns the step that has followed the one with an ID, or nil.
func (r *earlierRun) after(id int) *steplist.Step {
	place, ok := r.places[id]
	if !ok || place+1 == len(r.table.Steps) {
		return nil
	}
	return &r.table.Steps[place+1]
}
