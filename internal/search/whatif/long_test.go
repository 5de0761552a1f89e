//go:build long || slow

package whatif

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/dev/savedfailures"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// open returns the session that the command serve has for a file.
func open(t *testing.T, f savedfailures.Failure) tester {
	replay, err := replayer.Exact(t.Context(), f.Repro, f.Scenario, false)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	session, err := Open(t.Context(), f.Scenario, f.Repro, replay.Result, triage.In(dir))
	if err != nil {
		t.Fatal(err)
	}
	if session.runs[0].Verdict != checkers.Violated {
		t.Fatal("the stored run does not fail")
	}
	return tester{t, session, dir}
}

// The following code compares two traces. It shares nothing with the code that the test is about.

// A letter is a message as the test knows it: by its sender, its receiver and its time.
type letter struct {
	from, to string
	sent     time.Duration // in whole microseconds, as in an answer
}

// A journey is what a trace says of a message.
type journey struct {
	sending  sim.TraceEvent
	inner    string // the kind inside its envelope, or ""
	arrivals []sim.TraceEvent
	usual    time.Duration // no message takes longer without a fault
}

// journeysOf returns the messages that one node has sent to another before a time, with their arrivals before that time.
func journeysOf(r, other *runner.Result, end time.Duration) map[letter][]*journey {
	w := r.World
	all := make(map[letter][]*journey)
	byEvent := make(map[uint64]*journey)
	for _, e := range w.Trace().Events {
		switch {
		case e.At >= end:
		case e.Kind == sim.SendEvent && e.Node != e.Peer:
			byEvent[e.ID] = &journey{sending: e, inner: record.Of(w).Sketches.Kinds[e.ID], usual: 2 * min(latencyOf(r, e), latencyOf(other, e))}
			l := letter{w.Name(e.Node), w.Name(e.Peer), e.At.Round(time.Microsecond)}
			all[l] = append(all[l], byEvent[e.ID])
		case e.Kind == sim.DeliverEvent && byEvent[e.Cause] != nil:
			byEvent[e.Cause].arrivals = append(byEvent[e.Cause].arrivals, e)
		}
	}
	return all
}

func latencyOf(r *runner.Result, sending sim.TraceEvent) time.Duration {
	return r.World.Network().Slowest(int(sending.Node), int(sending.Peer), r.World.Network().Kind(sending.Name))
}

// typesOf returns the types of some messages, with their inner kinds.
func typesOf(journeys []*journey) (types []string) {
	for _, j := range journeys {
		types = append(types, j.sending.Name+" "+j.inner)
	}
	return types
}

// isSmooth reports whether the message has arrived once and in time, or still may at the end.
func (j *journey) isSmooth(end time.Duration) bool {
	if len(j.arrivals) == 0 {
		return end <= j.sending.At+j.usual
	}
	return len(j.arrivals) == 1 && j.arrivals[0].At <= j.sending.At+j.usual
}

// isAlike reports whether two journeys differ at most by the time for which a receiver may wait for its disk.
func isAlike(a, b *journey) bool {
	return slices.EqualFunc(a.arrivals, b.arrivals, func(a, b sim.TraceEvent) bool { return (a.At - b.At).Abs() < 2*time.Millisecond })
}

// String returns the type and the fate of the message.
func (j *journey) String() string {
	text := j.sending.Name + " arrives at"
	for _, e := range j.arrivals {
		text += fmt.Sprint(" ", e.At)
	}
	return text
}

// troublesOf returns the types and fates of the messages that are lost, late or duplicated.
func troublesOf(journeys []*journey, end time.Duration) (troubles []string) {
	for _, j := range journeys {
		if !j.isSmooth(end) {
			troubles = append(troubles, j.String())
		}
	}
	slices.Sort(troubles)
	return troubles
}

// endOf returns the time of the violation that has stopped a run, or else that of its end.
func endOf(r *runner.Result) time.Duration {
	if violations := r.World.Violations(); len(violations) > 0 {
		return violations[0].At
	}
	return r.Simulated
}

var mention = regexp.MustCompile(`from ([^,":]+?) to ([^,":]+?), sent at ([0-9][0-9.hmµs]*s)(?: and now at ([0-9][0-9.hmµs]*s))?`)

// lettersIn returns the messages that a part of an answer names.
func lettersIn(t *testing.T, part any) map[letter]bool {
	text, err := json.Marshal(part)
	if err != nil {
		t.Fatal(err)
	}
	named := make(map[letter]bool)
	for _, found := range mention.FindAllStringSubmatch(string(text), -1) {
		for _, at := range []string{found[3], cmp.Or(found[4], found[3])} {
			sent, err := time.ParseDuration(at)
			if err != nil {
				t.Fatal(err)
			}
			named[letter{found[1], found[2], sent}] = true
		}
	}
	return named
}

// removeEachFault removes each fault that the page offers for the saved run, and each of its parts, one at a time. It
// returns how many there are.
func (s tester) removeEachFault() int {
	offered, _ := s.ask(request{})
	var all []fault
	for _, f := range offered.Faults {
		all = append(all, f)
		all = append(all, f.Parts...)
	}
	for _, f := range all {
		if err := s.apply(s.Context(), []edit{{Do: "remove", Fault: f.Text, Event: f.Event}}); err != nil {
			s.Fatalf("without %s: %v", f.Text, err)
		}
		s.compare(s.runs[0].Result, s.runs[1], f)
		isNeeded := f.Label != "" && slices.ContainsFunc(offered.Faults, func(whole fault) bool { return whole.Text == f.Text })
		if isNeeded && s.runs[1].Verdict != checkers.Holds {
			s.Errorf("the report needs %s, but the run without it is %s", f.Label, s.runs[1].Verdict)
		}
	}
	return len(all)
}

// compare checks that each other message has the same fate in the run without a fault, unless the answer names it.
//
// Naming is not enough where nothing forces a change. In a list of steps, a message that arrives in time can only take
// along those on its own link, if that keeps their order.
func (s tester) compare(before *runner.Result, after *variant, removed fault) {
	end := min(endOf(before), endOf(after.Result))
	earlier, later := journeysOf(before, after.Result, end), journeysOf(after.Result, before, end)
	named := lettersIn(s.T, after.deed.Also)

	events, links := make(map[uint64]bool), make(map[letter]bool)
	mustKeep := before.Config.Steps != nil
	for _, f := range append([]fault{removed}, removed.Parts...) {
		events[f.Event] = true
		if f.Event == 0 || before.World.Trace().Events[f.Event-1].Kind != sim.SendEvent {
			mustKeep = false
			continue
		}
		e := before.World.Trace().Events[f.Event-1]
		links[letter{from: before.World.Name(e.Node), to: before.World.Name(e.Peer)}] = true
	}
	isRemoved := func(j *journey) bool {
		return events[j.sending.ID] || slices.ContainsFunc(j.arrivals, func(e sim.TraceEvent) bool { return events[e.ID] })
	}

	letters := maps.Clone(later)
	maps.Copy(letters, earlier)
	var unnamed, unforced []string
	for l := range letters {
		others := slices.DeleteFunc(slices.Clone(earlier[l]), isRemoved)
		want, got := troublesOf(others, end), troublesOf(later[l], end)
		if slices.Equal(want, got) {
			continue
		}
		difference := fmt.Sprintf("%v: %q, and not %q", l, got, want)
		if !named[l] {
			unnamed = append(unnamed, difference)
		}
		isSentAsBefore := slices.Equal(typesOf(earlier[l]), typesOf(later[l]))
		if mustKeep && isSentAsBefore && !links[letter{from: l.from, to: l.to}] && !slices.EqualFunc(earlier[l], later[l], isAlike) {
			unforced = append(unforced, difference)
		}
	}
	s.report(unnamed, "without %s, the answer does not name these changes", removed.Text)
	s.report(unforced, "without %s, messages on other links have other fates", removed.Text)
}

func (s tester) report(differences []string, format string, args ...any) {
	if len(differences) > 0 {
		slices.Sort(differences)
		s.Errorf("%s:\n%s", fmt.Sprintf(format, args...), prose.FirstLines(strings.Join(differences, "\n"), 4))
	}
}

// followUnchanged checks that the timetable of the saved run gives the same steps at the same times.
func (s tester) followUnchanged() {
	saved := s.runs[0]
	again, err := s.follow(s.Context(), saved.Config, newEditor(saved))
	if err != nil {
		s.Fatal(err)
	}
	want, got := conduct.Of(saved.World).Taken(), conduct.Of(again.World).Taken()
	isSame := func(a, b steplist.Taken) bool { return a.ID == b.ID && a.Time == b.Time }
	if !slices.EqualFunc(got, want, isSame) || again.Verdict != checkers.Violated {
		s.Errorf("without a change, the run %s with %d steps; want the %d saved ones", again.Verdict, len(got), len(want))
	}
}

func TestOtherMessagesKeepTheirFateOrAreNamed(t *testing.T) {
	var started, failures, removals atomic.Int64
	all := savedfailures.All(t)
	t.Cleanup(func() {
		t.Logf("%d removals in %d failures", removals.Load(), failures.Load())
		if slow.Enabled && started.Load() == int64(len(all)) && failures.Load() < 100 {
			t.Errorf("only %d failures have a fault to remove; want at least 100", failures.Load())
		}
	})
	for _, failure := range all {
		t.Run(failure.Name, func(t *testing.T) {
			t.Parallel()
			started.Add(1)
			session := open(t, failure)
			if session.runs[0].Config.Steps != nil {
				session.followUnchanged()
			}
			count := int64(session.removeEachFault())
			removals.Add(count)
			failures.Add(min(count, 1))
		})
	}
}
