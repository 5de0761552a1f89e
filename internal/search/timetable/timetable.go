// Package timetable changes one thing in a recorded run of nodes.
//
// A list knows a message by the step that sends it, so without one step all later faults may fall on other messages. A timetable
// keeps the fate of each message. The tests of needed faults and the page "What if?" both remove faults here, and so agree.
package timetable

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// An Editor changes the timetable of a recorded run.
type Editor struct {
	Table *steplist.Timetable
	Added steplist.Step // the first step of the last insertion

	run    *runner.Result
	lastID int // no step of the run has or names a higher one
}

// Edit returns the editor of a run. Unreached are steps that the run has ended before, and that a changed one may take.
func Edit(r *runner.Result, unreached []steplist.Step) *Editor {
	l := &Editor{run: r, Table: conduct.Of(r.World).Timetable()}
	for _, step := range unreached {
		place := len(l.Table.Steps)
		for place > 0 && l.Table.Steps[place-1].At > step.At {
			place--
		}
		l.Table.Steps = slices.Insert(l.Table.Steps, place, step)
	}
	for _, s := range l.Table.Steps {
		l.lastID = max(l.lastID, s.ID, s.By)
	}
	return l
}

// ApplyTo returns a configuration with a list of steps that follows the changed timetable instead.
func (l *Editor) ApplyTo(config runner.Config) runner.Config {
	config.Steps = config.Steps.With(conduct.Scheduled(l.Table))
	config.Steps.Timetable = l.Table
	return config
}

// Deliver makes a message arrive after a step, and not before a time.
func (l *Editor) Deliver(m *steplist.Message, after int, at time.Duration) {
	delivery := conduct.Of(l.run.World).Account().Deliveries[m.Event]
	delivery.At = steplist.Time(at)
	if len(m.Steps) > 0 {
		// The step moves with its ID and its random numbers, so that what has followed from it still does.
		first := l.Table.Steps[l.PlaceOf(m.Steps[0])]
		delivery.ID, delivery.Draws = first.ID, first.Draws
		if after == first.ID { // which is its drop
			after = m.By
		}
		l.Delete(first.ID)
	}
	l.Insert(after, delivery)
	m.Steps = slices.Insert(m.Steps, 0, l.Added.ID)
}

// Remove takes the fault in an event out of the timetable. The event is a crash, a late timer, the delivery of a duplicate, or the
// sending of a message, which then arrives in time. Any other event changes nothing.
func (l *Editor) Remove(event uint64) {
	if slices.ContainsFunc(l.Table.Messages, func(m steplist.Message) bool { return m.Event == event }) {
		m := l.Message(event)
		l.Deliver(m, m.By, 0)
		return
	}
	step := l.StepOf(event)
	switch {
	case step.Event != event:
	case step.Again:
		l.Delete(step.ID)
	case step.Do.EndsNode():
		l.removeCrash(step)
	case step.Late:
		l.removePauses(step.Node)
	}
}

// removeCrash also lets the messages arrive that only the crash has kept from its node.
func (l *Editor) removeCrash(crash steplist.Taken) {
	place := l.PlaceOf(crash.ID)
	since, until := time.Duration(0), sim.MaxTime
	for i, s := range l.Table.Steps {
		switch {
		case s.Do != steplist.Restart || s.Node != crash.Node:
		case i < place:
			since = time.Duration(s.At)
		default:
			until = min(until, time.Duration(s.At))
		}
	}
	for i := range l.Table.Messages {
		m := &l.Table.Messages[i]
		if m.Fate == steplist.Missed && m.Node == crash.Node && since <= m.Sent && m.Sent <= until {
			m.Fate = steplist.InTime
		}
	}
	l.Delete(crash.ID)
}

// removePauses also lets the messages arrive that have waited for the node.
func (l *Editor) removePauses(node int) {
	l.Table.Stalls = slices.DeleteFunc(l.Table.Stalls, func(s steplist.Stall) bool { return s.Node == node })
	for _, mishap := range conduct.Of(l.run.World).Account().Mishaps {
		if mishap.Kind == steplist.Pause && mishap.Delivery.Node == node {
			m := l.Message(mishap.Event)
			l.Deliver(m, m.By, 0)
		}
	}
}

// Message returns the entry of a sending that the timetable has.
func (l *Editor) Message(sending uint64) *steplist.Message {
	i := slices.IndexFunc(l.Table.Messages, func(m steplist.Message) bool { return m.Event == sending })
	return &l.Table.Messages[i]
}

// StepOf returns the last step that has begun by an event, or zero.
func (l *Editor) StepOf(event uint64) (last steplist.Taken) {
	for _, t := range conduct.Of(l.run.World).Taken() {
		if t.Event <= event {
			last = t
		}
	}
	return last
}

// PlaceOf returns the index of the step with an ID, or -1.
func (l *Editor) PlaceOf(id int) int {
	return slices.IndexFunc(l.Table.Steps, func(s steplist.Step) bool { return s.ID == id })
}

// Delete removes the step with an ID.
func (l *Editor) Delete(id int) {
	l.Table.Steps = slices.DeleteFunc(l.Table.Steps, func(s steplist.Step) bool { return s.ID == id })
	for i := range l.Table.Messages {
		m := &l.Table.Messages[i]
		m.Steps = slices.DeleteFunc(m.Steps, func(step int) bool { return step == id })
	}
}

// Insert adds steps after the one with an ID, or at the start. Those without an ID get a new one.
func (l *Editor) Insert(after int, added ...steplist.Step) {
	for i := range added {
		if added[i].ID == 0 {
			l.lastID++
			added[i].ID = l.lastID
		}
		l.Table.Asked = append(l.Table.Asked, added[i].ID)
	}
	steps, place := l.Table.Steps, l.PlaceOf(after)+1
	if place < len(steps) && steps[place].Within != "" { // that crash belongs to the step before it
		place++
	}
	l.Table.Steps, l.Added = slices.Insert(steps, place, added...), added[0]
}
