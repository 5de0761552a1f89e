package faults

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// callReactions strike at one operation of a disk or a connection, as a sweep does.
var callReactions = []reaction{
	atCall("kill", "kill a process after an operation", slices.Concat(changes, outputs), "point"),
	atCall("writeerror", "fail writes", []string{"write"}),
	atCall("readerror", "fail reads", []string{"read"}),
	atCall("syncfailure", "fail syncs", []string{"sync"}),
	atCall("diskfull", "fill a disk", []string{"create", "write", "truncate"}),
	atCall("reset", "reset connections", []string{"send"}),
	atCall("stall", "stall connections", []string{"send"}),
}

// atCall returns the reaction that aims a kind of fault at some operations. It may need further kinds.
func atCall(kind, text string, operations []string, needs ...string) reaction {
	strike := func(o *occasion, p *engine.Operation) {
		f := o.source.Place
		f.Then, f.After = kind, kind == "kill"
		if f.aim().lasts > 0 {
			f.Lasts = Duration(o.length())
		}
		o.strikeHere(f, p)
	}
	return reaction{name: kind, text: text, kinds: append(needs, kind, "place"), at: operations, scope: eachServer, strike: first(strike)}
}

// harmful reports whether the strikes may change the memory or the disk of a node.
func (f React) harmful() bool {
	return slices.ContainsFunc([]string{"crash", "kill", "writeerror", "readerror", "syncfailure", "diskfull"}, f.injects)
}

// sourceOfCall returns the code location of a system call, or nil if no rule could strike there.
func (r *reactor) sourceOfCall(p *engine.Operation) *source {
	// A location takes a call stack, and for a program an exchange with its process. Most calls are reads, which need none.
	wanted := func(e Entry) bool {
		f, ok := e.Fault.(React)
		return ok && f.Disks && has(f.Nodes, sim.NodeID(p.Node)) && slices.Contains(findReaction(f.Then).at, p.Op)
	}
	if !slices.ContainsFunc(r.in.plan, wanted) {
		return nil
	}
	// A native program has no locations. A [Place] without one counts the calls from all locations.
	anywhere := r.sourceNamed(p, "")
	location, _ := p.Where()
	if location == "" || anywhere == nil {
		return anywhere
	}
	anywhere.Times++
	return r.sourceNamed(p, location)
}

// machineReactions are those of the mix for machines, each as often as its weight.
var machineReactions = []string{
	"interrupt", "interrupt", "interrupt", "kill", "kill", "writeerror", "syncfailure", "diskfull", "reset",
}

// clusterReactions are added if there are several servers.
var clusterReactions = []string{"partition", "partition", "pause", "reset", "stall"}

// reactingOneIn is how rare such runs are in the mix.
const reactingOneIn = 6

// pickReacting draws whether a run with machines has faults that react, and returns its profile.
func pickReacting(source choice.Source, a *Allowance) (p Profile, ok bool) {
	if !a.permits("react") {
		return p, false
	}
	d := choice.NewStream(source, "plan", "reacting")
	if d.N(reactingOneIn) != 1 {
		return p, false
	}
	allowed := slices.Clone(machineReactions)
	if a.shape.Nodes > 1 {
		allowed = append(allowed, clusterReactions...)
	}
	allowed = slices.DeleteFunc(allowed, func(then string) bool {
		return !a.permitsReaction(then) || then == "interrupt" && !a.permits("place")
	})
	if len(allowed) == 0 {
		return p, false
	}
	then := allowed[d.N(uint64(len(allowed)))]
	rules := func(d *draw) []React { return []React{d.reactToCalls(then)} }
	p = Profile{ID: "react", generators: []generator{reacting(rules), powerLoss}}
	aim := Place{Then: then}.aim()
	if aim != nil && aim.lingers {
		p.generators = append(p.generators, lastCrash)
	}
	return p, true
}

// reactToCalls draws a rule for rare code locations.
func (d *draw) reactToCalls(then string) React {
	f := d.react(then)
	f.Disks, f.On = true, "rare"
	// Clients send in bursts, so even the busiest location rests for a good part of the span.
	f.Lately = d.partOfSpan(1 << d.N(2))
	// A small program has ten locations, and a large one hundreds.
	f.Share, f.Rate = 80*choice.Percent>>d.N(3), choice.Always
	if f.harmful() { // the server must get on with its work to come to the rare locations
		f.Lasts = d.partOfSpan(32 << d.N(6))
	}
	return f
}

// lastCrash shows what earlier faults have left on the disks.
var lastCrash = generator{kind: "crash", make: crashOfAll, series: func(d *draw) Plan {
	if d.N(4) == 0 {
		return nil
	}
	at := d.between(d.shape.Span*8/10, d.shape.Span*99/100)
	return Plan{{At: at, For: d.moment(), Fault: crashOfAll(d)}}
}}

func crashOfAll(d *draw) Fault { return Crash{d.others(0)} }
