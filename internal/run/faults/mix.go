package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A style is one way in which the profile "mix" draws the faults of a run. No style finds all bugs soon. Some need
// many faults at once, some a quick series of leaders, and some are hidden by any other fault, which restarts what
// was stuck. docs/measurements/search.md measures the whole.
type style struct {
	weight  int
	fits    func(Shape) bool // whether the servers can do what the style is about; nil if all can
	needs   faultkind.ID     // a kind of fault without which it would be calm
	pct     int              // how many of four runs are PCT runs, in addition
	profile func(d *choice.Stream, a *Allowance) Profile
}

// styles are for servers with threads, and for others if no faults may react. See [nodeStyles].
var styles = []style{
	{weight: 2, pct: 1, profile: named(ProfileSwarm)},
	{weight: 4, profile: named(ProfileChaos)},
	{weight: 5, profile: rollingStyle},
	{weight: 4, needs: faultkind.Crash, profile: crashStyle},
	{weight: 1, profile: func(d *choice.Stream, a *Allowance) Profile { return oneOf(d, fitting(a)) }},
	{weight: 3, needs: faultkind.Delay, profile: func(*choice.Stream, *Allowance) Profile {
		return Profile{ID: profileJitter, generators: []generator{jitter}}
	}},
	{weight: 3, needs: faultkind.Delay, pct: 4, profile: named(ProfileCalm)},
	{weight: 6, fits: hasSystemCalls, profile: machineStyle},
	{weight: 2, fits: hasThreads, needs: faultkind.Preempt, profile: func(*choice.Stream, *Allowance) Profile {
		return Profile{ID: profileSingle, generators: []generator{preemptions}}
	}},
	{weight: 2, fits: hasThreads, profile: named(ProfileCalm)}, // threads race without any fault
	{weight: 8, fits: hasUpgrades, needs: faultkind.Upgrade, profile: named(ProfileDeploy)},
	{weight: 10, fits: hasDatabases, profile: named(ProfileDatabase)},
	{weight: 8, fits: hasAPI, needs: faultkind.API, profile: func(*choice.Stream, *Allowance) Profile {
		return Profile{ID: profileSingle, generators: []generator{apiFailures}}
	}},
}

// Pick returns the profile that draws the plan of one run. That is p itself, unless p is "mix", which chooses another
// one for each run. If mode is not the zero value, the run is meant to make its choices in that way, with all messages
// delayed.
func (p Profile) Pick(source choice.Source, shape Shape) (picked Profile, mode choice.Mode) {
	a := p.Allowance(shape)
	return a.pick(source)
}

func (a *Allowance) pick(source choice.Source) (picked Profile, mode choice.Mode) {
	p, shape := a.profile, a.shape
	if !p.mix {
		return p, mode
	}
	if picksRestarts(source, a) {
		p, _ = FindProfile(ProfileRestart)
		return p, mode
	}
	if !shape.Threads && a.permits(faultkind.React) { // those styles need to see the handlers and timers of the servers
		return a.pickForNodes(source)
	}
	p, reacts := pickReacting(source, a)
	if reacts {
		return p, mode
	}
	d := choice.NewStream(source, "plan", "mix")
	var weighted []*style
	for i := range styles {
		s := &styles[i]
		if (s.fits == nil || s.fits(shape)) && a.permits(s.needs) {
			weighted = append(weighted, slices.Repeat([]*style{s}, s.weight)...)
		}
	}
	return weighted[d.N(uint64(len(weighted)))].pick(d, a)
}

// pick draws the profile of a run in this style, and how that makes its choices.
func (s *style) pick(d *choice.Stream, a *Allowance) (p Profile, mode choice.Mode) {
	if int(d.N(4)) >= 4-s.pct && !a.Excludes(faultkind.Delay) {
		// How many steps the run will have is not known, and a seed alone must name it.
		mode = choice.Mode{Changes: 3, Steps: 250 << d.N(5)}
	}
	return s.profile(d, a), mode
}

// named returns [style.profile] for a profile that has a name.
func named(id ProfileID) func(*choice.Stream, *Allowance) Profile {
	return func(*choice.Stream, *Allowance) Profile {
		p, _ := FindProfile(id)
		return p
	}
}

// jitter delays many messages for the whole run. The scale of the delays differs from run to run, so that in some it
// is that of the system's timeouts and leases.
var jitter = generator{kind: faultkind.Delay, make: drawJitter, series: func(d *draw) Plan {
	if d.N(100) == 0 { // benign choices give no faults
		return nil
	}
	return Plan{{Fault: drawJitter(d)}}
}}

func drawJitter(d *draw) Fault {
	f := Delay{Rate: choice.Always >> d.N(3), By: Duration((time.Second >> d.N(7)).Truncate(time.Millisecond))}
	if len(d.shape.Kinds) > 0 && d.N(4) == 1 {
		f.Kinds = []string{d.messageKind()}
	}
	return f
}

// rollingStyle is for bugs that need a series of leaders.
func rollingStyle(d *choice.Stream, a *Allowance) Profile {
	return inTurns(d, a.shape, append(slices.Clone(rollingGenerators), deafInTurn)...)
}

// crashStyle is for bugs in what is stored, and in recovery.
func crashStyle(d *choice.Stream, a *Allowance) Profile {
	p := inTurns(d, a.shape, crashInTurn, killInTurn, kindWithID(faultkind.Point).generator, powerLoss)
	if d.N(2) == 1 {
		p.generators = slices.Concat(p.generators, diskGenerators, recoveryGenerators)
	}
	return p
}

var killInTurn = generator{kind: faultkind.Kill, weight: 1, make: func(d *draw) Fault { return Kill{[]sim.NodeID{d.self()}} }}

// deafInTurn lets nodes send, but not receive.
var deafInTurn = generator{kind: faultkind.OneWay, weight: 3, make: cutOff(func(few, rest []sim.NodeID) Fault {
	return OneWay{From: rest, To: few}
})}

// inTurns returns a profile whose faults take turns, with a random half of those that take no node down.
func inTurns(d *choice.Stream, s Shape, generators ...generator) Profile {
	p := Profile{ID: profileTurns, generators: slices.Clone(generators), haste: haste(d, s)}
	clocks := append(slices.Clone(clockGenerators), preemptions)
	for _, background := range [][]generator{{jitter}, {buggified}, clocks} {
		if d.N(2) == 1 {
			p.generators = append(p.generators, background...)
		}
	}
	return p
}

// haste draws [Profile.haste]. The start of a server with threads takes much real time, so it gets fewer turns.
func haste(d *choice.Stream, s Shape) int {
	if s.Threads {
		return int(d.N(2))
	}
	return int(d.N(4))
}

// machineKinds mostly leave the process of a machine running, in a state that any crash or change of leader would end.
var machineKinds = []faultkind.ID{
	faultkind.Stop, faultkind.Upgrade, faultkind.Kill, faultkind.WriteError, faultkind.ReadError, faultkind.DiskLimit,
	faultkind.Reset, faultkind.Stall, faultkind.Lookup, faultkind.Preempt,
	faultkind.DBCommit, faultkind.DBSlow, faultkind.DBFull, faultkind.DBRestart, faultkind.API,
}

// machineStyle has one of these kinds.
func machineStyle(d *choice.Stream, a *Allowance) Profile {
	return oneOf(d, slices.DeleteFunc(fitting(a), func(g generator) bool { return !slices.Contains(machineKinds, g.kind) }))
}

// fitting returns a generator for each kind that the shape allows, and that needs no other kind.
func fitting(a *Allowance) (all []generator) {
	for _, g := range allGenerators {
		again := hasGenerator(all, g.kind)
		if !again && g.fits(a) && g.kind != faultkind.PowerLoss && g.kind != faultkind.Rollback {
			all = append(all, g)
		}
	}
	return all
}

// oneOf returns a profile with one of the generators. Its faults follow each other for the whole run, unless they
// are brief.
func oneOf(d *choice.Stream, generators []generator) Profile {
	p := Profile{ID: profileSingle}
	if len(generators) == 0 {
		return p
	}
	g := generators[d.N(uint64(len(generators)))]
	if g.max > 0 && !g.brief {
		g.max, g.weight = 0, 1
	}
	p.generators, p.haste = []generator{g}, int(d.N(2))
	return p
}
