package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// recoveryGenerators returns the generators of kills, and of disks that fail without losing data. If they are requested, each shape gets them as
// if its With had them.
func recoveryGenerators(requested bool) []generator {
	return []generator{
		{kind: faultkind.Kill, max: 4, requested: requested, make: func(d *draw) Fault { return Kill{d.victims()} }},
		{kind: faultkind.WriteError, max: 2, requested: requested, brief: true, make: func(d *draw) Fault {
			f := WriteError{Node: d.node()}
			f.Rate, f.Once = d.failures()
			f.Metadata = d.N(2) == 1
			return f
		}},
		{kind: faultkind.ReadError, max: 2, requested: requested, brief: true, make: func(d *draw) Fault {
			f := ReadError{Node: d.node()}
			f.Rate, f.Once = d.failures()
			return f
		}},
		{kind: faultkind.DiskLimit, max: 1, requested: requested, make: func(d *draw) Fault {
			if d.N(3) == 2 {
				return DiskLimit{d.node(), "inodes", int64(d.N(4))}
			}
			return DiskLimit{d.node(), "bytes", 4096 * int64(d.N(1<<d.N(9)))}
		}},
	}
}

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
