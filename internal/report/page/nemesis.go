package page

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/historyfile"
	"seedbed.example/internal/report/explain"
	"seedbed.example/sim"
)

// A shownFault is an action of Jepsen's nemesis that the page of a history has.
type shownFault struct {
	historyfile.RecordedFault

	lasts  bool        // until another one ends it
	end    *shownFault // that one, or nil
	isEnd  bool        // it ends others
	result bool        // the file also has its completion
	event  uint64      // on the page
	at     time.Duration
}

func (f *shownFault) text() string { return strings.TrimSpace(f.Name + " " + f.Value) }

// shownFaults returns the faults that begin or last among some operations.
func (c *Check) shownFaults(operations []shownOperation) []*shownFault {
	const most = 500
	if len(operations) == 0 {
		return nil
	}
	first, last := operations[0].Invoked, uint64(0)
	for _, op := range operations {
		last = max(last, op.Invoked, op.Returned)
	}
	faults := slices.DeleteFunc(c.actions(), func(f *shownFault) bool {
		lastsUntilThen := f.lasts && (f.end == nil || f.end.After+1 >= first)
		return f.After > last || f.After+1 < first && !lastsUntilThen
	})
	return faults[max(0, len(faults)-most):]
}

// actions joins each invocation of the nemesis with its completion, which has the same name, and finds what ends it.
func (c *Check) actions() (all []*shownFault) {
	var open []*shownFault
	for _, recorded := range c.Faults {
		if len(all) > 0 && all[len(all)-1].Name == recorded.Name && !all[len(all)-1].result {
			invoked := all[len(all)-1]
			invoked.Value, invoked.result = cmp.Or(recorded.Value, invoked.Value), true
			continue
		}
		f := &shownFault{RecordedFault: recorded}
		f.After += 2 * uint64(c.Initial)
		open = slices.DeleteFunc(open, func(earlier *shownFault) bool {
			// The same fault again takes its place, so that only a few are ever open.
			if ends(f.Name, earlier.Name) || f.Name == earlier.Name {
				earlier.end, f.isEnd = f, f.isEnd || f.Name != earlier.Name
			}
			return earlier.end != nil
		})
		f.lasts = !f.isEnd && slices.ContainsFunc(wordsOf(f.Name), func(word string) bool { return endings[word] != nil })
		if f.lasts {
			open = append(open, f)
		}
		all = append(all, f)
	}
	return all
}

// endings has the words with which Jepsen's tests begin a fault that lasts, and those with which they end it.
var endings = map[string][]string{
	"start": {"stop", "heal"}, "partition": {"stop", "heal"}, "isolate": {"heal"},
	"kill": {"start", "restart"}, "crash": {"start", "restart"}, "pause": {"resume"}, "bump": {"reset"}, "strobe": {"reset"},
}

// ends reports whether an action ends an earlier one, as stop-partition ends start-partition, but stop-packet does not.
func ends(name, earlier string) bool {
	words, earlierWords := wordsOf(name), wordsOf(earlier)
	for _, beginning := range earlierWords {
		i := slices.IndexFunc(words, func(word string) bool { return slices.Contains(endings[beginning], word) })
		if i < 0 {
			continue
		}
		subject := slices.Delete(slices.Clone(words), i, i+1)
		return !slices.ContainsFunc(subject, func(word string) bool { return !slices.Contains(earlierWords, word) })
	}
	return false
}

func wordsOf(name string) []string {
	return strings.FieldsFunc(name, func(c rune) bool { return c == '-' || c == '_' || c == ' ' })
}

// addFault adds the event of a fault. As for operations, the order of the lines decides if its time does not fit.
func (p *run) addFault(f *shownFault, origin time.Duration, timed bool) {
	if timed && f.At >= origin && uint64(f.At-origin) < exactTimes {
		p.End = max(p.End, f.At-origin)
	}
	kind := sim.FaultEvent
	if f.isEnd {
		kind = sim.FaultEndEvent
	}
	p.Events = append(p.Events, []int64{int64(p.End), p.text(string(kind)), 0, 0, 0, p.text(f.Name), p.text(f.text()), p.text("")})
	f.event, f.at = uint64(len(p.Events)), p.End
}

// addFaultSpans adds a bar to the timeline for each fault.
func (p *run) addFaultSpans(faults []*shownFault) {
	for _, f := range faults {
		s := span{Kind: string(explain.FaultEpisode), Text: f.text(), Began: f.at, Ended: f.at + 1}
		switch {
		case f.isEnd:
			continue
		case f.end != nil && f.end.event != 0:
			s.Ended = max(f.end.at, s.Ended)
		case f.lasts:
			s.Ended = 0
		}
		p.Spans = append(p.Spans, s)
	}
}

// addFaultLines adds to a story the faults that begin, last or end within it. The diagram of a page without one gets all.
func (p *run) addFaultLines(faults []*shownFault, hasEvidence bool) {
	if len(p.Story) == 0 {
		return
	}
	first, last := slices.Min(p.Story), slices.Max(p.Story)
	for _, f := range faults {
		lastsUntilThen := f.lasts && (f.end == nil || f.end.event == 0 || f.end.event > first)
		if hasEvidence && (f.event > last || f.event < first && !lastsUntilThen) {
			continue
		}
		p.Story = append(p.Story, f.event)
		if hasEvidence {
			p.Lines = append(p.Lines, line{At: f.at, Event: f.event, Text: "nemesis: " + f.text()})
		}
	}
}
