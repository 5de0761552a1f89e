package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// briefly is so short that the next operation of a client finds the fault gone.
const briefly = faults.Duration(time.Millisecond)

// longValues returns the entry that pads what clients write, or none if the workload is the test's own.
func (p *planner) longValues() faults.Plan {
	store := p.setup.Workload.Store != nil && p.setup.Workload.Client == nil
	if !store && !p.setup.readyMade() || p.allowed.Excludes(faultkind.LongValues) {
		return nil
	}
	// Twenty of them fill a block. Each fits into a file name, with a suffix, and into a column of 255 characters.
	const longest = 240
	return faults.Plan{{Fault: faults.LongValues{Bytes: longest - int(p.N(16))}}}
}

// shortWrites lets a disk be full when a file needs its next block, and have room again for later writes.
func (p *planner) shortWrites() faults.Plan {
	plan, server := p.longValues(), p.serverWithDisk()
	if plan == nil || server == 0 || !p.draws(faultkind.DiskFull) {
		return nil
	}
	if p.N(3) == 0 || p.allowed.Excludes(faultkind.Place) {
		begin := p.during(0, 50)
		length := max(p.during(70, 100)-begin, time.Millisecond)
		plan = append(plan, faults.Entry{At: begin, For: length, Fault: faults.DiskFull{Node: server}})
	} else {
		// Nobody knows which write will cross a block, so every other one finds the disk full. A short log gets there late.
		const writes = 32
		begin := drawOne(p, 0, p.during(50, 75))
		for times := 1 + int(p.N(2)); times <= writes; times += 2 {
			full := faults.Place{Node: server, Operation: string(opkind.Write), Times: times, Then: string(faultkind.DiskFull),
				Lasts: briefly}
			plan = append(plan, faults.Entry{At: begin, Fault: full})
		}
	}
	return append(plan, p.restart(server, p.during(99, 99))...)
}

// tornWrites lets the power fail between a write and its sync, several times, so that later records follow a torn one.
func (p *planner) tornWrites() faults.Plan {
	plan, server := p.longValues(), p.serverWithDisk()
	if plan == nil || server == 0 || p.allowed.Excludes(faultkind.Crash, faultkind.PowerLoss, faultkind.Place, faultkind.Point) {
		return nil
	}
	plan = append(plan, faults.Entry{Fault: faults.PowerLoss{Tear: choice.Always}})
	for range 3 + p.N(4) {
		crash := faults.Place{
			Node: server, Operation: string(opkind.Write), After: true, Times: 1 + int(p.N(burstSize)),
			Then: string(faultkind.Crash), Lasts: briefly,
		}
		plan = append(plan, faults.Entry{At: p.during(0, 80), Fault: crash})
	}
	return append(plan, p.restart(server, p.during(99, 99))...)
}

// tornOwnFiles is tornWrites for a service that has no database to store for it. A search of 100 seeds needs a dozen such runs
// not to miss a torn tail.
func (p *planner) tornOwnFiles() faults.Plan {
	if len(p.shape.Databases) > 0 || ability.Any(p.world, ability.Stock) {
		return nil
	}
	return p.tornWrites()
}

// interruptedSaves ends a server between the steps in which it replaces a file. They take no time, so a timed fault never
// comes between them. Nobody knows which steps a service has, so the plan waits for each kind.
func (p *planner) interruptedSaves() faults.Plan {
	server := p.serverWithDisk()
	// A kill keeps the step that was made, where a crash mostly undoes it.
	endings := []faultkind.ID{faultkind.Kill, faultkind.Kill, faultkind.Kill, faultkind.Crash}
	endings = slices.DeleteFunc(endings, func(kind faultkind.ID) bool { return !p.draws(kind) })
	if !p.setup.readyMade() || server == 0 || len(endings) == 0 || p.allowed.Excludes(faultkind.Place, faultkind.Point) {
		return nil
	}
	var plan faults.Plan
	for _, operation := range []opkind.ID{opkind.Create, opkind.Truncate, opkind.Remove, opkind.Rename, opkind.Sync} {
		end := faults.Place{
			Node: server, Operation: string(operation), After: true, Times: 1 + int(p.N(3)),
			Then: string(drawOne(p, endings...)), Lasts: briefly,
		}
		plan = append(plan, faults.Entry{At: p.during(10, 60), Fault: end})
	}
	return append(plan, p.restart(server, p.during(99, 99))...)
}

// failingReads fails a single read after a restart. It is for systems that need all their servers, to which profiles give
// no failing reads. The data is unharmed, so a program that exits on the error finds all of it at its next start.
func (p *planner) failingReads() faults.Plan {
	// A ready workload excludes unreadable sectors because they lose data, which says nothing about errors that pass.
	wanted := !p.allowed.Excludes(faultkind.Unreadable) || p.setup.readyMade() || p.setup.requests(faultkind.ReadError)
	server := p.serverWithDisk()
	if !p.shape.AllNeeded || !wanted || server == 0 || p.ending(server) == nil ||
		p.allowed.Excludes(faultkind.ReadError, faultkind.Place) {
		return nil
	}
	var plan faults.Plan
	for range 1 + p.N(3) {
		at := p.during(20, 90)
		times := 1 + int(p.N(1<<p.N(6)))
		failure := faults.Place{Node: server, Operation: string(opkind.Read), Times: times, Then: string(faultkind.ReadError)}
		plan = append(plan, p.restart(server, at)...)
		plan = append(plan, faults.Entry{At: at, Fault: failure})
	}
	return plan
}

// withLongValues pads what clients write in the plans that cut the writes of nodes short, and in half of those that tear them.
// Short records may never cross the end of a block or a sector.
func (pl *planning) withLongValues(plan faults.Plan) faults.Plan {
	has := func(reaction faults.Reaction) bool {
		return slices.ContainsFunc(plan, func(e faults.Entry) bool {
			react, ok := e.Fault.(faults.React)
			return ok && react.Then == reaction
		})
	}
	if !has(faults.ThenTear) && !has(faults.ThenShortWrite) {
		return plan
	}
	p := planner{Stream: choice.NewStream(pl.source, "plan", "long values"), basis: pl.basis, allowed: pl.allowance()}
	if p.N(2) == 0 && !has(faults.ThenShortWrite) {
		return plan
	}
	return append(p.longValues(), plan...)
}
