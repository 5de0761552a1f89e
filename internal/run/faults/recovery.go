package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// failures draws which calls fail: mostly all for a moment, or a single one.
func (d *draw) failures() (rate choice.Rate, once bool) {
	switch d.N(4) {
	case 2:
		return choice.Always, true
	case 3:
		return d.upTo(choice.Always / 2), d.N(2) == 1
	default:
		return choice.Always, false
	}
}

// moment draws the length of a brief fault, from 5 to 640 ms.
func (d *draw) moment() time.Duration { return 5 * time.Millisecond << d.N(8) }

// killAtPoints makes half of the crashes at points kills, if the plan has kills. Few kills at random times come between
// a write and its sync.
func (p Plan) killAtPoints(source choice.Source) {
	if !slices.ContainsFunc(p, func(e Entry) bool { return KindOf(e.Fault) == faultkind.Kill }) {
		return
	}
	draw := choice.NewStream(source, "plan", "kill at points")
	for i, e := range p {
		if point, ok := e.Fault.(Point); ok && point.then() == faultkind.Crash && draw.N(2) == 1 {
			point.Then = string(faultkind.Kill)
			p[i].Fault = point
		}
	}
}

// killInsteadOfCrashing keeps the crashes at points as kills, if only those are permitted. It drops other points that do
// what is not permitted.
func (p Plan) killInsteadOfCrashing(a *Allowance) Plan {
	kept := p[:0]
	for _, e := range p {
		point, ok := e.Fault.(Point)
		if ok && point.then() == faultkind.Crash && !a.permitsAtPoint(faultkind.Crash) {
			point.Then = string(faultkind.Kill)
			e.Fault = point
		}
		if !ok || a.permitsAtPoint(point.then()) || point.then() == faultkind.Kill && slices.Contains(a.Kinds(), faultkind.Kill) {
			kept = append(kept, e)
		}
	}
	return kept
}
