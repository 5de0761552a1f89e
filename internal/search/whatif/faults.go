package whatif

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// A fault is a row of the list from which the page removes faults. Its text and its event tell it from the others.
type fault struct {
	Label string  `json:"label,omitempty"` // of the report, such as "F1", if the failure needs the fault
	Text  string  `json:"text"`
	Event uint64  `json:"event"`
	Parts []fault `json:"parts,omitempty"` // the single faults, if the report has several under this label

	// These say how a single fault is removed.
	mishap  string         // the kind of a fault of a message in a list of steps, or ""
	step    steplist.Taken // of a list: a crash, a late timer or the delivery of a duplicate
	without *runner.Config // for a fault of the plan or a choice, a configuration that lacks it; otherwise nil
}

// singles returns the parts of a fault, or the fault itself if it has none.
func (f fault) singles() []fault {
	if f.Parts != nil {
		return f.Parts
	}
	return []fault{f}
}

// findFault returns the fault or the part that an edit removes.
func findFault(faults []fault, e edit) (_ fault, ok bool) {
	for _, whole := range faults {
		for _, f := range append([]fault{whole}, whole.Parts...) {
			if f.Event == e.Event && f.Text == e.Fault {
				return f, true
			}
		}
	}
	return fault{}, false
}

// faultsOf returns the faults that the page offers for the run with an index.
func (s *Session) faultsOf(ctx context.Context, i int) []fault {
	if s.runs[i].faults == nil {
		s.findFaults(ctx, i, triage.Neighbors(ctx, s.scenario, s.runs[i].Result))
	}
	return s.runs[i].faults
}

// findFaults sets the faults of the run with an index, which has these neighbors.
func (s *Session) findFaults(ctx context.Context, i int, neighbors []explain.Neighbor) {
	v := s.runs[i]
	t := trafficOf(v.Result)
	labels := labelsOf(v.Result, neighbors)

	// A run that holds needs no fault, but the user has removed only one of them. The others stay, with their labels
	// unless the report of this run uses labels itself.
	var earlier []fault
	if i > 0 && s.edits[i-1].Do != "list" {
		earlier = carryOver(s.faultsOf(ctx, i-1), trafficOf(s.runs[i-1].Result), t)
	}
	var singles []fault
	for _, f := range singleFaults(t, neighbors) {
		j := slices.IndexFunc(earlier, f.continues)
		f.Label = labels[f.Event]
		if j >= 0 && len(labels) == 0 {
			f.Label = earlier[j].Label
		}
		// Most of the messages that a list leaves out or puts off are merely not needed.
		isImplied := f.mishap != "" && f.step.ID == 0
		if !isImplied || f.Label != "" || j >= 0 {
			singles = append(singles, f)
		}
	}
	v.faults = groupByLabel(t, singles)
}

// labelsOf returns the labels that the report of a run gives to the events of faults.
func labelsOf(r *runner.Result, neighbors []explain.Neighbor) map[uint64]string {
	labels := make(map[uint64]string)
	if len(neighbors) == 0 {
		return labels
	}
	for _, needed := range explain.Run(r, neighbors...).Needs.Faults {
		for _, event := range needed.Events {
			labels[event] = needed.Label
		}
	}
	delete(labels, 0)
	return labels
}

// carryOver returns the single faults of a run, in which each lost or late message has its event in the next run.
func carryOver(faults []fault, before, after *traffic) (singles []fault) {
	pairs := counterparts(before, after)
	for _, whole := range faults {
		for _, f := range whole.singles() {
			f.Label = whole.Label
			if f.isLossOrDelay() {
				now := pairs[before.byEvent[f.Event]]
				if now == nil {
					continue
				}
				f.Event = now.event
			}
			singles = append(singles, f)
		}
	}
	return singles
}

func (f fault) isLossOrDelay() bool { return f.mishap != "" && f.mishap != steplist.Duplicate }

// continues reports whether a fault is one that has been carried over from the run before.
func (f fault) continues(earlier fault) bool {
	switch {
	case f.isLossOrDelay():
		return earlier.isLossOrDelay() && f.Event == earlier.Event
	case f.step.Late:
		return earlier.step.Late && f.step.Node == earlier.step.Node
	case f.step.ID != 0:
		return f.step.ID == earlier.step.ID
	}
	return f.Text == earlier.Text
}

// singleFaults returns all faults of a run that can be removed.
func singleFaults(t *traffic, neighbors []explain.Neighbor) (all []fault) {
	r := t.run
	stepAt := make(map[uint64]steplist.Taken)
	for _, step := range conduct.Of(r.World).Taken() {
		stepAt[step.Event] = step
	}
	ofFaults, _ := triage.Experiments(r)
	for _, e := range ofFaults {
		f, step := fault{Text: e.Without, Event: e.Event}, stepAt[e.Event]
		switch {
		case len(e.Config.Plan) < len(r.Plan) || !step.Late && !step.Do.EndsNode():
			f.without = &e.Config
		case step.Late:
			f.step = step
			f.Text += " " + pausesOf(r, conduct.Of(r.World).Taken(), sim.NodeID(step.Node))
		default:
			f.step = step
		}
		all = append(all, f)
	}
	if r.Config.Steps != nil {
		all = append(all, faultsOfMessages(t, stepAt)...)
	}

	// The report also tests what is no fault by itself: a single choice, or a message that is only overtaken.
	for _, n := range neighbors {
		isKnown := slices.ContainsFunc(all, func(f fault) bool { return f.Event == n.Event })
		m := t.byEvent[n.Event]
		switch {
		case isKnown || m == nil || !n.Passes():
		case r.Config.Steps == nil:
			all = append(all, fault{Text: fmt.Sprint(n.Without, ", sent at ", moment(m.sent)), Event: n.Event, without: &n.Result.Config})
		default:
			all = append(all, fault{Text: "the delay of " + t.name(m), Event: n.Event, mishap: steplist.Delay})
		}
	}
	return all
}

// faultsOfMessages returns the mishaps of a list. A duplicate and a drop have their steps.
func faultsOfMessages(t *traffic, stepAt map[uint64]steplist.Taken) (all []fault) {
	w := t.run.World
	drops := make(map[uint64]steplist.Taken) // by the sending
	for _, step := range conduct.Of(w).Taken() {
		if step.Do == steplist.Drop {
			drops[w.Trace().Events[step.Event-1].Cause] = step
		}
	}
	for _, mishap := range conduct.Of(w).Account().Mishaps {
		m := t.byEvent[mishap.Event]
		if m == nil {
			continue
		}
		f := fault{Text: fmt.Sprintf("the %s of %s", mishap.Kind, t.name(m)), Event: mishap.Event, mishap: mishap.Kind, step: drops[m.event]}
		switch mishap.Kind {
		case steplist.Duplicate:
			f.step = stepAt[mishap.Event]
		case steplist.Pause:
			f.Text = "the pause that holds up " + t.name(m)
		}
		all = append(all, f)
	}
	return all
}

// pausesOf says from when to when the timers of a node are late in some steps of a run, or returns "".
func pausesOf(r *runner.Result, steps []steplist.Taken, node sim.NodeID) string {
	since, until := sim.MaxTime, time.Duration(0)
	for _, t := range steps {
		if t.Late && t.Node == int(node) {
			since, until = min(since, t.Time-record.Of(r.World).Fired(t.Event).Late), t.Time
		}
	}
	if since > until {
		return ""
	}
	return fmt.Sprintf("from %v to %v", moment(since), moment(until))
}

// groupByLabel makes one fault of those with the same label. The faults with labels come first, in the order of the report.
func groupByLabel(t *traffic, singles []fault) []fault {
	var labels []string
	byLabel := make(map[string][]fault)
	for _, f := range singles {
		if f.Label != "" && byLabel[f.Label] == nil {
			labels = append(labels, f.Label)
		}
		byLabel[f.Label] = append(byLabel[f.Label], f)
	}
	slices.SortFunc(labels, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }) // F9 before F10

	faults := []fault{}
	for _, label := range labels {
		parts := byLabel[label]
		if len(parts) == 1 {
			faults = append(faults, parts[0])
		} else {
			faults = append(faults, fault{Label: label, Text: summaryOf(t, parts), Event: parts[0].Event, Parts: parts})
		}
	}
	return append(faults, byLabel[""]...)
}

// summaryOf returns words for several faults: "the delay of 17 messages (Ping) from node 2 and node 3, sent from 20ms to 180ms".
func summaryOf(t *traffic, parts []fault) string {
	var texts, mishaps, kinds, senders []string
	var times []time.Duration
	add := func(words *[]string, word string) {
		if !slices.Contains(*words, word) {
			*words = append(*words, word)
		}
	}
	for _, f := range parts {
		if f.mishap == "" {
			texts = append(texts, f.Text)
			continue
		}
		m := t.byEvent[f.Event]
		add(&mishaps, strings.Replace(f.mishap, steplist.Pause, "wait", 1))
		add(&kinds, t.names.Kind(m.event))
		add(&senders, t.run.World.Name(m.from))
		times = append(times, moment(m.sent))
	}
	if len(times) > 0 {
		when := fmt.Sprintf("from %v to %v", slices.Min(times), slices.Max(times))
		if slices.Min(times) == slices.Max(times) {
			when = fmt.Sprint("at ", times[0])
		}
		texts = append(texts, fmt.Sprintf("the %s of %s (%s) from %s, sent %s", strings.Join(mishaps, " or "),
			prose.Count(len(times), "message"), prose.FirstFew(kinds, 3), strings.Join(senders, " and "), when))
	}
	return strings.Join(texts, ", and ")
}
