package explain

import (
	"slices"
	"strings"

	"seedbed.example/sim"
)

// maxLines is the length of the longest explanation, with its contrasts and its remark on what is left out.
const maxLines = 39

// length returns the number of lines that the explanation has so far.
func (x *explainer) length() int {
	length := 0
	for _, text := range []string(nil) {
		length += 1 + strings.Count(text, "\n")
	}
	for _, l := range x.lines {
		length += 1 + strings.Count(l.Text, "\n")
	}
	return length
}

// cut removes lines until the explanation is short enough, and returns their number. The lines must be sorted. Those
// about faults and about the violation stay as long as there are others, and of equal ones the earliest goes.
func (x *explainer) cut() (removed int) {
	for x.length()+1 > maxLines {
		i := slices.IndexFunc(x.lines, x.dispensable)
		if i < 0 {
			i = slices.IndexFunc(x.lines, func(l line) bool { return !l.Violation })
		}
		if i < 0 {
			return removed
		}
		x.lines = slices.Delete(x.lines, i, i+1)
		removed++
	}
	return removed
}

func (x *explainer) dispensable(l line) bool {
	if l.Violation || l.event == 0 || l.event > uint64(len(x.events)) {
		return false
	}
	essential := []sim.TraceEventKind{sim.CrashEvent, sim.HaltEvent, sim.FaultEvent, sim.InvokeEvent, sim.ReturnEvent}
	// Requests were chosen for what they explain, and the earliest one is often the cause.
	return !slices.Contains(essential, x.event(l.event).Kind) && !isRequest(x.event(l.event))
}
