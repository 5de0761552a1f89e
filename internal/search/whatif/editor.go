package whatif

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// An editor changes the timetable of a recorded run.
type editor struct {
	run    *runner.Result
	table  *steplist.Timetable
	lastID int           // no step of the run has or names a higher one
	added  steplist.Step // the first that the edit has inserted
}

func newEditor(v *variant) *editor {
	l := &editor{run: v.Result, table: conduct.Of(v.World).Timetable()}
	for _, step := range v.unreached {
		place := len(l.table.Steps)
		for place > 0 && l.table.Steps[place-1].At > step.At {
			place--
		}
		l.table.Steps = slices.Insert(l.table.Steps, place, step)
	}
	for _, s := range l.table.Steps {
		l.lastID = max(l.lastID, s.ID, s.By)
	}
	return l
}

// apply makes an edit, and returns it in words.
func (l *editor) apply(e edit) (text string, err error) {
	w := l.run.World
	if e.Do == "deliver" || e.Do == "drop" {
		return l.applyToMessage(e)
	}
	if e.Node < 1 || e.Node > len(w.Servers())+len(w.Clients()) {
		return "", errOutdated
	}
	name, after := w.Name(sim.NodeID(e.Node)), l.stepOf(e.After)
	crash := steplist.Step{Do: steplist.Crash, Node: e.Node, At: steplist.Time(after.Time)}
	restart, timer := crash, crash
	restart.Do, timer.Do = steplist.Restart, steplist.Timer
	allowed, _ := l.run.Freedoms()
	if allowed.Kill && !allowed.Crash {
		crash.Do = steplist.Kill
	}
	switch e.Do {
	case "crash":
		l.insert(after.ID, crash)
		return "crash " + name, nil
	case "reboot":
		l.insert(after.ID, crash, restart)
		return "crash and restart " + name, nil
	case "restart":
		l.insert(after.ID, restart)
		return "restart " + name, nil
	case "timer":
		l.insert(after.ID, timer)
		return "fire the next timer of " + name, nil
	}
	return "", fmt.Errorf("do: %q: want list, remove, deliver, drop, crash, reboot, restart or timer", e.Do)
}

func (l *editor) applyToMessage(e edit) (text string, err error) {
	w := l.run.World
	delivery, ok := conduct.Of(w).Account().Deliveries[e.Event]
	if !ok {
		return "", errOutdated
	}
	m := l.message(e.Event)
	what := fmt.Sprintf("%s from %s to %s", explain.MessagesOf(l.run).Kind(e.Event), w.Name(sim.NodeID(m.From)), w.Name(sim.NodeID(m.Node)))
	if e.Do == "drop" {
		for _, id := range slices.Clone(m.Steps) {
			l.delete(id)
		}
		delivery.Do = steplist.Drop
		l.insert(m.By, delivery)
		m.Steps = []int{l.added.ID}
		return "drop " + what, nil
	}

	after := l.stepOf(e.After)
	hasArrived := slices.ContainsFunc(conduct.Of(w).Taken(), func(t steplist.Taken) bool {
		return t.Do == steplist.Deliver && t.Event <= e.After && slices.Contains(m.Steps, t.ID)
	})
	if !hasArrived {
		l.deliver(m, after.ID, after.Time)
		return "deliver " + what, nil
	}
	delivery.Again, delivery.At = true, steplist.Time(after.Time)
	l.insert(after.ID, delivery)
	m.Steps = append(m.Steps, l.added.ID)
	slices.SortFunc(m.Steps, func(a, b int) int { return l.placeOf(a) - l.placeOf(b) })
	return "deliver " + what + " again", nil
}

// deliver makes a message arrive after a step, and not before a time.
func (l *editor) deliver(m *steplist.Message, after int, at time.Duration) {
	delivery := conduct.Of(l.run.World).Account().Deliveries[m.Event]
	delivery.At = steplist.Time(at)
	if len(m.Steps) > 0 {
		// The step moves with its ID and its random numbers, so that what has followed from it still does.
		first := l.table.Steps[l.placeOf(m.Steps[0])]
		delivery.ID, delivery.Draws = first.ID, first.Draws
		if after == first.ID { // which is its drop
			after = m.By
		}
		l.delete(first.ID)
	}
	l.insert(after, delivery)
	m.Steps = slices.Insert(m.Steps, 0, l.added.ID)
}

// remove takes a single fault out of the timetable, unless it is one of the plan.
func (l *editor) remove(f fault) {
	switch {
	case f.mishap == steplist.Duplicate:
		l.delete(f.step.ID)
	case f.mishap != "":
		m := l.message(f.Event)
		l.deliver(m, m.By, 0)
	case f.step.Do.EndsNode():
		l.removeCrash(f.step)
	case f.step.Late:
		l.removePauses(f.step.Node)
	}
}

// removeCrash also lets the messages arrive that only the crash has kept from its node.
func (l *editor) removeCrash(crash steplist.Taken) {
	place := l.placeOf(crash.ID)
	since, until := time.Duration(0), sim.MaxTime
	for i, s := range l.table.Steps {
		switch {
		case s.Do != steplist.Restart || s.Node != crash.Node:
		case i < place:
			since = time.Duration(s.At)
		default:
			until = min(until, time.Duration(s.At))
		}
	}
	for i := range l.table.Messages {
		m := &l.table.Messages[i]
		if m.Fate == steplist.Missed && m.Node == crash.Node && since <= m.Sent && m.Sent <= until {
			m.Fate = steplist.InTime
		}
	}
	l.delete(crash.ID)
}

// removePauses also lets the messages arrive that have waited for the node.
func (l *editor) removePauses(node int) {
	l.table.Stalls = slices.DeleteFunc(l.table.Stalls, func(s steplist.Stall) bool { return s.Node == node })
	for _, mishap := range conduct.Of(l.run.World).Account().Mishaps {
		if mishap.Kind == steplist.Pause && mishap.Delivery.Node == node {
			m := l.message(mishap.Event)
			l.deliver(m, m.By, 0)
		}
	}
}

// message returns the entry of a sending that the timetable has.
func (l *editor) message(sending uint64) *steplist.Message {
	i := slices.IndexFunc(l.table.Messages, func(m steplist.Message) bool { return m.Event == sending })
	return &l.table.Messages[i]
}

// stepOf returns the last step that has begun by an event, or zero.
func (l *editor) stepOf(event uint64) (last steplist.Taken) {
	for _, t := range conduct.Of(l.run.World).Taken() {
		if t.Event <= event {
			last = t
		}
	}
	return last
}

// placeOf returns the index of the step with an ID, or -1.
func (l *editor) placeOf(id int) int {
	return slices.IndexFunc(l.table.Steps, func(s steplist.Step) bool { return s.ID == id })
}

func (l *editor) delete(id int) {
	l.table.Steps = slices.DeleteFunc(l.table.Steps, func(s steplist.Step) bool { return s.ID == id })
	for i := range l.table.Messages {
		m := &l.table.Messages[i]
		m.Steps = slices.DeleteFunc(m.Steps, func(step int) bool { return step == id })
	}
}

// insert adds steps after the one with an ID, or at the start. Those without an ID get a new one.
func (l *editor) insert(after int, added ...steplist.Step) {
	for i := range added {
		if added[i].ID == 0 {
			l.lastID++
			added[i].ID = l.lastID
		}
		l.table.Asked = append(l.table.Asked, added[i].ID)
	}
	steps, place := l.table.Steps, l.placeOf(after)+1
	if place < len(steps) && steps[place].Within != "" { // that crash belongs to the step before it
		place++
	}
	l.table.Steps, l.added = slices.Insert(steps, place, added...), added[0]
}
