package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// The bugs of a cluster lie around its changes of the leader, and a fault that is shorter than its timeout causes none. These
// styles last for several timeouts, again and again. They need no types of message, so they serve nodes and real code alike.

// A ClusterStyle is one of those.
type ClusterStyle = *reactStyle

var (
	// Depositions cut off the server that answers clients, until another one does.
	Depositions ClusterStyle = &reactStyle{
		name: "depositions", weight: 3, needs: ThenDepose, servers: 2, rules: depositionsStyle,
		extras: slowLinks,
	}

	// Splits divide the servers anew every few timeouts.
	Splits ClusterStyle = &reactStyle{
		name: "splits", weight: 2, needs: ThenPartition, servers: 2, rules: func(*draw) []React { return nil },
		timed:  []generator{{kind: faultkind.Partition, make: noFault, series: (*draw).splits}},
		extras: slowLinks,
	}
)

// slowLinks delay all messages in three runs of four. On a healthy network an election is over before a second server has
// noticed that it is needed.
var slowLinks = [][]generator{{lightJitter}, {lightJitter}}

// DrawCluster draws a plan in a style, for servers whose timeout is known. It returns nil if the test does not allow the
// style.
func (a Allowance) DrawCluster(style ClusterStyle, source choice.Source, servers []sim.NodeID, timeout time.Duration) (plan Plan) {
	if !style.fits(&a) || !a.permits(faultkind.React) {
		return nil
	}
	d := &draw{Stream: choice.NewStream(source, "plan", style.name), shape: a.shape, allowed: &a, tempo: 1}
	d.cluster, d.until = servers, a.shape.Span
	d.shape.Span = timeoutsInSpan * timeout // of which the styles take their lengths

	generators := slices.Concat([]generator{reacting(style.rules)}, style.timed, style.drawExtras(d.Stream))
	for i := range generators {
		g := &generators[i]
		if g.series != nil && a.generates(g) {
			plan = append(plan, g.series(d)...)
		}
	}
	return plan
}

// members returns the servers that these styles strike.
func (d *draw) members() []sim.NodeID {
	if d.cluster == nil {
		return d.others(0)
	}
	return slices.Clone(d.cluster)
}

func depositionsStyle(d *draw) []React {
	depose := d.reactToAll(ThenDepose, OnAll)
	depose.Nodes, depose.Rate = d.members(), among(d, 50*choice.Percent, choice.Always, choice.Always)
	depose.Lasts = d.partOfSpan(3)
	return []React{depose}
}

// splits draws turns of one to three timeouts.
func (d *draw) splits() (plan Plan) {
	if d.N(100) == 0 { // benign choices give no faults
		return nil
	}
	until := d.until
	if until == 0 {
		until = d.shape.Span
	}
	timeout := max(min(d.shape.Span/timeoutsInSpan, until/4), time.Millisecond)
	for at := d.between(0, 2*timeout); at < until; {
		length := d.between(timeout, 3*timeout)
		for _, fault := range d.splitFaults() {
			plan = append(plan, Entry{At: at, For: length, Fault: fault})
		}
		at += length + d.between(time.Millisecond, timeout)
	}
	return plan
}

// splitFaults draws the faults of one turn. Nobody knows which server leads, so they take as many as the others can do without.
func (d *draw) splitFaults() []Fault {
	servers := d.shuffled(d.members())
	size := max((len(servers)-1)/2, 1)
	if d.shape.MaxDown > 0 {
		size = min(size, d.shape.MaxDown)
	}
	few, rest := slices.Sorted(slices.Values(servers[:size])), slices.Sorted(slices.Values(servers[size:]))

	kinds := []faultkind.ID{faultkind.Partition, faultkind.OneWay, faultkind.Crash, faultkind.Pause, faultkind.Pause, faultkind.Pause}
	kinds = slices.DeleteFunc(kinds, func(kind faultkind.ID) bool { return !d.allowed.permits(kind) })
	switch among(d, kinds...) {
	case faultkind.OneWay:
		return []Fault{among(d, OneWay{From: few, To: rest}, OneWay{From: rest, To: few})}
	case faultkind.Crash:
		return []Fault{Crash{Nodes: few}}
	case faultkind.Pause:
		// The timers of all these servers fire when they wake, so they become candidates at the same moment.
		var pauses []Fault
		for _, server := range rest {
			pauses = append(pauses, Pause{Node: server})
		}
		return pauses
	default:
		return []Fault{Partition{Groups: [][]sim.NodeID{few, rest}}}
	}
}
