package whatif

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A consequence is what an edit has done to other faults, although nobody has asked for that.
type consequence struct {
	Text     string   `json:"text"`
	Messages []string `json:"messages,omitempty"` // what has become of each, if Text counts several
}

// Asked is what an edit is about. Its changes are no consequences.
type asked struct {
	removed []fault
	message uint64 // the sending of one that is delivered or dropped
	steps   []int  // the IDs of those that are added
}

func (a asked) removes(event uint64) bool {
	return slices.ContainsFunc(a.removed, func(f fault) bool { return f.Event == event })
}

// consequences compares the run before an edit with that after it. It reads only what the runs have done, so it also
// names what the edit could not keep as it was, for whichever reason.
func consequences(before, after *runner.Result, a asked) (all []consequence) {
	var texts []string
	if before.Config.Steps == nil {
		texts = changedPlannedCrashes(before, after, a)
	} else {
		texts = slices.Concat(changedCrashes(before, after, a), changedPauses(before, after, a))
	}
	for _, text := range texts {
		all = append(all, consequence{Text: text})
	}
	return append(all, changedMessages(trafficOf(before, after), trafficOf(after, before), a)...)
}

// changedCrashes names the crashes and restarts of a list that have moved, and the crashes that have come or gone.
func changedCrashes(before, after *runner.Result, a asked) (texts []string) {
	name := func(t steplist.Taken) string {
		return fmt.Sprintf("the %s of %s at %v", t.Do, before.World.Name(sim.NodeID(t.Node)), moment(t.Time))
	}
	for _, old := range conduct.Of(before.World).Taken() {
		if !old.Do.EndsNode() && old.Do != steplist.Restart {
			continue
		}
		now, isTaken := takenIn(after, old.Step)
		switch {
		case isTaken && now.Time != old.Time:
			texts = append(texts, fmt.Sprint(name(old), " moves to ", moment(now.Time)))
		case !isTaken && old.Do.EndsNode() && !a.removes(old.Event):
			texts = append(texts, name(old)+" no longer happens")
		}
	}
	for _, now := range conduct.Of(after.World).Taken() {
		if !now.Do.EndsNode() || slices.Contains(a.steps, now.ID) {
			continue
		}
		if _, wasTaken := takenIn(before, now.Step); !wasTaken {
			texts = append(texts, name(now)+" now happens")
		}
	}
	return texts
}

// takenIn returns what has become of a step in another run.
func takenIn(r *runner.Result, step steplist.Step) (_ steplist.Taken, isTaken bool) {
	for _, t := range conduct.Of(r.World).Taken() {
		if t.ID == step.ID && t.Do == step.Do && t.Node == step.Node {
			return t, true
		}
	}
	return steplist.Taken{}, false
}

// changedPlannedCrashes is changedCrashes for a run that follows a plan, in which a crash may wait for an event.
func changedPlannedCrashes(before, after *runner.Result, a asked) (texts []string) {
	for _, old := range crashesLacking(before, after) {
		if !a.removes(old.ID) && !a.removes(old.Cause) {
			texts = append(texts, fmt.Sprintf("the crash of %s at %v no longer happens", before.World.Name(old.Node), moment(old.At)))
		}
	}
	for _, now := range crashesLacking(after, before) {
		if now.At < before.Simulated {
			texts = append(texts, fmt.Sprintf("the crash of %s at %v now happens", after.World.Name(now.Node), moment(now.At)))
		}
	}
	return texts
}

// crashesLacking returns the crashes of a run that another one does not have at their times.
func crashesLacking(r, other *runner.Result) (lacking []sim.TraceEvent) {
	for _, e := range r.World.Trace().Events {
		isSame := func(o sim.TraceEvent) bool { return o.Kind == e.Kind && o.Node == e.Node && o.At == e.At }
		if e.Kind == sim.CrashEvent && !slices.ContainsFunc(other.World.Trace().Events, isSame) {
			lacking = append(lacking, e)
		}
	}
	return lacking
}

// changedPauses names the nodes whose timers are late at other times than before.
func changedPauses(before, after *runner.Result, a asked) (texts []string) {
	w, end := before.World, conduct.Of(before.World).Timetable().End
	// A timer that was overdue at the end of the list may now fire there, which shows a pause but does not add one.
	later := slices.DeleteFunc(slices.Clone(conduct.Of(after.World).Taken()), func(t steplist.Taken) bool {
		if !t.Late || t.Time < end {
			return false
		}
		_, wasTaken := takenIn(before, t.Step)
		return !wasTaken
	})
	for _, node := range slices.Concat(w.Servers(), w.Clients()) {
		if slices.ContainsFunc(a.removed, func(f fault) bool { return f.step.Late && f.step.Node == int(node) }) {
			continue
		}
		old, now := pausesOf(before, conduct.Of(w).Taken(), node), pausesOf(after, later, node)
		switch {
		case old == now:
		case now == "":
			texts = append(texts, fmt.Sprintf("the pauses of %s %s no longer happen", w.Name(node), old))
		case old == "":
			texts = append(texts, fmt.Sprintf("%s now has pauses %s", w.Name(node), now))
		default:
			texts = append(texts, fmt.Sprintf("the pauses of %s %s now last %s", w.Name(node), old, now))
		}
	}
	return texts
}

// A change is a way in which a message can differ between two runs, as words that follow the number of such messages.
type change string

// The changes.
const (
	unhelped  change = "messages still don't arrive in time"
	nowAbsent change = "messages no longer arrive"
	nowLate   change = "messages now arrive late, or more than once"
	nowInTime change = "lost or late messages now arrive in time"
	moved     change = "lost or late messages are sent at other times"
	gone      change = "lost or late messages are no longer sent"
	added     change = "new messages are lost or late"
)

// changedMessages names each message that has a fault in one of the runs, and not the same fault in the other.
func changedMessages(before, after *traffic, a asked) (all []consequence) {
	lines := make(map[change][]string)
	note := func(c change, format string, args ...any) { lines[c] = append(lines[c], fmt.Sprintf(format, args...)) }
	isRemoved := make(map[*message]bool)
	for _, f := range a.removed {
		isRemoved[before.byEvent[f.Event]] = true
	}

	// Nothing is known of what a run would have done after its violation.
	end := min(before.end, after.end)
	pairs := counterparts(before, after)
	for _, old := range before.messages {
		now := pairs[old]
		switch {
		case old.event == a.message:
		case now == nil:
			if !old.isInTime(before.end) && !isRemoved[old] {
				note(gone, "%s, is no longer sent; before, it %s", before.name(old), old.fate(before.end).past)
			}
		case isRemoved[old]:
			if !now.isInTime(after.end) {
				note(unhelped, "%s, still %s", after.name(now), now.fate(after.end).present)
			}
		case old.sent != now.sent:
			if !old.isInTime(before.end) || !now.isInTime(after.end) {
				note(moved, "%s and now at %v, %s; before, it %s", before.name(old), moment(now.sent),
					now.fate(after.end).present, old.fate(before.end).past)
			}
		case old.isInTime(end) && now.isInTime(end), slices.Equal(old.arrivalsBefore(end), now.arrivalsBefore(end)):
		default:
			note(changeTo(now, end), "%s, now %s; before, it %s", before.name(old), now.fate(after.end).present, old.fate(before.end).past)
		}
	}
	isPaired := pairedOf(pairs)
	for _, now := range after.messages {
		if !isPaired[now] && !now.isInTime(end) {
			note(added, "%s, is new, and %s", after.name(now), now.fate(after.end).present)
		}
	}

	for _, c := range []change{unhelped, nowAbsent, nowLate, nowInTime, moved, gone, added} {
		switch len(lines[c]) {
		case 0:
		case 1:
			all = append(all, consequence{Text: lines[c][0]})
		default:
			all = append(all, consequence{Text: fmt.Sprint(prose.Large(len(lines[c])), " ", c), Messages: lines[c]})
		}
	}
	return all
}

// changeTo returns the change of a message that had another fate before a time.
func changeTo(now *message, end time.Duration) change {
	switch {
	case now.isInTime(end):
		return nowInTime
	case len(now.arrivals) == 0:
		return nowAbsent
	}
	return nowLate
}

// A fate says what becomes of a message, in two tenses.
type fate struct{ present, past string }

// fate returns that of a message in a run which ends at a time.
func (m *message) fate(end time.Duration) fate {
	var times []string
	for _, at := range m.arrivals {
		times = append(times, moment(at).String())
	}
	when := "at " + strings.Join(times, " and at ")
	switch {
	case len(times) == 0 && m.isInTime(end):
		return fate{"is on its way at the end", "was on its way at the end"}
	case len(times) == 0:
		return fate{"does not arrive", "did not arrive"}
	case len(times) == 1 && m.arrivals[0] <= m.due:
		when = "in time"
	}
	return fate{"arrives " + when, "arrived " + when}
}
