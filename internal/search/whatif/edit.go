package whatif

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// An edit is one change of a run.
type edit struct {
	Do    string `json:"do"`    // list, remove, deliver, drop, crash, reboot, restart or timer
	After uint64 `json:"after"` // an event of the step after which it happens; 0 for the start

	Node  int    `json:"node"`  // that crashes, restarts, or whose next timer fires
	Event uint64 `json:"event"` // the sending of the message, or that of the fault
	Fault string `json:"fault"` // that is removed, as in [triage.Experiment]
}

// A deed is an edit in words, and what has come of it.
type deed struct {
	Text   string `json:"text"`
	Missed string `json:"missed,omitempty"` // why it has had no effect
	Event  uint64 `json:"event,omitempty"`  // with which it begins in the changed run, if it is a step

	Also []string `json:"also,omitempty"` // what has become of other faults, although nobody has asked for that
}

// errOutdated is for an edit that no run of this code can have offered.
var errOutdated = errors.New("the run has no such thing: the address is that of another file or of other code")

// change returns the run that an edit makes of another.
func (s *Session) change(ctx context.Context, r *runner.Result, e edit) (*variant, error) {
	if e.Do == "remove" {
		return s.remove(ctx, r, e)
	}
	if e.Do == "list" {
		return s.list(ctx, r)
	}
	if r.Config.Steps == nil {
		return nil, errors.New("the run has no list of steps, so only its faults can be removed")
	}
	l := newEditor(r)
	text, err := l.apply(e)
	if err != nil {
		return nil, err
	}
	config := r.Config
	config.Steps = config.Steps.With(keepDelays(r, l.steps, e))
	changed, err := s.recordInTime(ctx, r, config, l.added.ID)
	if err != nil {
		return nil, err
	}

	v := &variant{Result: changed, deed: deed{Text: text}}
	taken := conduct.Of(changed.World).Taken()
	i := slices.IndexFunc(taken, func(t steplist.Taken) bool { return t.ID == l.added.ID })
	if i >= 0 {
		v.deed.Event = taken[i].Event
		v.deed.Text += fmt.Sprint(" at ", taken[i].Time.Round(time.Microsecond))
		v.deed.Also = s.sideEffects(ctx, r, changed, e)
	} else {
		v.Result, v.deed.Missed = r, whyMissed(l.added, changed)
	}
	return v, nil
}

func (s *Session) remove(ctx context.Context, r *runner.Result, e edit) (*variant, error) {
	ofFaults, ofMessages := triage.Experiments(r)
	all := slices.Concat(ofFaults, ofMessages)
	i := slices.IndexFunc(all, func(x triage.Experiment) bool { return x.Event == e.Event && x.Without == e.Fault })
	if i < 0 {
		return nil, errOutdated
	}
	config := all[i].Config
	if config.Steps != nil {
		config.Steps = config.Steps.With(keepDelays(r, config.Steps.Steps, e))
	}
	changed, err := s.recordInTime(ctx, r, config, 0)
	if err != nil {
		return nil, err
	}
	return &variant{Result: changed, deed: deed{Text: "without " + e.Fault, Also: s.sideEffects(ctx, r, changed, e)}}, nil
}

// list returns another run that fails in the same way, and follows a short list of steps.
func (s *Session) list(ctx context.Context, r *runner.Result) (*variant, error) {
	if r.Verdict != checkers.Violated || r.Config.Steps != nil {
		return nil, errOutdated
	}
	const text = "shorten the failure to a list of steps"
	failed := *r // which gets a partner
	failed.Config.Record = false
	shrinker.Shrink{Scenario: s.scenario}.List(ctx, &failed)
	if failed.Listed() == &failed {
		return &variant{Result: r, deed: deed{Text: text, Missed: cmp.Or(failed.Unlisted(), "no list fails in this way")}}, nil
	}
	listed, err := s.record(ctx, failed.Listed().Config)
	return &variant{Result: listed, deed: deed{Text: text}}, err
}

// recordChange makes a changed run. The messages that the run before it did not have arrive in time.
func (s *Session) recordChange(ctx context.Context, before *runner.Result, config runner.Config) (*runner.Result, error) {
	if config.Steps == nil {
		return s.record(ctx, config)
	}
	config.Steps = config.Steps.With(config.Steps.Steps) // the run before may share the list
	known := conduct.Of(before.World).Account().Sendings()
	config.Steps.Known = known
	changed, err := s.recordList(ctx, config, known)
	if err != nil {
		return nil, err
	}
	// A file can't say that, but it can have the steps that follow. Those keep a node punctual too, until the next change pauses it.
	config.Steps = config.Steps.With(newEditor(changed).steps)
	config.Steps.Known, config.Steps.Punctual = nil, nil
	return s.recordList(ctx, config, known)
}

// recordList makes a run in which the known messages keep their own steps. A step whose message is no longer sent would take
// another one of that type, and so undo a loss or a delay.
func (s *Session) recordList(ctx context.Context, config runner.Config, known map[steplist.Sending]bool) (*runner.Result, error) {
	for {
		r, err := s.record(ctx, config)
		if err != nil {
			return nil, err
		}
		l := newEditor(r)
		steps := slices.DeleteFunc(slices.Clone(config.Steps.Steps), func(step steplist.Step) bool {
			taken, isTaken := l.takenAs(step)
			own, got := step.Sending(), taken.Sending()
			return isTaken && got != own && (known[own] || known[got])
		})
		if len(steps) == len(config.Steps.Steps) {
			return r, nil
		}
		config.Steps = config.Steps.With(steps)
	}
}

func (s *Session) record(ctx context.Context, config runner.Config) (*runner.Result, error) {
	config.Record, config.EventLimit = true, s.runs[0].Config.EventLimit
	return executor.Run(ctx, s.scenario, config)
}

// whyMissed says why a run has not taken a step.
func whyMissed(step steplist.Step, r *runner.Result) string {
	allowed, _ := r.Freedoms()
	switch {
	case step.Do == steplist.Drop && !allowed.Loss:
		return "the test's Setup allows no loss of messages"
	case step.Again && !allowed.Duplicate:
		return "the test's Setup allows no duplicates"
	case step.Do.EndsNode() && !allowed.Crash && !allowed.Kill:
		return "the test's Setup allows no crashes"
	case len(r.World.Violations()) > 0 && !hasReached(r, step):
		return "the run has failed before it"
	case step.Do.EndsNode():
		return "it is down already, or the limits of the test's Setup forbid it"
	case step.Do == steplist.Deliver:
		return "it can't arrive at that point"
	}
	return "that is impossible at that point"
}

// hasReached reports whether a run has come as far in its list as a step.
func hasReached(r *runner.Result, step steplist.Step) bool {
	end := conduct.Of(r.World).ListEnd()
	events, list := r.World.Trace().Events, r.Config.Steps.Steps
	if !slices.ContainsFunc(events[:end], func(e sim.TraceEvent) bool { return e.Kind == sim.ViolationEvent }) {
		return true
	}
	later := list[slices.IndexFunc(list, func(s steplist.Step) bool { return s.ID == step.ID }):]
	return slices.ContainsFunc(conduct.Of(r.World).Taken(), func(t steplist.Taken) bool {
		return slices.ContainsFunc(later, func(s steplist.Step) bool { return s.ID == t.ID })
	})
}

// An editor changes the list of a recorded run.
type editor struct {
	run   *runner.Result
	taken []steplist.Taken
	steps []steplist.Step
	added steplist.Step // the first that the edit has inserted
}

func newEditor(r *runner.Result) *editor {
	taken := conduct.Of(r.World).Taken()
	return &editor{run: r, taken: taken, steps: steplist.Merge(r.Config.Steps.Steps, taken)}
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
	crash, restart := steplist.Step{Do: steplist.Crash, Node: e.Node}, steplist.Step{Do: steplist.Restart, Node: e.Node}
	allowed, _ := l.run.Freedoms()
	if allowed.Kill && !allowed.Crash {
		crash.Do = steplist.Kill
	}
	switch e.Do {
	case "crash":
		l.insert(after, crash)
		return "crash " + name, nil
	case "reboot":
		l.insert(after, crash, restart)
		return "crash and restart " + name, nil
	case "restart":
		l.insert(after, restart)
		return "restart " + name, nil
	case "timer":
		l.insert(after, steplist.Step{Do: steplist.Timer, Node: e.Node})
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
	what := fmt.Sprintf("%s from %s to %s", explain.MessagesOf(l.run).Kind(e.Event),
		w.Name(sim.NodeID(delivery.From)), w.Name(sim.NodeID(delivery.Node)))

	// These steps have delivered or dropped the message.
	fates := slices.DeleteFunc(slices.Clone(l.taken), func(t steplist.Taken) bool {
		return t.Do != steplist.Deliver && t.Do != steplist.Drop || w.Trace().Events[t.Event-1].Cause != e.Event
	})
	if e.Do == "drop" {
		for _, t := range fates {
			l.delete(t.ID)
		}
		delivery.Do = steplist.Drop
		l.insert(delivery.By, delivery)
		return "drop " + what, nil
	}

	after := l.stepOf(e.After)
	if len(fates) > 0 && fates[0].Do == steplist.Deliver && fates[0].Event <= e.After {
		delivery.Again = true
		l.insert(after, delivery)
		return "deliver " + what + " again", nil
	}
	if len(fates) > 0 {
		// The step moves with its ID and its random numbers, so that what has followed from it still does.
		delivery.ID, delivery.Draws = fates[0].ID, fates[0].Draws
		if after == delivery.ID { // which is its drop
			after = delivery.By
		}
		l.delete(delivery.ID)
	}
	l.insert(after, delivery)
	return "deliver " + what, nil
}

// stepOf returns the ID of the last step that has begun by an event, or 0.
func (l *editor) stepOf(event uint64) (id int) {
	for _, t := range l.taken {
		if t.Event <= event {
			id = t.ID
		}
	}
	return id
}

func (l *editor) delete(id int) {
	l.steps = slices.DeleteFunc(l.steps, func(s steplist.Step) bool { return s.ID == id })
}

// insert adds steps after the one with an ID, or at the start. Those without an ID get a new one.
func (l *editor) insert(after int, added ...steplist.Step) {
	lastID := 0
	for _, s := range l.steps {
		lastID = max(lastID, s.ID, s.By)
	}
	for i := range added {
		if added[i].ID == 0 {
			added[i].ID = lastID + 1 + i
		}
	}
	place := 1 + slices.IndexFunc(l.steps, func(s steplist.Step) bool { return s.ID == after })
	if place < len(l.steps) && l.steps[place].Within != "" { // that crash belongs to the step before it
		place++
	}
	l.steps, l.added = slices.Insert(l.steps, place, added...), added[0]
}
