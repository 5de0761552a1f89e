package faults_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/clock"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A phase contains what a probe observed in one second.
type phase struct {
	got      map[sim.NodeID]int // messages by sender
	twice    int                // duplicate messages
	early    int                // messages that arrived after a later one
	latest   time.Duration      // highest latency
	late     int                // messages that took more than 10 ms
	boots    int
	ticks    int // of a timer with an interval of 10 ms
	wallOff  time.Duration
	slowest  time.Duration // highest duration of a write and sync
	syncErrs int
	fullErrs int
	rotten   int // reads that returned other bytes than were written
	failed   int // reads that failed
	taken    int // calls of Buggify that returned true
	lostByte int // boots at which the file was too short
	lostSync int // boots at which it did not have all that was synced
}

// A probe is a node that is affected by all kinds of fault. Every 10 ms it
// sends a numbered message to all other nodes, appends to a file, reads the
// file, checks its clock and calls Buggify.
type probe struct {
	env     sim.Env
	cluster *probes
	sent    int
	highest map[sim.NodeID]int
	seen    map[[2]int]bool
	timer   sim.Timer
}

// probes is a cluster of probes, and what each of them observed in each second.
type probes struct {
	world  *sim.World
	faults *faults.Injector
	nodes  []sim.NodeID
	phases map[sim.NodeID]*[3]phase
	wrote  map[sim.NodeID]int // size of the file of each node
	synced map[sim.NodeID]int // the same after its last successful sync
}

type numbered struct {
	n  int
	at time.Duration
}

func newProbes(t *testing.T, seed choice.Source, plan faults.Plan) *probes {
	t.Helper()
	c := &probes{
		world:  sim.NewWorld(sim.Options{Choices: seed}),
		phases: make(map[sim.NodeID]*[3]phase), wrote: make(map[sim.NodeID]int), synced: make(map[sim.NodeID]int),
	}
	c.world.Network().SetLatency(network.Uniform(time.Millisecond, 2*time.Millisecond))
	c.add(4)
	c.faults = faults.Inject(c.world, c.nodes, plan)
	if !c.world.RunFor(3 * time.Second) {
		t.Fatal(c.world.Violations())
	}
	return c
}

// add adds nodes.
func (c *probes) add(nodes int) {
	for i := range nodes {
		id := sim.NodeID(i + 1)
		c.nodes = append(c.nodes, id)
		c.phases[id] = &[3]phase{}
		for j := range c.phases[id] {
			c.phases[id][j].got = make(map[sim.NodeID]int)
		}
		c.world.AddNode(fmt.Sprint("probe ", id), func() sim.Node { return &probe{cluster: c} })
	}
}

// at returns what a node observed in a second. The faults of the tests begin at
// 1 s and last for 1 s, so this is before (0), during (1) or after (2) the
// fault.
func (c *probes) at(node sim.NodeID, second int) *phase { return &c.phases[node][second] }

func (p *probe) now() *phase {
	return &p.cluster.phases[p.env.ID()][min(int(p.cluster.world.Now()/time.Second), 2)]
}

func (p *probe) Start(env sim.Env) {
	p.env, p.highest, p.seen = env, make(map[sim.NodeID]int), make(map[[2]int]bool)
	p.now().boots++
	p.timer = env.NewTimer(p.tick)
	if file, err := env.Disk().Open("file"); err == nil {
		size, err := file.Size()
		if err != nil || int(size) < p.cluster.wrote[env.ID()] {
			p.now().lostByte++
		}
		if err != nil || int(size) < p.cluster.synced[env.ID()] {
			p.now().lostSync++
		}
	}
	p.tick()
}

func (p *probe) tick() {
	p.now().ticks++
	p.timer.Reset(10 * time.Millisecond)
	p.sent++
	for _, id := range p.cluster.nodes {
		if id != p.env.ID() {
			p.env.Send(id, numbered{p.sent, p.cluster.world.Now()})
		}
	}
	off := p.env.Now().Sub(time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)) - p.cluster.world.Now()
	if off.Abs() > p.now().wallOff.Abs() {
		p.now().wallOff = off
	}
	if p.env.Buggify("small batch") {
		p.now().taken++
	}
	p.env.Point("ticked")
	p.useDisk()
}

// useDisk appends to the file and reads it. Every fifth time, it also syncs the
// file.
func (p *probe) useDisk() {
	before := p.env.Elapsed()
	file, err := p.env.Disk().Open("file")
	if errors.Is(err, storage.ErrNotExist) {
		file, err = p.env.Disk().Create("file")
		if err == nil {
			err = p.env.Disk().SyncDir()
		}
	}
	if err == nil {
		_, err = file.Write(slices.Repeat([]byte{7}, 30))
	}
	if errors.Is(err, storage.ErrFull) {
		p.now().fullErrs++
		return
	}
	if err != nil {
		p.now().syncErrs++
		return
	}
	size, _ := file.Size()
	p.cluster.wrote[p.env.ID()] = int(size)
	data := make([]byte, size)
	if _, err := file.ReadAt(data, 0); err != nil {
		p.now().failed++
	} else if slices.ContainsFunc(data, func(b byte) bool { return b != 7 }) {
		p.now().rotten++
	}
	if p.sent%5 == 0 {
		if file.Sync() != nil {
			p.now().syncErrs++
		} else {
			p.cluster.synced[p.env.ID()] = int(size)
		}
	}
	p.now().slowest = max(p.now().slowest, p.env.Elapsed()-before)
}

func (p *probe) Receive(from sim.NodeID, m sim.Message) {
	n := m.(numbered)
	p.now().got[from]++
	if key := [2]int{int(from), n.n}; p.seen[key] {
		p.now().twice++
	} else {
		p.seen[key] = true
		if n.n < p.highest[from] {
			p.now().early++
		}
	}
	p.highest[from] = max(p.highest[from], n.n)
	took := p.cluster.world.Now() - n.at
	p.now().latest = max(p.now().latest, took)
	if took > 10*time.Millisecond {
		p.now().late++
	}
}

// An effect describes how probes observe a kind of fault.
type effect struct {
	fault faults.Fault
	off   faults.Fault                     // the same kind of fault without an effect, such as with a rate of 0; nil if impossible
	shows func(c *probes, second int) bool // whether the fault is observed in that second
	with  faults.Plan                      // other faults that are required to observe it
	lasts extent
}

// An extent is the time in which a fault is observed.
type extent uint8

const (
	whileItLasts extent = iota
	andAfter            // also later, because the damage is permanent or recovery takes longer than a second
	fromTheStart        // the fault must begin at 0
)

// effects has an entry for each kind of fault. The fault lasts from 1s to 2s in a cluster of four probes.
var effects = map[string]effect{
	"partition": {
		fault: faults.Partition{Groups: [][]sim.NodeID{{1, 2}, {3, 4}}}, off: faults.Partition{Groups: [][]sim.NodeID{{1, 2, 3, 4}}},
		shows: func(c *probes, s int) bool {
			return c.at(1, s).got[3] < 5 && c.at(4, s).got[2] < 5 && c.at(1, s).got[2] > 90 && c.at(3, s).got[4] > 90
		}},
	"isolate": {fault: faults.Isolate{Node: 2}, shows: func(c *probes, s int) bool {
		return c.at(2, s).got[1] < 5 && c.at(1, s).got[2] < 5 && c.at(1, s).got[3] > 90
	}},
	"oneway": {
		fault: faults.OneWay{From: []sim.NodeID{2}, To: []sim.NodeID{1, 3}}, off: faults.OneWay{},
		shows: func(c *probes, s int) bool {
			return c.at(1, s).got[2] < 5 && c.at(3, s).got[2] < 5 && c.at(4, s).got[2] > 90 && c.at(2, s).got[1] > 90
		}},
	"bridge": {
		fault: faults.Bridge{Left: []sim.NodeID{1}, Right: []sim.NodeID{3, 4}, Node: 2}, off: faults.Bridge{},
		shows: func(c *probes, s int) bool {
			return c.at(1, s).got[3] < 5 && c.at(4, s).got[1] < 5 && c.at(2, s).got[1] > 90 && c.at(3, s).got[2] > 90
		}},
	"ring": {
		fault: faults.Ring{Nodes: []sim.NodeID{1, 2, 3, 4}},
		shows: func(c *probes, s int) bool {
			return c.at(1, s).got[3] < 5 && c.at(2, s).got[4] < 5 && c.at(1, s).got[4] > 90 && c.at(2, s).got[3] > 90
		}},
	"mute": {
		fault: faults.Mute{Node: 2, Kinds: []string{"numbered"}}, off: faults.Mute{Node: 2, Kinds: []string{"other"}},
		shows: func(c *probes, s int) bool {
			return c.at(1, s).got[2] < 5 && c.at(3, s).got[2] < 5 && c.at(2, s).got[1] > 90
		}},
	"loss": {fault: faults.Loss{Rate: 50 * choice.Percent}, off: faults.Loss{}, shows: func(c *probes, s int) bool {
		return c.at(1, s).got[2] > 20 && c.at(1, s).got[2] < 80
	}},
	"duplicate": {
		fault: faults.Duplicate{Rate: 50 * choice.Percent}, off: faults.Duplicate{},
		shows: func(c *probes, s int) bool { return c.at(2, s).twice > 50 },
	},
	"corrupt": {fault: faults.Corrupt{Rate: 50 * choice.Percent}, off: faults.Corrupt{}, shows: func(c *probes, s int) bool {
		return c.at(1, s).got[2] > 20 && c.at(1, s).got[2] < 80
	}},
	"reorder": {
		fault: faults.Reorder{Rate: 50 * choice.Percent}, off: faults.Reorder{},
		shows: func(c *probes, s int) bool { return c.at(2, s).latest > 4*time.Millisecond },
	},
	"delay": {
		fault: faults.Delay{Rate: 50 * choice.Percent, By: faults.Duration(300 * time.Millisecond)}, off: faults.Delay{},
		shows: func(c *probes, s int) bool {
			return c.at(2, s).latest > 200*time.Millisecond && c.at(2, s).early > 20
		}, lasts: andAfter},
	"clog": {fault: faults.Clog{From: 1, To: 2}, shows: func(c *probes, s int) bool {
		return c.at(2, s).got[1] < 5 && c.at(2, s).got[3] > 90
	}},
	"hold": {fault: faults.Hold{From: 1, To: 2}, shows: func(c *probes, s int) bool {
		return c.at(2, s).got[1] < 5 && c.at(2, s).got[3] > 90
	}},
	"reset": {fault: faults.Reset{Node: 2, When: "receives", Times: 1}, shows: func(c *probes, s int) bool {
		return c.at(2, s).got[1] < 100 && c.at(2, s).got[3] == 100
	}},
	"stall": {fault: faults.Stall{Node: 2, When: "receives", Times: 1}, shows: func(c *probes, s int) bool {
		return c.at(2, s).got[1] == 0 && c.at(1, s).got[2] == 0 && c.at(2, s).got[3] == 100
	}},
	"bandwidth": {
		fault: faults.Bandwidth{BytesPerSecond: 10_000}, off: faults.Bandwidth{},
		shows: func(c *probes, s int) bool { return c.at(2, s).latest > 100*time.Millisecond }, lasts: andAfter,
	},
	"latency": {
		fault: faults.Latency{Model: network.Constant(20 * time.Millisecond), From: []sim.NodeID{1}, To: []sim.NodeID{2}},
		shows: func(c *probes, s int) bool {
			return c.at(2, s).late > 90 && c.at(1, s).late == 0
		}},
	"ordered": {
		fault: faults.Ordered{To: []sim.NodeID{2}}, off: faults.Loss{},
		shows: func(c *probes, s int) bool { return c.at(2, s).early < 10 && c.at(1, s).early > 20 },
		with:  faults.Plan{{Fault: faults.Delay{Rate: 50 * choice.Percent, By: faults.Duration(100 * time.Millisecond)}}},
	},
	"crash": {fault: faults.Crash{Nodes: []sim.NodeID{2, 3}}, off: faults.Crash{}, shows: func(c *probes, s int) bool {
		return c.at(2, s).ticks < 5 && c.at(3, s).ticks < 5 && c.at(1, s).ticks > 90
	}},
	"kill": {fault: faults.Kill{Nodes: []sim.NodeID{2, 3}}, off: faults.Kill{}, shows: func(c *probes, s int) bool {
		return c.at(2, s).ticks < 5 && c.at(3, s).ticks < 5 && c.at(1, s).ticks > 90 && c.at(2, 2).lostByte == 0
	}, with: faults.Plan{{Fault: faults.PowerLoss{Lose: choice.Always}}}},
	"stop": {fault: faults.Stop{Node: 2, Grace: 1}, off: faults.Crash{}, shows: func(c *probes, s int) bool {
		return c.at(2, s).ticks < 5 && c.at(1, s).ticks > 90
	}},
	"crashloop": {
		fault: faults.CrashLoop{Node: 2, Up: faults.Duration(50 * time.Millisecond), Down: faults.Duration(50 * time.Millisecond)},
		shows: func(c *probes, s int) bool {
			return c.at(2, s).boots >= 9 && c.at(2, s).ticks > 40 && c.at(2, s).ticks < 70 && c.at(1, s).boots <= 1
		}},
	"point": {
		fault: faults.Point{Node: 2, Times: 30, Passes: "ticked", Then: "crash", Nodes: []sim.NodeID{2, 3}, Lasts: faults.Duration(500 * time.Millisecond)},
		off:   faults.Point{Node: 2, Times: 30, Passes: "unknown", Then: "crash", Nodes: []sim.NodeID{2, 3}, Lasts: faults.Duration(500 * time.Millisecond)},
		shows: func(c *probes, s int) bool {
			return c.at(2, s).ticks < 60 && c.at(3, s).ticks < 60 && c.at(1, s).ticks > 90
		}},
	"pause": {fault: faults.Pause{Node: 2}, shows: func(c *probes, s int) bool {
		return c.at(2, s).ticks < 5 && c.at(1, s).ticks > 90
	}},
	"slow": {
		fault: faults.Slow{Node: 2, PerEvent: faults.Duration(5 * time.Millisecond)}, off: faults.Slow{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).ticks < 80 },
	},
	"buggify": {
		fault: faults.Buggify{Name: "small batch", Rate: 30 * choice.Percent}, off: faults.Buggify{Name: "small batch"},
		shows: func(c *probes, s int) bool { return c.at(2, s).taken > 15 && c.at(2, s).taken < 45 },
	},
	"clockjump": {
		fault: faults.ClockJump{Node: 2, By: faults.Duration(-time.Hour)}, off: faults.ClockJump{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).wallOff == -time.Hour },
	},
	"clockstep": {
		fault: faults.ClockStep{Node: 2, By: faults.Duration(-time.Hour)}, off: faults.ClockStep{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).wallOff == -time.Hour }, lasts: andAfter,
	},
	"clockoffset": {
		fault: faults.ClockOffset{Node: 2, By: faults.Duration(-time.Hour)}, off: faults.ClockOffset{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).wallOff == -time.Hour && c.at(1, s).wallOff == 0 }, lasts: fromTheStart,
	},
	"clockdrift": {fault: faults.ClockDrift{Node: 2, PPM: 100_000}, off: faults.ClockDrift{Node: 2}, shows: func(c *probes, s int) bool {
		return c.at(2, s).ticks > 105 && c.at(1, s).ticks <= 101
	}},
	"clockfreeze": {fault: faults.ClockFreeze{Node: 2}, shows: func(c *probes, s int) bool {
		return c.at(2, s).wallOff < -900*time.Millisecond
	}},
	"diskslow": {
		fault: faults.DiskSlow{Node: 2, By: faults.Duration(5 * time.Millisecond)}, off: faults.DiskSlow{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).slowest > time.Millisecond },
	},
	"diskhang": {
		fault: faults.DiskHang{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).ticks < 5 && c.at(1, s).ticks > 90 },
	},
	"emptydisk": {
		fault: faults.EmptyDisk{Node: 2},
		shows: func(c *probes, s int) bool { // at the end, its file has only the last second
			return s == 1 && c.at(2, s).ticks < 5 && c.wrote[2] < c.wrote[1]/2
		},
	},
	"syncfailure": {
		fault: faults.SyncFailure{Node: 2, Rate: 50 * choice.Percent}, off: faults.SyncFailure{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).syncErrs > 3 },
	},
	"syncignored": {
		fault: faults.SyncIgnored{Node: 2, Rate: choice.Always}, off: faults.SyncIgnored{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).lostSync > 0 },
		with:  append(faults.Plan{{Fault: faults.PowerLoss{Lose: choice.Always}}}, crashes...),
	},
	"diskfull": {fault: faults.DiskFull{Node: 2}, shows: func(c *probes, s int) bool { return c.at(2, s).fullErrs > 90 }},
	"disklimit": { // the file has a block, which is full after 137 writes
		fault: faults.DiskLimit{Node: 2, Unit: "bytes"}, off: faults.DiskLimit{Node: 2, Unit: "bytes", Free: 4096},
		shows: func(c *probes, s int) bool { return c.at(2, s).fullErrs > 40 },
	},
	"writeerror": {
		fault: faults.WriteError{Node: 2, Rate: 50 * choice.Percent}, off: faults.WriteError{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).syncErrs > 30 && c.at(2, s).syncErrs < 70 },
	},
	"readerror": {
		fault: faults.ReadError{Node: 2, Rate: 50 * choice.Percent}, off: faults.ReadError{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).failed > 30 && c.at(2, s).failed < 70 },
	},
	"bitrot": {
		fault: faults.BitRot{Node: 2, Rate: choice.Percent}, off: faults.BitRot{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).rotten > 0 && c.at(1, s).rotten == 0 }, lasts: andAfter,
	},
	"unreadable": {
		fault: faults.Unreadable{Node: 2, Rate: choice.Percent}, off: faults.Unreadable{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).failed > 0 && c.at(1, s).failed == 0 }, lasts: andAfter,
	},
	"misdirect": {
		fault: faults.Misdirect{Node: 2, Rate: 50 * choice.Percent}, off: faults.Misdirect{Node: 2},
		shows: func(c *probes, s int) bool { return c.at(2, s).rotten > 0 && c.at(1, s).rotten == 0 }, lasts: andAfter,
		with: crashes,
	},
	"powerloss": {
		fault: faults.PowerLoss{Lose: choice.Always}, off: faults.PowerLoss{},
		shows: func(c *probes, s int) bool { return c.at(2, s).lostByte > 0 },
		with:  crashes,
	},
}

// crashes are required to observe faults that are visible only after a crash.
var crashes = faults.Plan{
	{At: 526 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2}}},
	{At: 1556 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2}}},
	{At: 2526 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2}}},
}

// plan returns a plan with the fault.
func (e effect) plan(fault faults.Fault) faults.Plan {
	entry := faults.Entry{At: time.Second, For: time.Second, Fault: fault}
	if e.lasts == fromTheStart {
		entry = faults.Entry{For: 2 * time.Second, Fault: fault}
	}
	plan := append(faults.Plan{entry}, e.with...)
	plan.Sort()
	return plan
}

func TestFaultsHaveTheirEffectWhileTheyLast(t *testing.T) {
	for _, kind := range faults.Kinds() {
		if kind.ID == "upgrade" || kind.ID == "rollback" || kind.ID == "lookup" || kind.ID == "preempt" ||
			kind.ID == "api" || kind.ID == "slowstart" || kind.ID == "action" || kind.ID == "outage" || kind.ID == "longvalues" {
			continue // they need programs: see package machinetest
		}
		if kind.ID == "steady" || kind.ID == "cue" || kind.ID == "hotkey" || kind.ID == "audit" || kind.ID == "clientdeath" {
			continue // they need a workload: see package scenarios
		}
		if kind.ID == "newaddress" || kind.ID == "nxdomain" || kind.ID == "blackhole" {
			continue // they need machines too
		}
		if kind.ID == "react" || kind.ID == "clientpause" || kind.ID == "clientcut" {
			continue // see react_test.go
		}
		if kind.ID == "clientcrash" || kind.ID == "refuse" {
			continue // see clientcrash_test.go of package runner, and refuse_test.go
		}
		if kind.Family == "databases" {
			continue // they need PostgreSQL: see integrations/postgres
		}
		if kind.ID == "place" {
			continue // it aims the others: see place_test.go
		}
		t.Run(kind.ID, func(t *testing.T) {
			effect, ok := effects[kind.ID]
			if !ok {
				t.Fatal("add an entry for this kind to effects, which says how the probes observe its faults")
			}
			if got := faults.KindOf(effect.fault); string(got) != kind.ID {
				t.Fatalf("effects has a %s for this kind", got)
			}
			plan := effect.plan(effect.fault)
			if err := plan.Check(faults.Shape{Nodes: 4, Span: 3 * time.Second}); err != nil {
				t.Fatal(err)
			}
			c := newProbes(t, choice.Seed(1), plan)
			if effect.shows(c, 0) != (effect.lasts == fromTheStart) {
				t.Errorf("wrong effect before the fault: %+v", *c.at(2, 0))
			}
			if !effect.shows(c, 1) {
				t.Errorf("no effect during the fault: %+v", *c.at(2, 1))
			}
			if effect.shows(c, 2) && effect.lasts != andAfter {
				t.Errorf("still an effect after the fault: %+v", *c.at(2, 2))
			}
			if effect.lasts == whileItLasts && c.at(2, 2).ticks < 90 {
				t.Errorf("node 2 did not recover: %d ticks in the second after the fault", c.at(2, 2).ticks)
			}
			if c.faults.Injected()[kind.ID] == 0 {
				t.Error("Injected does not count the fault")
			}
		})
	}
}

func TestFaultsWithRateZeroHaveNoEffect(t *testing.T) {
	for id, effect := range effects {
		if effect.off == nil {
			continue
		}
		c := newProbes(t, choice.Seed(1), effect.plan(effect.off))
		for second := range 3 {
			if effect.shows(c, second) {
				t.Errorf("%s has an effect in second %d: %+v", id, second, *c.at(2, second))
			}
		}
	}
}

func TestPointCrashesANodeAfterAMessage(t *testing.T) {
	c := newProbes(t, choice.Seed(1), faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Point{
		Node: 2, Times: 31, Sends: "numbered", Then: "crash", Nodes: []sim.NodeID{2}, Lasts: faults.Duration(500 * time.Millisecond),
	}}})
	if got := c.at(1, 1).got[2] + c.at(3, 1).got[2] + c.at(4, 1).got[2]; got < 31+3*35 || got > 31+3*41 {
		t.Errorf("node 2 sent %d messages, want it to crash at the 31st for half a second", got)
	}
	if c.at(2, 1).boots != 1 {
		t.Errorf("node 2 booted %d times, want 1", c.at(2, 1).boots)
	}
}

func TestOverlappingFaultsOfOneKindAreCombined(t *testing.T) {
	overlap := func(longer, shorter faults.Fault) *probes {
		return newProbes(t, choice.Seed(1), faults.Plan{
			{At: 0, Fault: longer}, {At: time.Second, For: time.Second, Fault: shorter},
		})
	}
	c := overlap(faults.ClockDrift{Node: 2, PPM: 100_000}, faults.ClockDrift{Node: 2, PPM: -100_000})
	for second, want := range []int{110, 100, 110} {
		if got := c.at(2, second).ticks; got < want-2 || got > want+2 {
			t.Errorf("clockdrift: %d ticks in second %d, want about %d", got, second, want)
		}
	}
	c = overlap(faults.Slow{Node: 2, PerEvent: faults.Duration(5 * time.Millisecond)}, faults.Slow{Node: 2, PerEvent: faults.Duration(time.Millisecond)})
	if during, after := c.at(2, 1).ticks, c.at(2, 2).ticks; during > 90 || after > 90 {
		t.Errorf("slow: %d ticks during both faults, and %d during one, want less than 90", during, after)
	}
	c = overlap(faults.SyncFailure{Node: 2, Rate: choice.Always}, faults.SyncFailure{Node: 2, Rate: choice.Percent})
	if during := c.at(2, 1).syncErrs; during < 20 {
		t.Errorf("syncfailure: %d syncs failed, want all 20", during)
	}
}

func TestFaultsAtZeroBeginBeforeNodesBoot(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	var atBoot time.Time
	node := w.AddNode("node 1", func() sim.Node { return &booting{func(env sim.Env) { atBoot = env.Now() }} })
	faults.Inject(w, []sim.NodeID{node}, faults.Plan{{Fault: faults.ClockOffset{Node: 1, By: faults.Duration(time.Minute)}}})
	w.RunFor(time.Second)
	if want := clock.Epoch.Add(time.Minute); !atBoot.Equal(want) {
		t.Errorf("the clock showed %v at boot, want %v", atBoot, want)
	}
}

type booting struct{ start func(env sim.Env) }

func (b *booting) Start(env sim.Env)               { b.start(env) }
func (b *booting) Receive(sim.NodeID, sim.Message) {}

// For example, between a write and its sync.
func TestCrashLoopsInterruptHandlers(t *testing.T) {
	w := sim.NewWorld(sim.Options{Disk: storage.Conditions{SyncLatency: storage.Latency{Min: 20 * time.Millisecond}}})
	started, finished := 0, 0
	node := w.AddNode("node 1", func() sim.Node {
		return &booting{func(env sim.Env) {
			env.After(0, func() {
				started++
				_ = env.Disk().SyncDir()
				finished++
			})
		}}
	})
	loop := faults.CrashLoop{Node: 1, Up: faults.Duration(10 * time.Millisecond), Down: faults.Duration(10 * time.Millisecond)}
	faults.Inject(w, []sim.NodeID{node}, faults.Plan{{At: 100 * time.Millisecond, For: 100 * time.Millisecond, Fault: loop}})
	w.RunFor(time.Second)
	if started != 6 || finished != 2 {
		t.Errorf("%d handlers started and %d finished, want 6 and 2: those before and after the crash loop", started, finished)
	}
}

func TestNodesThatAreDownAtZeroStartWhenTheFaultEnds(t *testing.T) {
	for _, fault := range []faults.Fault{
		faults.Crash{Nodes: []sim.NodeID{2}}, faults.Pause{Node: 2},
		faults.CrashLoop{Node: 2, Up: faults.Duration(time.Millisecond), Down: faults.Duration(10 * time.Second)},
	} {
		c := newProbes(t, choice.Seed(1), faults.Plan{{For: 1500 * time.Millisecond, Fault: fault}})
		if got := c.at(2, 0).ticks; got > 1 {
			t.Errorf("%v: %d ticks during the fault", fault, got)
		}
		if got := c.at(2, 2).ticks; got < 95 {
			t.Errorf("%v: %d ticks in the last second, want at least 95", fault, got)
		}
	}
}

func TestTheTraceHasTheBeginningAndTheEndOfAFault(t *testing.T) {
	w := sim.NewWorld(sim.Options{Record: true})
	node := w.AddNode("node 1", func() sim.Node { return &booting{func(sim.Env) {}} })
	faults.Inject(w, []sim.NodeID{node}, faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}})
	w.RunFor(3 * time.Second)
	var got []string
	for _, e := range w.Trace().Events {
		if e.Kind == sim.FaultEvent || e.Kind == sim.FaultEndEvent {
			got = append(got, fmt.Sprintf("%d %s %s: %s, because of %d", e.ID, e.Kind, e.Name, e.Detail, e.Cause))
		}
	}
	if diff := cmp.Diff([]string{"3 fault crash: crash node 1, because of 0", "4 fault end crash: crash node 1, because of 3"}, got); diff != "" {
		t.Error(diff)
	}
}

func TestPointPausesANode(t *testing.T) {
	c := newProbes(t, choice.Seed(1), faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Point{
		Node: 2, Times: 1, Sends: "numbered", Then: "pause", Nodes: []sim.NodeID{2}, Lasts: faults.Duration(500 * time.Millisecond),
	}}})
	if during := c.at(2, 1); during.ticks > 60 || during.boots > 0 {
		t.Errorf("%d ticks and %d boots, want a pause of half a second", during.ticks, during.boots)
	}
	if after := c.at(2, 2); after.ticks < 90 {
		t.Errorf("%d ticks in the second after the fault, want at least 90", after.ticks)
	}
}

func TestHealEndsFaultsOnlyInTheCore(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	c := &probes{world: w, phases: make(map[sim.NodeID]*[3]phase), wrote: make(map[sim.NodeID]int), synced: make(map[sim.NodeID]int)}
	c.add(5)
	in := faults.Inject(w, c.nodes, faults.Plan{
		{At: 100 * time.Millisecond, Fault: faults.Isolate{Node: 1}},
		{At: 100 * time.Millisecond, Fault: faults.Isolate{Node: 4}},
		{At: 100 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{2, 5}}},
		{At: 200 * time.Millisecond, Fault: faults.Loss{Rate: choice.Always}},
		{At: 1500 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	})
	w.RunUntil(time.Second)
	core := []sim.NodeID{1, 2, 3}
	in.Heal(core)
	w.RunUntil(3 * time.Second)
	for _, node := range core {
		for _, other := range core {
			if got := c.at(node, 2).got[other]; node != other && got < 90 {
				t.Errorf("node %v got %d messages from %v in the last second, want at least 90 in the core", node, got, other)
			}
		}
		if got := c.at(node, 2).got[4]; got > 0 {
			t.Errorf("node %v got %d messages from node 4, want it isolated", node, got)
		}
	}
	if w.Up(5) {
		t.Error("node 5 restarted outside the core")
	}
	if in.Injected()["crash"] != 1 {
		t.Errorf("injected faults are %v, want no crash after Heal", in.Injected())
	}
}

// The limit of delays is for the faults that Heal ends. What delays a message later has its whole effect.
func TestHealRemovesTheLimitOfDelays(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	var arrived time.Duration
	server := w.Serve("server", func(p *sim.Process) {
		if _, _, err := p.Receive(sim.MaxTime); err == nil {
			arrived = p.Elapsed()
		}
	})
	nodes := []sim.NodeID{server}
	(*engine.World)(w).EndDelays(time.Second)
	faults.Inject(w, nodes, nil).Heal(nodes)
	w.Network().Impose(network.Condition{HoldUntil: time.Minute})
	w.Go("client", func(p *sim.Process) { p.Send(server, "hello") })
	w.RunUntil(time.Hour)
	if arrived < time.Minute {
		t.Errorf("a message that is held for a minute arrives at %v", arrived)
	}
}

func TestCoreAvoidsNodesThatMayFailAgain(t *testing.T) {
	w := sim.NewWorld(sim.Options{RestartAfter: time.Hour})
	var nodes []sim.NodeID
	for i := range 5 {
		nodes = append(nodes, w.AddNode(fmt.Sprint("node ", i+1), func() sim.Node { return &halting{halt: i == 1} }))
	}
	in := faults.Inject(w, nodes, faults.Plan{{At: 0, For: time.Millisecond, Fault: faults.BitRot{Node: 3, Rate: choice.Percent}}})
	w.RunFor(time.Second)
	if core := in.Core(choice.Zero{}, 3); !slices.Equal(core, []sim.NodeID{1, 4, 5}) {
		t.Errorf("core of at least 3: got %v, want 1, 4, 5, which have had no faults", core)
	}
	if core := in.Core(choice.Zero{}, 4); !slices.Equal(core, []sim.NodeID{1, 2, 4, 5}) {
		t.Errorf("core of at least 4: got %v, want 1, 2, 4, 5, without the bad disk of node 3", core)
	}
	if got := in.DamagedDisks(); !slices.Equal(got, []sim.NodeID{3}) {
		t.Errorf("damaged disks: got those of nodes %v, want 3", got)
	}
	sizes := make(map[int]bool)
	for seed := range choice.Seed(50) {
		core := faults.Inject(w, nodes, nil).Core(seed, 3)
		sizes[len(core)] = true
		if len(core) < 3 || !slices.IsSorted(core) {
			t.Fatalf("seed %d: core %v", seed, core)
		}
	}
	if !sizes[3] || !sizes[4] {
		t.Errorf("cores of 50 seeds have the sizes %v, want both 3 and 4", sizes)
	}
}

type halting struct{ halt bool }

func (h *halting) Start(env sim.Env) {
	if h.halt {
		env.Halt(errors.New("halted by the test"))
	}
}
func (h *halting) Receive(sim.NodeID, sim.Message) {}
