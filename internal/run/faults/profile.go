package faults

import (
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Profile draws random plans with some kinds of fault.
type Profile struct {
	ID         ProfileID `json:"id"`
	Summary    string    `json:"summary"`
	generators []generator
	swarm      bool // each plan uses a random half of the generators
	haste      int  // how many times the length of turns is halved
	mix        bool // see Pick
	zoned      bool // its faults strike a large cluster in zones: see [drawZones]
}

// A ProfileID is the name of a profile, as Setup.Faults and the flag --faults have it.
type ProfileID string

// These are the [Profiles].
const (
	ProfileCalm       ProfileID = "calm"
	ProfileNetwork    ProfileID = "network"
	ProfileCrash      ProfileID = "crash"
	ProfileDisk       ProfileID = "disk"
	ProfileClock      ProfileID = "clock"
	ProfileRolling    ProfileID = "rolling"
	ProfileChaos      ProfileID = "chaos"
	ProfileSwarm      ProfileID = "swarm"
	ProfileDeploy     ProfileID = "deploy"
	ProfileRecovery   ProfileID = "recovery"
	ProfileConnection ProfileID = "connection"
	ProfileDatabase   ProfileID = "database"
	ProfileRestart    ProfileID = "restart"
	ProfileClockStep  ProfileID = "clockstep"
	ProfileCloud      ProfileID = "cloud"
	ProfileMix        ProfileID = "mix"
)

// The profile "mix" also makes up profiles for single runs.
const (
	profileReact  ProfileID = "react"
	profileJitter ProfileID = "jitter"
	profileSingle ProfileID = "single"
	profileTurns  ProfileID = "turns"
)

// A Shape describes the cluster and the run that a plan is made for.
type Shape struct {
	Nodes        int           // number of nodes; their IDs are 1 to Nodes
	Span         time.Duration // how long faults may happen
	Kinds        []string      // message types that faults may select
	Points       []string      // points of the code at which faults may happen
	Alternatives []string      // names that the code passes to [sim.Env.Buggify]
	// AllNeeded means that the cluster cannot lose the disk of any node. Plans
	// then have no fault that damages synced data.
	AllNeeded bool
	// Needed are nodes whose disks the cluster cannot lose, although it can lose that of another.
	Needed []sim.NodeID
	// Core is how many nodes the cluster needs to make progress. 0 stands for a majority.
	Core int
	// Groups, unless it is nil, has the nodes that form quorums together when the run begins. Core then counts in each.
	Groups [][]sim.NodeID
	// Versions has the number of versions of each node, beginning with node 1. Only nodes with a version are stopped, and
	// only those with several are upgraded.
	Versions []int
	// Databases are the nodes that package postgres has added. Only they get the faults of databases.
	Databases []sim.NodeID
	// Reliable are nodes that get only pauses and faults of the network.
	Reliable []sim.NodeID
	// APIs are those of them that stand in for an outside API. Only they get the fault "api".
	APIs []sim.NodeID
	// Actions are the names of what an operator may do. Each profile with faults places some among those.
	Actions []string
	// Clients are the names of the clients that the fault "clientcrash" may crash.
	Clients []string

	// Without are kinds of fault that are not drawn. Neither are the other kinds with their effects, such as "crashloop" for
	// "crash", unless With has those. But a list that leaves at most 16 kinds, as one from [KindsExcept] does, keeps them all.
	// The name "baddisk" stands for "bitrot", "misdirect", "unreadable", "syncignored" and "syncfailure".
	Without []string
	// With requests kinds that are otherwise not drawn, such as "clientcrash", "clockstep" and the kinds that only the
	// profile "cloud" has. Each profile with faults then has them too. It also keeps a kind that Without would remove along
	// with another: "kill" with "crash", "writeerror" and "disklimit" with "diskfull", "readerror" with "unreadable", "reset"
	// and "lookup" with "loss", "stall" with "clog", and "preempt" and "slowstart" with "pause".
	With []string
	// Connections means that some servers or clients use TCP and look up names.
	Connections bool
	// SystemCalls means that some use their files and sockets through a kernel.
	SystemCalls bool
	// Threads means that some have goroutines or threads instead of handlers. Machines and programs have all three.
	Threads bool

	// Limits for faults that overlap, for systems that promise nothing beyond them.

	MaxDown   int           // servers that may be down, paused or partitioned from the others at once; 0 is no limit
	MaxDrift  int           // drift of clocks, fast or slow, in parts per million; default 100,000
	MaxOffset time.Duration // the largest error of a wall clock; 0 is no limit
	MaxDelay  time.Duration // the longest delay, stall of a connection or pause of a client; 0 is no limit
}

// A generator draws entries of one kind. Most need only max and make.
type generator struct {
	kind   faultkind.ID
	max    uint64 // the most entries that a plan has, each at a random time and of a random length; a fast tempo multiplies it
	weight int    // how likely it is to make the faults that take turns: see [Profile.turns]
	// each lists what may have an entry for the whole run instead: one name per
	// possible entry. It is nil for faults with a random time.
	each func(s Shape) []string
	make func(d *draw) Fault // draws the fields of a fault; it returns nil if the shape does not allow one
	// series draws entries that depend on each other, instead of make.
	series func(d *draw) Plan
	// needs, unless it is nil, reports whether the servers can have the fault. If they can't, the generator makes no choice,
	// not even for a swarm.
	needs func(s Shape) bool
	// requested says that the profile draws the kind as if [Shape.With] had it.
	requested bool
	brief     bool // its entries last for a moment
}

// These are the values of [generator.each].
func wholeCluster(Shape) []string      { return []string{"all"} }
func eachAlternative(s Shape) []string { return s.Alternatives }

func eachNode(s Shape) (nodes []string) {
	for n := range s.Nodes {
		nodes = append(nodes, "node "+strconv.Itoa(n+1))
	}
	return nodes
}

// Profiles returns all profiles.
func Profiles() []Profile { return slices.Clone(profiles) }

var profiles []Profile // see init

func newProfiles() []Profile {
	return []Profile{
		{ID: ProfileCalm, Summary: "no faults"},
		{ID: ProfileNetwork, Summary: "partitions of all kinds; lost, duplicate, corrupt, reordered and delayed messages; bad latency and bandwidth; " +
			"the faults of the profile connection, and those of outside APIs",
			generators: slices.Concat(networkGenerators, connectionGenerators, []generator{apiFailures})},
		{ID: ProfileCrash, Summary: "crashes and crash loops, with unsynced writes lost or torn; paused and slow nodes; " +
			"kills, and stopped programs",
			generators: slices.Concat(crashGenerators, []generator{stops, kills})},
		{ID: ProfileDisk, Summary: "slow and full disks, failed syncs, bit rot, unreadable sectors, misdirected writes; crashes, with unsynced writes lost or torn; " +
			"kills, and reads and writes that fail",
			generators: slices.Concat(diskGenerators, crashGenerators[:3], recoveryGenerators)},
		{ID: ProfileClock, Summary: "clock jumps, offsets, drift and frozen clocks; paused nodes and goroutines",
			generators: slices.Concat(clockGenerators, []generator{pauses, preemptions})},
		{ID: ProfileRolling, Summary: "nodes are cut off, paused or crashed in turn; in some runs, most messages of one type are lost", generators: rollingGenerators},
		{ID: ProfileChaos, Summary: "all kinds of fault in every run", generators: allGenerators},
		{ID: ProfileSwarm, Summary: "in each run a random half of all kinds of fault", generators: allGenerators, swarm: true},
		{ID: ProfileDeploy, Summary: "graceful stops, rolling upgrades and rollbacks; without programs or versions, as crash",
			generators: deployGenerators},
		{ID: ProfileRecovery, Summary: "kills, reads and writes that fail, and disks that fill up; " +
			"slow disks; crashes, with unsynced writes lost or torn",
			generators: slices.Concat(requested(recoveryGenerators), crashGenerators[:3], diskGenerators[:1])},
		{ID: ProfileConnection, Summary: "single connections that are reset or stall; failing name lookups",
			generators: requested(connectionGenerators)},
		{ID: ProfileDatabase, Summary: "connections lost at a commit, slow statements, too many connections and restarts " +
			"of a database; connections that are reset or stall, and failing name lookups",
			generators: slices.Concat(databaseGenerators, connectionGenerators)},
		{ID: ProfileRestart, Summary: "stops, kills and crashes just after an answer to a client, and starts that take time; " +
			"without machines, as crash",
			generators: restartGenerators},
		{ID: ProfileClockStep, Summary: "wall clocks jump by seconds or by up to a year, both ways, and stay so; " +
			"crashes and graceful stops",
			generators: append(requested(generatorsOf(ClockStep{})), generatorOf(Crash{}), stops)},
		{ID: ProfileCloud, Summary: "servers restart with new addresses, and have no name while they are down; " +
			"single connections die without a reset; without machines, as crash",
			generators: cloudProfile},
		{ID: ProfileMix, Summary: "each run in another style: faults that react, swarm, chaos, crashes in turn or PCT; " +
			"for machines also one kind of fault, late messages or no fault, and for programs restarts after answers",
			generators: slices.Concat(allGenerators, restartGenerators[:2]), mix: true},
	}
}

// FindProfile returns the profile with that ID.
func FindProfile(id ProfileID) (Profile, bool) {
	for _, p := range profiles {
		if p.ID == id {
			return p, true
		}
	}
	return Profile{}, false
}

// Draw draws a plan. If source answers 0 to all choices, the plan is empty.
func (p Profile) Draw(source choice.Source, shape Shape) Plan {
	a := p.Allowance(shape)
	a.profile, _ = a.pick(source)
	p = a.withRequested()
	plan := make(Plan, 0, 64)
	tempo := tempos[choice.NewStream(source, "plan", "tempo").N(uint64(len(tempos)))]
	badDisk := drawBadDisk(source, shape)
	d := &draw{Stream: new(choice.Stream), shape: shape, allowed: &a, tempo: tempo, badDisk: badDisk}
	for i := range p.generators {
		g := &p.generators[i]
		*d.Stream, d.index = *choice.NewStream(source, "plan", string(g.kind)), 0
		switch {
		case !a.generates(g), p.swarm && d.N(2) == 0:
			continue
		case g.series != nil:
			plan = append(plan, g.series(d)...)
		case g.each != nil:
			plan = append(plan, g.wholeRun(source, d)...)
		case g.max > 0:
			plan = append(plan, g.entries(d)...)
		}
		plan = append(plan, g.withoutNames(d)...)
	}
	plan = append(plan, p.turns(source, &a, badDisk)...)
	if p.zoned {
		plan.spreadOver(drawZones(source, shape))
	}
	plan.killAtPoints(source)
	plan = plan.killInsteadOfCrashing(&a)
	plan.Sort()
	return a.Limit(plan).withoutLeaps()
}

// withRequested returns the profile with the kinds that the shape adds to any profile with faults.
func (a *Allowance) withRequested() Profile {
	p := a.profile
	if len(p.generators) == 0 {
		return p
	}
	if hasActions(a.shape) {
		p.generators = append(slices.Clip(p.generators), actions)
	}
	for i := 0; i < len(kinds) && len(a.shape.With) > 0; i++ {
		k := &kinds[i]
		// Few styles damage a disk, so a test that asks for that would hardly get it otherwise.
		isAdded := k.onRequest || a.requests(k.id) && slices.Contains(faultkind.BadDiskKinds(), k.id)
		isMissing := isAdded && a.permits(k.id) && !hasGenerator(p.generators, k.id)
		if isMissing && !hasGenerator(cloudGenerators, k.id) { // withCloud adds those, with the restarts that they need
			p.generators = append(slices.Clip(p.generators), k.generator)
		}
	}
	return p.withCloud(a)
}

// entries draws entries that begin at random times.
func (g *generator) entries(d *draw) (plan Plan) {
	most := g.max * uint64(d.tempo)
	if g.brief && d.allowed.requests(g.kind) { // most of them meet no call
		most *= 8
	}
	for range d.N(most + 1) {
		if e := g.entry(d); e.Fault != nil {
			plan = append(plan, e)
		}
	}
	return plan
}

// entry draws one entry that begins at a random time. It has no fault if the
// shape does not allow one.
func (g *generator) entry(d *draw) Entry {
	var e Entry
	if e.Fault = g.make(d); e.Fault == nil {
		return e
	}
	e.At, e.For = d.between(0, d.shape.Span*9/10), d.length()
	if g.brief {
		e.For = d.moment()
	}
	if e.For == 0 && kindOfFault(e.Fault).needsEnd {
		e.For = d.shape.Span - e.At
	}
	// Only what is read can rot. Code with a kernel reads its files seldom, and gets too few runs for faults that meet no read.
	if _, rot := e.Fault.(BitRot); rot && d.shape.SystemCalls && e.For > 0 {
		e.For = d.shape.Span - e.At
	}
	return e
}

// wholeRun draws entries that last for the whole run. Whether there is one is a
// separate choice for each name in g.each.
func (g *generator) wholeRun(source choice.Source, d *draw) (plan Plan) {
	for i, subject := range g.each(d.shape) {
		*d.Stream, d.index = *choice.NewStream(source, "plan", string(g.kind)+" "+subject), i
		if d.N(2) == 0 {
			continue
		}
		if f := g.make(d); f != nil {
			plan = append(plan, Entry{Fault: f})
		}
	}
	return plan
}

// Kinds returns the IDs of the kinds of fault that the profile may draw for a
// shape, in the order of [Kinds]. They lack "react", which only injects others, and "steady", which is no failure.
func (p Profile) Kinds(shape Shape) []faultkind.ID { return p.Allowance(shape).Kinds() }

// Kinds is [Profile.Kinds].
func (a Allowance) Kinds() []faultkind.ID {
	var ids []faultkind.ID
	p := a.withRequested()
	d := benignDraw(&a)
	for i := range p.generators {
		if g := &p.generators[i]; g.fitsDraw(d) {
			ids = append(ids, g.kind)
		}
	}
	return ids
}

// fits reports whether the shape allows faults of this kind.
func (g *generator) fits(a *Allowance) bool { return g.fitsDraw(benignDraw(a)) }

// benignDraw returns a draw whose choices are all 0.
func benignDraw(a *Allowance) *draw {
	d := &draw{Stream: choice.NewStream(choice.Zero{}, "plan", ""), shape: a.shape, allowed: a, tempo: 1, badDisk: 1}
	if a.shape.Groups != nil {
		d.badDisk = drawBadDisk(choice.Zero{}, a.shape)
	}
	return d
}

// fitsDraw is like fits, for the result of benignDraw.
func (g *generator) fitsDraw(d *draw) bool {
	shape := d.shape
	if shape.Nodes == 0 || !d.allowed.generates(g) {
		return false
	}
	if g.each != nil && len(g.each(shape)) == 0 {
		return false
	}
	f := g.make(d)
	if len(shape.Reliable) < shape.Nodes { // the fault is for the first node, and another one may be drawn
		shape.Reliable = nil
	}
	return f != nil && len(Limit(Plan{{Fault: f}}, shape)) > 0
}
