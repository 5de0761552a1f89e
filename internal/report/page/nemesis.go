package page

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// A Fault is an event of Jepsen's nemesis in a history.
type Fault struct {
	Name  string        // such as "start-partition"
	Value string        // as the file has it, or ""
	At    time.Duration // 0 if it has no time
	After uint64        // how many calls and returns precede it
}

// shownFaults returns the actions of Jepsen's nemesis among some operations, and the last one before them. An invocation is
// joined with its completion, which has the same name.
func (c *Check) shownFaults(operations []shownOperation) (faults []Fault) {
	const most = 500
	if len(operations) == 0 {
		return nil
	}
	first, last := operations[0].Invoked, uint64(0)
	for _, op := range operations {
		last = max(last, op.Invoked, op.Returned)
	}
	invoked := false // the last of faults lacks its completion
	for _, f := range c.Faults {
		f.After += 2 * uint64(c.Initial)
		switch {
		case invoked && faults[len(faults)-1].Name == f.Name:
			action := &faults[len(faults)-1]
			action.Value, invoked = cmp.Or(f.Value, action.Value), false
		case f.After+1 < first:
			faults, invoked = []Fault{f}, true
		case f.After <= last:
			faults, invoked = append(faults, f), true
		}
	}
	return faults[max(0, len(faults)-most):]
}

// addFault adds the event of a fault, and marks it on the timeline. As for operations, the order of the lines decides if its
// time does not fit.
func (p *historyData) addFault(f Fault, origin time.Duration, timed bool) {
	if timed && f.At >= origin && uint64(f.At-origin) < exactTimes {
		p.End = max(p.End, f.At-origin)
	}
	text := strings.TrimSpace(f.Name + " " + f.Value)
	p.Events = append(p.Events, []int64{
		int64(p.End), p.IndexOf(faultEvent), 0, 0, 0, p.IndexOf(f.Name), p.IndexOf(text), p.IndexOf(""),
	})
	p.Spans = append(p.Spans, Span{Kind: faultSpan, Text: text, Began: p.End, Ended: p.End + 1})
	p.faults = append(p.faults, line{At: p.End, Event: uint64(len(p.Events)), Text: "nemesis: " + text})
}

// addFaultLines adds to a story the faults within it, and the last one before it. The diagram of a page without a story gets all.
func (p *historyData) addFaultLines(hasEvidence bool) {
	if len(p.Story) == 0 {
		return
	}
	first, last := slices.Min(p.Story), slices.Max(p.Story)
	for i, l := range p.faults {
		isSuperseded := i+1 < len(p.faults) && p.faults[i+1].Event < first
		if hasEvidence && (l.Event > last || isSuperseded) {
			continue
		}
		p.Story = append(p.Story, l.Event)
		if hasEvidence {
			p.Lines = append(p.Lines, l)
		}
	}
}
