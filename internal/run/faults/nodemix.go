package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// The profile "mix" gives each run of nodes one of these styles. Each finds its own class of bugs ten times as often as the
// whole mix, or more, and loses most of that if it is combined with another one.
//
// The weights are flatter than the best ones for the known bugs, since other systems have other bugs.

// timedNodeStyles have the kinds of fault that no reaction injects.
var timedNodeStyles = []style{
	{weight: 4, pct: 1, profile: named(ProfileSwarm)},
	{weight: 8, profile: named(ProfileChaos)},
	{weight: 3, needs: faultkind.Crash, profile: crashStyle},
	{weight: 4, needs: faultkind.Delay, pct: 4, profile: named(ProfileCalm)},
}

var nodeStyles = []reactStyle{
	{"leaders", 11, ThenPartition, 2, varied(leadersStyle), [][]generator{{lightJitter}, clockGenerators}, nil},
	*Depositions,
	{"quorums", 6, ThenRepartition, 2, varied(quorumsStyle), [][]generator{clockGenerators}, nil},
	{"bridges", 4, ThenPartition, 2, bridgesStyle, [][]generator{clockGenerators}, nil},
	{"links", 4, ThenSever, 2, linksStyle, nil, nil},
	{"silences", 3, ThenSilence, 2, silencesStyle, nil, nil},
	{"sleepers", 11, ThenNap, 2, sleepersStyle, nil, nil},
	{"amnesia", 9, ThenOutlive, 2, varied(amnesiaStyle), nil, nil},
	{"restarts", 4, ThenRestart, 1, varied(restartsStyle), [][]generator{{heavyJitter}, diskGenerators}, nil},
	{"receivers", 6, ThenReceiver, 2, receiversStyle, nil, nil},
	{"disks", 8, ThenTear, 1, disksStyle, [][]generator{diskGenerators}, nil},
	*Splits,
	{"stragglers", 2, ThenDelay, 1, varied(stragglersStyle), [][]generator{clockGenerators}, nil},
	{"latecomers", 3, ThenOvertake, 1, latecomersStyle, nil, nil},
	{"rounds", 5, ThenHide, 3, roundsStyle, nil, nil},
}

// pivots gets a fifth of all runs, since its bugs need the longest chains of faults.
var pivots = reactStyle{name: "pivots", needs: ThenPivot, servers: 3, rules: pivotsStyle}

// pickForNodes is [Allowance.pick] for a world whose servers all have handlers, and no threads.
func (a *Allowance) pickForNodes(source choice.Source) (p Profile, mode choice.Mode) {
	if picksStrands(source, a) {
		return strands.profile(choice.NewStream(source, "plan", "mix")), mode
	}
	if pivots.fits(a) && choice.NewStream(source, "plan", "pivots").N(5) == 4 {
		p = pivots.profile(choice.NewStream(source, "plan", "mix"))
		p.zoned = true
		return p, mode
	}
	var timed []*style
	for i := range timedNodeStyles {
		s := &timedNodeStyles[i]
		if a.permits(s.needs) {
			timed = append(timed, slices.Repeat([]*style{s}, s.weight)...)
		}
	}
	reacting := weightedStyles(nodeStyles, a)

	d := choice.NewStream(source, "plan", "mix")
	n := int(d.N(uint64(len(timed) + len(reacting))))
	if n < len(timed) {
		p, mode = timed[n].pick(d, a)
	} else {
		p = reacting[n-len(timed)].profile(d)
	}
	p.zoned = true
	return p, mode
}

// Complete adds the faults to a drawn plan that the profile "mix" gives a few runs, whatever their styles are.
func (a Allowance) Complete(plan Plan, source choice.Source) Plan {
	if !a.profile.mix {
		return plan
	}
	plan = a.withRewinds(plan, source)
	if a.shape.Connections { // TCP refuses calls by itself, and lets no server send that can't hear
		return plan
	}
	return a.withDeafLeader(a.withRefusals(plan, source), source)
}

// profile draws the profile of a run in a style of [nodeStyles].
func (s *reactStyle) profile(d *choice.Stream) Profile {
	rules := func(d *draw) []React {
		rules := s.rules(d)
		d.drawSides(rules)
		if s.needs != ThenPivot { // a bare quorum has no server to spare
			rules = d.withDiskErrors(rules)
		}
		for i := range rules {
			rules[i].Timeout = d.partOfSpan(timeoutsInSpan)
		}
		return rules
	}
	crashes := powerLoss
	if s.needs == ThenTear {
		crashes = tearingPowerLoss
	}
	generators := []generator{reacting(rules), crashes, steadyPace, bareCore}
	if s.needs == ThenPivot {
		generators = []generator{reacting(rules), crashes, cuedPace, lastWriteRots}
	}
	generators = slices.Concat(generators, s.timed, []generator{upgrades})
	return Profile{ID: profileReact, Summary: s.name, generators: append(generators, s.drawExtras(d)...)}
}

// withDiskErrors adds kills or errors at operations on the disk to a quarter of the runs. They are no style of their own,
// which would be wasted on servers that use no disk, and the faults of the style bring their harm to light.
func (d *draw) withDiskErrors(rules []React) []React {
	if d.N(4) < 3 {
		return rules
	}
	f := d.reactToAll(among(d, ThenUnsync, ThenUnsync, ThenUnsync, ThenShortWrite, ThenShortWrite, ThenFailWrite, ThenReadError),
		OnAll)
	f.Disks = true
	if f.Then != ThenShortWrite && d.N(4) > 0 { // which only few writes can be
		// Rare operations, such as the creation of a file, are then nearly always struck, and frequent writes now and then.
		f.On, f.Lately = OnEven, d.partOfSpan(16<<d.N(4))
	}
	return append(rules, f)
}

// drawSides puts the clients on the sides of the partitions in a third of the runs. A client that reaches both sides soon
// leaves a deposed leader, or gets stuck at it with a write.
func (d *draw) drawSides(rules []React) {
	partitions := func(f React) bool { return f.Then == ThenPartition || f.Then == ThenRepartition }
	if d.allowed.Excludes(faultkind.ClientCut) || !slices.ContainsFunc(rules, partitions) || d.N(3) < 2 {
		return
	}
	for i := range rules {
		rules[i].Sides = partitions(rules[i])
	}
}

// varied makes the lengths of a style shorter or longer in some runs, since the timers may mislead.
func varied(rules func(*draw) []React) func(*draw) []React {
	return func(d *draw) []React {
		scaled := *d
		scaled.shape.Span = d.shape.Span / 4 * among[time.Duration](d, 4, 4, 4, 4, 4, 4, 2, 8)
		return rules(&scaled)
	}
}

// The generators below make no fault for a benign draw, so [Profile.Kinds] does not promise their kinds for each run.
func noFault(*draw) Fault { return nil }

// tearingPowerLoss lets crashes tear every write that they can.
var tearingPowerLoss = generator{kind: faultkind.PowerLoss, make: noFault, series: func(d *draw) Plan {
	if d.N(100) == 0 { // benign choices give no faults
		return nil
	}
	return Plan{{Fault: PowerLoss{Tear: choice.Always, Reorder: d.N(2) == 1}}}
}}

// steadyPace keeps the bursts of the clients in a quarter of the runs, since races between operations need them.
var steadyPace = generator{kind: faultkind.Steady, make: noFault, series: func(d *draw) Plan {
	return among(d, nil, Plan{{Fault: Steady{}}}, Plan{{Fault: Steady{}}}, Plan{{Fault: Steady{Together: true}}})
}}

// bareCore cuts off the servers from each other in the last moment of the span. The faults then end only within the core,
// which has to finish by itself. Otherwise a server outside it would mostly be healthy, and help.
var bareCore = generator{kind: faultkind.Partition, make: noFault, series: func(d *draw) Plan {
	s := d.shape
	if s.AllNeeded || s.Nodes < 3 || s.Span <= time.Millisecond || d.N(2) == 0 {
		return nil
	}
	servers := d.shuffled(d.others(0))
	alone := s.Nodes - 1
	if s.MaxDown > 0 {
		alone = min(alone, s.MaxDown)
	}
	groups := [][]sim.NodeID{slices.Sorted(slices.Values(servers[alone:]))}
	for _, node := range servers[:alone] {
		groups = append(groups, []sim.NodeID{node})
	}
	return Plan{{At: s.Span - time.Millisecond, Fault: Partition{Groups: groups}}}
}}
