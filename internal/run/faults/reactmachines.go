package faults

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// callReactions strike at one operation of a disk or a connection, as a sweep does.
var callReactions = []reaction{
	atCall(ThenKill, "kill a process after an operation", slices.Concat(changes, outputs), faultkind.Point),
	atCall(ThenWriteError, "fail writes", []opkind.ID{opkind.Write}),
	atCall(ThenReadError, "fail reads", []opkind.ID{opkind.Read}),
	atCall(ThenSyncFailure, "fail syncs", []opkind.ID{opkind.Sync}),
	atCall(ThenDiskFull, "fill a disk", []opkind.ID{opkind.Create, opkind.Write, opkind.Truncate}),
	atCall(ThenReset, "reset connections", []opkind.ID{opkind.Send}),
	atCall(ThenStall, "stall connections", []opkind.ID{opkind.Send}),
}

// atCall returns the reaction that aims the kind of fault with its name at some operations. It may need further kinds.
func atCall(name Reaction, text string, operations []opkind.ID, needs ...faultkind.ID) reaction {
	kind := faultkind.ID(name)
	strike := func(o *occasion, p *engine.Operation) {
		f := o.source.Place
		f.Then, f.After = string(kind), kind == faultkind.Kill
		if f.aim().lasts > 0 {
			f.Lasts = Duration(o.length())
		}
		o.strikeHere(f, p)
	}
	return reaction{name: name, text: text, kinds: append(needs, kind, faultkind.Place), at: operations, scope: eachServer,
		strike: first(strike)}
}

// harmful reports whether the strikes may change the memory or the disk of a node.
func (f React) harmful() bool {
	harmful := []faultkind.ID{
		faultkind.Crash, faultkind.Kill, faultkind.WriteError, faultkind.ReadError, faultkind.SyncFailure, faultkind.DiskFull,
		faultkind.ClockJump,
	}
	return slices.ContainsFunc(harmful, f.injects)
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
var machineReactions = []Reaction{
	ThenInterrupt, ThenInterrupt, ThenInterrupt, ThenKill, ThenKill, ThenWriteError, ThenSyncFailure, ThenDiskFull, ThenReset,
}

// clusterReactions are added if there are several servers.
var clusterReactions = []Reaction{ThenPartition, ThenPartition, ThenPause, ThenReset, ThenStall}

// reactingOneIn is how rare such runs are in the mix.
const reactingOneIn = 6

// pickReacting draws whether a run with machines has faults that react, and returns its profile.
func pickReacting(source choice.Source, a *Allowance) (p Profile, ok bool) {
	if !a.permits(faultkind.React) {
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
	allowed = slices.DeleteFunc(allowed, func(then Reaction) bool {
		return !a.permitsReaction(then) || then == ThenInterrupt && !a.permits(faultkind.Place)
	})
	if len(allowed) == 0 {
		return p, false
	}
	then := allowed[d.N(uint64(len(allowed)))]
	rules := func(d *draw) []React { return []React{d.reactToCalls(then)} }
	p = Profile{ID: profileReact, generators: []generator{reacting(rules), powerLoss}}
	aim := Place{Then: string(then)}.aim()
	if aim != nil && aim.lingers {
		p.generators = append(p.generators, lastCrash)
	}
	return p, true
}

// reactToCalls draws a rule for rare code locations.
func (d *draw) reactToCalls(then Reaction) React {
	f := d.react(then)
	f.Disks, f.On = true, OnRare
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
var lastCrash = generator{kind: faultkind.Crash, make: crashOfAll, series: func(d *draw) Plan {
	if d.N(4) == 0 {
		return nil
	}
	at := d.between(d.shape.Span*8/10, d.shape.Span*99/100)
	return Plan{{At: at, For: d.moment(), Fault: crashOfAll(d)}}
}}

func crashOfAll(d *draw) Fault { return Crash{d.others(0)} }
