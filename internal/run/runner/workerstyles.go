package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// A worker is idle nearly all the time, and done with a job in milliseconds. So a fault at a random time finds it with
// nothing to lose. These styles strike while it has work.

// backlog lets an outside API fail, so that work piles up and waits for its retries, and then ends a server.
func (p *planner) backlog() faults.Plan {
	server := p.serverWithDisk()
	if len(p.shape.APIs) == 0 || server == 0 || p.ending(server) == nil || !p.draws(faultkind.API) {
		return nil
	}
	plan := faults.Plan{{At: p.during(10, 60), Fault: faults.API{Node: drawOne(p, p.shape.APIs...), Then: "503"}}}
	for range 1 + p.N(3) {
		plan = append(plan, p.restart(server, p.during(40, 99))...)
	}
	return plan
}

// interruptedJobs strikes at sends or commits that are picked by their numbers. Most of those are steps of requests and
// jobs, however little of the time these take.
func (p *planner) interruptedJobs() faults.Plan {
	kinds := []faultkind.ID{faultkind.Kill, faultkind.Kill, faultkind.Reset, faultkind.DBCommit}
	kinds = slices.DeleteFunc(kinds, func(kind faultkind.ID) bool { return !p.draws(kind) })
	if p.shape.Nodes == 1 || p.serverWithDisk() == 0 || len(kinds) == 0 || p.allowed.Excludes(faultkind.Place, faultkind.Point) {
		return nil
	}
	kind := drawOne(p, kinds...)
	// An operation takes a few sends on its way in, and a few more in the background.
	operations := uint64(max(p.setup.Workload.Operations, 10))
	var plan faults.Plan
	for range 6 {
		var fault faults.Fault
		atSend := faults.Place{Operation: string(opkind.Send), Then: string(kind)}
		switch kind {
		case faultkind.DBCommit:
			fault = faults.DBCommit{Node: drawOne(p, p.shape.Databases...), When: "after", Times: 1 + int(p.N(2*operations))}
		case faultkind.Kill:
			atSend.Times = 1 + int(p.N(5*operations))
			atSend.Node = p.serverWithDisk()
			atSend.After, atSend.Lasts = true, briefly
			fault = atSend
		default:
			atSend.Node = p.serverWithDisk()
			atSend.Times = 1 + int(p.N(5*operations))
			fault = atSend
		}
		plan = append(plan, faults.Entry{Fault: fault})
	}
	return plan
}

// slowCommits lets transactions overlap and commit in another order than they have begun, while a worker keeps polling.
func (p *planner) slowCommits() faults.Plan {
	if !p.draws(faultkind.DBSlow) {
		return nil
	}
	longest := faults.Duration(250 * time.Millisecond << p.N(3))
	return faults.Plan{{Fault: faults.DBSlow{Node: drawOne(p, p.shape.Databases...), Rate: 25 * choice.Percent, By: longest}}}
}
