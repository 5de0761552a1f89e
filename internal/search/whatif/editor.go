package whatif

import (
	"fmt"
	"slices"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/timetable"
	"seedbed.example/sim"
)

// An editor makes the edits of the page.
type editor struct {
	*timetable.Editor
	run *runner.Result
}

func newEditor(v *variant) *editor { return &editor{timetable.Edit(v.Result, v.unreached), v.Result} }

// apply makes an edit, and returns it in words.
func (l *editor) apply(e edit) (text string, err error) {
	w := l.run.World
	if e.Do == "deliver" || e.Do == "drop" {
		return l.applyToMessage(e)
	}
	if e.Node < 1 || e.Node > len(w.Servers())+len(w.Clients()) {
		return "", errOutdated
	}
	name, after := w.Name(sim.NodeID(e.Node)), l.StepOf(e.After)
	crash := steplist.Step{Do: steplist.Crash, Node: e.Node, At: steplist.Time(after.Time)}
	restart, timer := crash, crash
	restart.Do, timer.Do = steplist.Restart, steplist.Timer
	allowed, _ := l.run.Freedoms()
	if allowed.Kill && !allowed.Crash {
		crash.Do = steplist.Kill
	}
	switch e.Do {
	case "crash":
		l.Insert(after.ID, crash)
		return "crash " + name, nil
	case "reboot":
		l.Insert(after.ID, crash, restart)
		return "crash and restart " + name, nil
	case "restart":
		l.Insert(after.ID, restart)
		return "restart " + name, nil
	case "timer":
		l.Insert(after.ID, timer)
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
	m := l.Message(e.Event)
	what := fmt.Sprintf("%s from %s to %s", explain.MessagesOf(l.run).Kind(e.Event), w.Name(sim.NodeID(m.From)), w.Name(sim.NodeID(m.Node)))
	if e.Do == "drop" {
		for _, id := range slices.Clone(m.Steps) {
			l.Delete(id)
		}
		delivery.Do = steplist.Drop
		l.Insert(m.By, delivery)
		m.Steps = []int{l.Added.ID}
		return "drop " + what, nil
	}

	after := l.StepOf(e.After)
	hasArrived := slices.ContainsFunc(conduct.Of(w).Taken(), func(t steplist.Taken) bool {
		return t.Do == steplist.Deliver && t.Event <= e.After && slices.Contains(m.Steps, t.ID)
	})
	if !hasArrived {
		l.Deliver(m, after.ID, after.Time)
		return "deliver " + what, nil
	}
	delivery.Again, delivery.At = true, steplist.Time(after.Time)
	l.Insert(after.ID, delivery)
	m.Steps = append(m.Steps, l.Added.ID)
	slices.SortFunc(m.Steps, func(a, b int) int { return l.PlaceOf(a) - l.PlaceOf(b) })
	return "deliver " + what + " again", nil
}
