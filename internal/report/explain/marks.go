package explain

import (
	"cmp"
	"slices"
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// addMarks marks the lines of the faults and choices without which the run does not fail in the same way.
func (fr *frame) addMarks(neighbors []Neighbor) {
	unplaced := 0
	for _, outcome := range []string{passes, failsOtherwise} {
		verdict := "run " + outcome + " without "
		causes := make(map[*Line][]string)
		for _, n := range neighbors {
			if outcomeOf(fr.run, n.Result) != outcome {
				continue
			}
			l, cause := fr.place(n)
			switch {
			case l == nil && (len(neighbors) == 1 || n.Without == AllFaults):
				fr.story.conclusions = append(fr.story.conclusions, "The "+verdict+oneLine(n.Without)+".")
			case l == nil:
				unplaced++
			case cause == itself:
				causes[l] = slices.Insert(causes[l], 0, cause)
			default:
				causes[l] = append(causes[l], cause)
			}
		}
		for l, all := range causes {
			if l.Mark != "" {
				l.Mark += "; "
			}
			l.Mark += "the " + verdict + strings.Join(slices.Compact(all), ", or without ")
		}
	}
	if unplaced > 0 {
		fr.story.LeftOut = append(fr.story.LeftOut, prose.Count(unplaced, "random choice")+" that the failure needs")
	}
}

// itself is what a mark calls the cause if its line is about nothing else.
const itself = "this"

// place returns the line that a neighbor is about, or nil, and what a mark there calls the cause.
func (fr *frame) place(n Neighbor) (l *Line, cause string) {
	if n.Event == 0 {
		return nil, ""
	}
	e := fr.event(n.Event)
	l = fr.lineOf[e.ID]
	if e.Kind == sim.SendEvent { // which is only a part of a step
		l = cmp.Or(l, fr.lineOf[e.Cause])
		if l != nil {
			return l, oneLine(n.Without)
		}
		if fr.result.Config.Steps != nil { // its step was folded
			return nil, ""
		}
	}
	if l == nil {
		own := fr.newLine(e, oneLine(n.Without))
		fr.faultLines = append(fr.faultLines, own)
		return &own.Line, itself
	}
	switch e.Kind {
	case sim.DeliverEvent:
		return l, "the duplicate"
	case sim.TimerEvent:
		return l, oneLine(n.Without)
	}
	if loss, ok := fr.entryOf(e.ID).Fault.(faults.PowerLoss); ok && l.Event != e.ID { // on the line of its crash
		if loss.Tear > 0 {
			return l, "torn writes"
		}
		return l, "unsynced writes that survive"
	}
	return l, itself
}

// entryOf returns the entry of a plan that began in an event, or zero.
func (fr *frame) entryOf(event uint64) faults.Entry {
	entry, _ := friend.Of(fr.result.World).Injection(event).Entry.(faults.Entry)
	return entry
}
