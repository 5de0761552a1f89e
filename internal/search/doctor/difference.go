package doctor

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/sim"
)

// The number of events shown before and after the first difference.
const (
	shownBefore = 4
	shownAfter  = 4
)

// A Difference is the first difference between the traces of two runs.
type Difference struct {
	Same      int              `json:"same"`      // the number of events before it
	Before    []sim.TraceEvent `json:"before"`    // the last of these events
	First     []sim.TraceEvent `json:"first"`     // the next events of the first run
	Second    []sim.TraceEvent `json:"second"`    // the next events of the second run
	Verdicts  [2]string        `json:"verdicts"`  // of the two runs
	Reordered bool             `json:"reordered"` // both runs do the same things next, in a different order
	Addresses bool             `json:"addresses"` // the next events differ only in memory addresses
}

// difference compares two recordings. It returns nil if they are equal.
func difference(a, b *recording) *Difference {
	if a.hash == b.hash {
		return nil
	}
	same := 0
	for same < len(a.events) && same < len(b.events) && a.events[same] == b.events[same] {
		same++
	}
	return &Difference{
		Same:      same,
		Before:    a.events[max(0, same-shownBefore):same],
		First:     a.events[same:min(len(a.events), same+shownAfter)],
		Second:    b.events[same:min(len(b.events), same+shownAfter)],
		Verdicts:  [2]string{a.verdict, b.verdict},
		Reordered: reordered(a.events[same:], b.events[same:]),
		Addresses: differInAddresses(a.events[same:], b.events[same:]),
	}
}

// reordered reports whether a and b begin with the same events in a different
// order: those at the same time, or those of the same handler, which can take
// time to write to its disk.
func reordered(a, b []sim.TraceEvent) bool {
	return permuted(simultaneous(a), simultaneous(b)) || permuted(sameHandler(a), sameHandler(b))
}

func simultaneous(events []sim.TraceEvent) []sim.TraceEvent {
	end := 0
	for end < len(events) && events[end].At == events[0].At {
		end++
	}
	return events[:end]
}

func sameHandler(events []sim.TraceEvent) []sim.TraceEvent {
	end := slices.IndexFunc(events, func(e sim.TraceEvent) bool {
		return e.Kind == sim.DeliverEvent || e.Kind == sim.TimerEvent || e.Kind == sim.BootEvent
	})
	if end < 0 {
		end = len(events)
	}
	return events[:end]
}

func permuted(a, b []sim.TraceEvent) bool {
	return len(a) > 1 && slices.Equal(descriptions(a), descriptions(b))
}

// descriptions returns sorted descriptions of events, without their times and
// causes. Node IDs are left out of boot events, since nodes are numbered in the
// order in which they are added.
func descriptions(events []sim.TraceEvent) []string {
	var all []string
	for _, e := range events {
		if e.Kind == sim.BootEvent {
			e.Node = 0
		}
		all = append(all, fmt.Sprint(e.Kind, e.Node, e.Peer, e.Name, e.Detail))
	}
	slices.Sort(all)
	return all
}

var address = regexp.MustCompile(`0x[0-9a-f]{5,16}\b`)

func differInAddresses(a, b []sim.TraceEvent) bool {
	if len(a) == 0 || len(b) == 0 || a[0] == b[0] {
		return false
	}
	first, second := a[0], b[0]
	first.Detail = address.ReplaceAllString(first.Detail, "0x")
	second.Detail = address.ReplaceAllString(second.Detail, "0x")
	return first == second
}

// String shows both traces around the difference, the events of only one run
// after - and +.
func (d *Difference) String() string {
	if len(d.First) == 0 && len(d.Second) == 0 {
		if d.Verdicts[0] == d.Verdicts[1] {
			return fmt.Sprintf("The %d events of the two runs are the same, but not their trace hashes.", d.Same)
		}
		return fmt.Sprintf("The %d events of the two runs are the same, but not the verdicts:\n- %s\n+ %s",
			d.Same, indent(d.Verdicts[0]), indent(d.Verdicts[1]))
	}
	var b strings.Builder
	fmt.Fprintf(&b, "The traces of two runs differ from event %d on (- first run, + second run):", d.Same+1)
	write := func(mark string, events []sim.TraceEvent) {
		for _, e := range events {
			fmt.Fprintf(&b, "\n%s %s", mark, indent(e.String()))
			if mark != " " && d.sameText() {
				fmt.Fprintf(&b, " (caused by event %d)", e.Cause)
			}
		}
		if len(events) == 0 {
			fmt.Fprintf(&b, "\n%s end of the run", mark)
		}
	}
	if len(d.Before) > 0 {
		write(" ", d.Before)
	}
	write("-", d.First)
	write("+", d.Second)
	return b.String()
}

// sameText reports whether the first events that differ have the same text: then
// they differ in their causes.
func (d *Difference) sameText() bool {
	return len(d.First) > 0 && len(d.Second) > 0 && d.First[0].String() == d.Second[0].String()
}

func indent(text string) string { return strings.ReplaceAll(text, "\n", "\n  ") }
