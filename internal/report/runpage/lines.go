package runpage

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/report/explain"
)

// A line is a step of the explanation. Its type in the scripts is Line, in web/run.js of package page.
type line struct {
	At         time.Duration `json:"at"`
	Text       string        `json:"text"`
	Brief      string        `json:"brief,omitempty"`
	Difference string        `json:"difference,omitempty"`
	Routine    bool          `json:"routine,omitempty"` // the short form leaves it out
	Event      uint64        `json:"event,omitempty"`
	Violation  bool          `json:"violation,omitempty"`
	Mark       mark          `json:"mark,omitempty"`

	Step    int              `json:"step,omitempty"`
	Depth   int              `json:"depth,omitempty"` // it is a part of the last line with a lesser depth
	Changes []explain.Change `json:"changes,omitempty"`
	Printed []string         `json:"printed,omitempty"`
	Sources []source         `json:"sources,omitempty"`
	Tested  string           `json:"tested,omitempty"` // see [explain.Line.Mark]
	Events  []uint64         `json:"events,omitempty"` // those that the diagram has for it
	State   []explain.Field  `json:"state,omitempty"`  // of its node after it, unless that draws itself
}

// A mark makes a line stand out.
type mark string

const (
	isBug     mark = "bug"     // the injected bug acts in this step
	isInstead mark = "instead" // the correct code does this in place of what failed
)

func newLine(l explain.Line) line {
	return line{
		At: l.At, Event: l.Event, Violation: l.Violation, Routine: l.Routine,
		Text: l.Text, Brief: l.Brief, Difference: l.Difference,
		Step: l.Step, Changes: l.Changes, Printed: l.Printed, Tested: l.Mark,
	}
}

// addLines adds lines, each followed by those that are nested in it, which get the number of its step.
func (p *run) addLines(lines []explain.Line, depth, step int) {
	for _, l := range lines {
		added := newLine(l)
		added.Depth, added.Step = depth, cmp.Or(l.Step, step)
		p.Lines = append(p.Lines, added)
		p.addLines(l.Nested, depth+1, added.Step)
	}
}

// lineAbout returns the event of the marked line that tells an event, or the step which has made it; or else 0.
func (p *run) lineAbout(event uint64) uint64 {
	if event == 0 {
		return 0
	}
	const cause = 4 // see [run.Events]
	for _, id := range []uint64{event, uint64(p.Events[event-1][cause])} {
		if id != 0 && slices.ContainsFunc(p.Lines, func(l line) bool { return l.Event == id && l.Tested != "" }) {
			return id
		}
	}
	return 0
}

// markLines marks the lines of some steps, and adds those that the explanation lacks.
func (p *run) markLines(marked []explain.Line, m mark) {
	for _, l := range marked {
		same := slices.IndexFunc(p.Lines, func(old line) bool { return l.Event != 0 && old.Event == l.Event })
		if same >= 0 {
			old := &p.Lines[same]
			old.Mark, old.Brief, old.Difference, old.Routine = m, l.Brief, l.Difference, false
			continue
		}
		added := newLine(l)
		added.Mark = m
		// A violation stays last, even if it was found in this very step.
		place := slices.IndexFunc(p.Lines, func(old line) bool {
			return old.Violation && old.Step == 0 && old.At >= l.At || cmp.Or(cmp.Compare(old.At, l.At), cmp.Compare(old.Event, l.Event)) > 0
		})
		if place < 0 {
			place = len(p.Lines)
		}
		p.Lines = slices.Insert(p.Lines, place, added)
	}
}
