package faults

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/internal/core/faultkind"
)

// A Kind describes one type of fault, such as [Crash].
type Kind struct {
	ID         string       `json:"id"`        // its name in plan files: "crash"
	Family     string       `json:"family"`    // what it affects: links, machines, clocks, disks, databases or operations
	Summary    string       `json:"summary"`   // what happens
	StandsFor  string       `json:"standsFor"` // what causes it in real systems
	Parameters []Parameter  `json:"parameters"`
	id         faultkind.ID // the same as ID, which is a string for users
	sample     Fault
	traits     traits
}

// The values of [Kind.Family].
const (
	Links      = "links"
	Machines   = "machines"
	Clocks     = "clocks"
	Disks      = "disks"
	Databases  = "databases"
	Operations = "operations"
)

// TypeOf returns the type of the faults of a kind.
func TypeOf(k Kind) reflect.Type { return reflect.TypeOf(k.sample) }

// Kinds returns all kinds of fault.
func Kinds() []Kind { return slices.Clone(kinds) }

// kinds has a line for each kind, followed by its [traits].
var kinds = []Kind{
	kind("links", faultkind.Partition, "network partition: groups of nodes that cannot reach each other", "failed switch, cut link between data centers", Partition{}).
		causes(faultkind.Loss),
	kind("links", faultkind.Isolate, "one node is partitioned from all others", "unplugged cable, rebooting switch port", Isolate{}).
		causes(faultkind.Partition, faultkind.Loss).takesDown(),
	kind("links", faultkind.OneWay, "asymmetric partition: messages pass in one direction only", "bad optic, wrong firewall rule", OneWay{}).
		causes(faultkind.Partition, faultkind.Loss),
	kind("links", faultkind.Bridge, "partial partition: one node still reaches both sides", "failed route between two networks", Bridge{}).
		causes(faultkind.Partition, faultkind.Loss),
	kind("links", faultkind.Ring, "partial partition: each node reaches only its two neighbors", "several failed links in a fabric", Ring{}).
		causes(faultkind.Partition, faultkind.Loss),
	kind("links", faultkind.ClientCut, "a client is cut off from all servers", "lost wireless connection, failed load balancer", ClientCut{}).
		causes(faultkind.Partition, faultkind.Loss),
	kind("links", faultkind.Mute, "some message types of one node are lost", "firewall rule, path that drops large packets", Mute{}).
		causes(faultkind.Loss),
	kind("links", faultkind.Loss, "message loss", "congested or noisy link", Loss{}),
	kind("links", faultkind.Duplicate, "duplicate messages", "retransmission of a message that was only delayed", Duplicate{}),
	kind("links", faultkind.Corrupt, "corrupt messages; checksums drop them unless the protocol has none", "bad cable, faulty network card", Corrupt{}).
		causes(faultkind.Loss),
	kind("links", faultkind.Reorder, "message reordering", "paths of different length", Reorder{}).
		causes(faultkind.Delay),
	kind("links", faultkind.Delay, "latency spikes", "queue that fills and drains", Delay{}),
	kind("links", faultkind.Clog, "stalled link: messages are held, then arrive together", "stalled TCP connection", Clog{}).
		causes(faultkind.Delay),
	kind("links", faultkind.Hold, "the messages on a link are held back, and arrive after later ones", "stalled connection that its sender replaces", Hold{}).
		causes(faultkind.Delay, faultkind.Clog, faultkind.Reorder),
	kind("links", faultkind.Reset, "one connection is reset, before or just after a request took effect",
		"proxy or load balancer that restarts, firewall that forgets a connection", Reset{}).
		causes(faultkind.Loss).beyond(faultkind.Loss),
	kind("links", faultkind.Stall, "one connection stalls while the others go on", "bad path among several, full buffer of a proxy",
		Stall{}).
		causes(faultkind.Clog, faultkind.Delay).beyond(faultkind.Clog),
	kind("links", faultkind.Lookup, "name lookups of some machines fail or time out", "overloaded or restarting DNS server",
		Lookup{}).
		beyond(faultkind.Loss),
	kind("links", faultkind.NewAddress, "a server that goes down comes back with a new address, and nothing answers at the old one",
		"pod or instance that is replaced", NewAddress{}).
		onRequest(),
	kind("links", faultkind.NXDomain, "the name of a server does not exist while it is down",
		"headless service of Kubernetes, DNS of Docker or Consul", NXDomain{}).
		onRequest(),
	kind("links", faultkind.Blackhole, "one connection dies for good without a reset, while new ones work",
		"NAT gateway or load balancer that forgets a connection", Blackhole{}).
		causes(faultkind.Loss).onRequest(),
	kind("links", faultkind.API, "an outside API refuses a request, is slow, or carries it out and then answers with an error or not at all",
		"outage or rate limit of a provider, gateway that times out", API{}),
	kind("links", faultkind.Bandwidth, "low bandwidth: messages queue", "saturated link", Bandwidth{}).
		causes(faultkind.Delay),
	kind("links", faultkind.Latency, "another latency distribution", "route through another region, congestion", Latency{}).
		causes(faultkind.Delay),
	kind("links", faultkind.Ordered, "in-order delivery: a delayed message blocks those behind it", "TCP instead of UDP", Ordered{}),
	kind("machines", faultkind.Crash, "nodes crash, lose what they have not synced, and restart when the fault ends", "power failure, kernel panic", Crash{}).
		takesDown(),
	kind("machines", faultkind.Kill, "processes are killed, and restart when the fault ends; the page cache survives",
		"kill -9, out-of-memory killer", Kill{}).
		causes(faultkind.Crash).beyond(faultkind.Crash).takesDown(),
	kind("machines", faultkind.CrashLoop, "a node crashes repeatedly", "failing power supply, kernel panic at boot", CrashLoop{}).
		causes(faultkind.Crash).splitsInto(faultkind.Crash).takesDown(),
	kind("machines", faultkind.Point, "nodes crash, pause or are killed at a point of the protocol instead of a point in time", "crash at the worst moment", Point{}).
		takesDown().lingers(),
	kind("machines", faultkind.Place, "a fault of another kind, aimed at one operation of a node, as a sweep does",
		"any of them at the worst moment", Place{}).
		lingers(),
	kind("machines", faultkind.React, "faults of other kinds, which strike when a node does something rare",
		"any of them at the worst moments", React{}),
	kind("machines", faultkind.ClientPause, "a client pauses while messages wait for it", "long garbage collection, laptop that sleeps",
		ClientPause{}).
		causes(faultkind.Pause, faultkind.Delay),
	kind("machines", faultkind.ClientCrash, "a client crashes, and its function starts again with its disk when the fault ends",
		"deployment of the application, phone that runs out of power", ClientCrash{}).
		onRequest(),
	kind("machines", faultkind.Refuse, "calls to a server that is down are refused at once, instead of timing out",
		"process that has ended on a host that is up", Refuse{}),
	kind("machines", faultkind.Pause, "a node pauses while messages wait for it", "long garbage collection, suspended VM", Pause{}).
		takesDown().harmless(),
	kind("machines", faultkind.Preempt, "single goroutines of a machine pause for long, at call sites that are rarely passed",
		"page fault on a busy disk, thread that gets no CPU", Preempt{}).
		causes(faultkind.Pause).beyond(faultkind.Pause).takesDown().harmless(),
	kind("machines", faultkind.Slow, "a node takes extra time for each event", "overloaded or throttled CPU", Slow{}).
		harmless(),
	kind("machines", faultkind.Stop, "a program gets SIGTERM, and SIGKILL after a grace period; it starts when the fault ends",
		"restart by a supervisor, drained host", Stop{}).
		takesDown(),
	kind("machines", faultkind.SlowStart, "the starts of a program take time, during which it may get requests and signals",
		"cold page cache, much data to load", SlowStart{}).
		beyond(faultkind.Pause).takesDown(),
	kind("machines", faultkind.Outage, "a server is down, cut off or failing for minutes, beyond the end of the span",
		"maintenance of a database, incident at a provider", Outage{}),
	kind("machines", faultkind.Upgrade, "rolling upgrade: servers are stopped in turn, and started in a later version",
		"deployment of a new release", Upgrade{}).
		causes(faultkind.Stop).splitsInto(faultkind.Stop),
	kind("machines", faultkind.Rollback, "servers are stopped in turn, and started in an earlier version",
		"deployment that is undone", Rollback{}).
		causes(faultkind.Upgrade, faultkind.Stop).splitsInto(faultkind.Stop),
	kind("machines", faultkind.Buggify, "code takes the rare paths or faults that it offers with Env.Buggify or buggify.Offer", "small batch, early timer", Buggify{}).
		harmless(),
	kind("clocks", faultkind.ClockJump, "a wall clock jumps, and later jumps back", "bad NTP step", ClockJump{}),
	kind("clocks", faultkind.ClockStep, "a wall clock is stepped by seconds or by up to a year, and stays so",
		"wrong time server, restored snapshot of a VM", ClockStep{}).
		causes(faultkind.ClockJump).onRequest().lingers(),
	kind("clocks", faultkind.ClockOffset, "a node boots with a wrong wall clock", "empty clock battery", ClockOffset{}).
		causes(faultkind.ClockJump),
	kind("clocks", faultkind.ClockDrift, "clock drift: the clocks of a node run fast or slow", "bad crystal, throttled VM", ClockDrift{}),
	kind("clocks", faultkind.ClockFreeze, "a wall clock stops, then catches up", "hung time service", ClockFreeze{}).
		causes(faultkind.ClockJump),
	kind("disks", faultkind.DiskSlow, "slow writes and syncs", "failing or busy disk", DiskSlow{}),
	kind("disks", faultkind.SyncFailure, "failed syncs: their data is not durable, even after a later sync succeeds", "fsync error that drops dirty pages", SyncFailure{}).
		takesDown().lingers(),
	kind("disks", faultkind.SyncIgnored, "ignored syncs: they report success, but make nothing durable", "disk or hypervisor that ignores flushes", SyncIgnored{}),
	kind("disks", faultkind.DiskFull, "full disk: writes that extend a file fail", "log that is never rotated", DiskFull{}).
		takesDown().lingers(),
	kind("disks", faultkind.DiskLimit, "a disk fills up: only some bytes or inodes are left, and writes may be short",
		"another program that fills the volume, millions of small files", DiskLimit{}).
		causes(faultkind.DiskFull).beyond(faultkind.DiskFull).takesDown().lingers(),
	kind("disks", faultkind.WriteError, "writes fail with an I/O error, and have no effect",
		"network volume that is briefly unreachable", WriteError{}).
		beyond(faultkind.DiskFull).takesDown().lingers(),
	kind("disks", faultkind.ReadError, "reads fail with an I/O error, but the data is unharmed",
		"network volume that is briefly unreachable", ReadError{}).
		beyond(faultkind.Unreadable).takesDown().lingers(),
	kind("disks", faultkind.BitRot, "bit rot: sectors with a flipped bit", "decaying medium", BitRot{}).
		takesDown().lingers(),
	kind("disks", faultkind.Unreadable, "unreadable sectors, until they are written again", "latent sector error", Unreadable{}).
		takesDown().lingers(),
	kind("disks", faultkind.Misdirect, "misdirected writes: a sector overwrites another one, visible after a crash", "firmware bug", Misdirect{}).
		takesDown().lingers(),
	kind("disks", faultkind.PowerLoss, "crashes lose only some of the unsynced writes, and may tear or reorder them", "power failure while the disk writes its cache", PowerLoss{}),
	kind("databases", faultkind.DBCommit, "a connection is lost just before or just after a commit",
		"failover, proxy that restarts", DBCommit{}).
		causes(faultkind.Reset),
	kind("databases", faultkind.DBSlow, "slow statements and commits", "bad query plan, checkpoint, lagging synchronous replica",
		DBSlow{}),
	kind("databases", faultkind.DBFull, "too many connections: new ones are refused", "another client that leaks connections",
		DBFull{}),
	kind("databases", faultkind.DBRestart, "a database is shut down, and starts when the fault ends",
		"minor upgrade, change of a setting", DBRestart{}).
		causes(faultkind.Stop).takesDown(),
	kind("databases", faultkind.Failover, "a standby replaces the primary, and the name moves to it when the fault ends",
		"maintenance of a managed database, loss of a zone", Failover{}).
		onRequest().takesDown(),
	kind("operations", faultkind.Action, "the operator carries out one of the actions of the world",
		"backup, restore, removal of a member", Action{}).
		harmless(),
	kind("operations", faultkind.LongValues, "ready workloads write long names or values, which cross sectors and blocks",
		"real data, which is larger than that of a test", LongValues{}),
	kind("operations", faultkind.Steady, "clients send their operations at a steady pace instead of in bursts",
		"constant load, periodic jobs", Steady{}),
	kind("operations", faultkind.Cue, "an idle client sends its next operation at once", "a request at the worst moment", Cue{}),
}

func kind(family string, id faultkind.ID, summary, standsFor string, sample Fault) Kind {
	return Kind{
		ID: string(id), id: id, Family: family, Summary: summary, StandsFor: standsFor, Parameters: parametersOf(sample), sample: sample,
		traits: traitsOf(family, sample),
	}
}

// check returns an error if a fault of this kind is impossible in a cluster of
// that shape.
func (k *Kind) check(f Fault, s Shape) error {
	fields := reflect.ValueOf(f)
	for i := range k.Parameters {
		p := &k.Parameters[i]
		if err := p.check(fields.Field(p.field), s); err != nil {
			return err
		}
	}
	if checker, ok := f.(interface{ check(Shape) error }); ok {
		return checker.check(s)
	}
	return nil
}

// FindKind returns the kind with that ID.
func FindKind(id faultkind.ID) (Kind, bool) {
	i, ok := indexOfID[id]
	if !ok {
		return Kind{}, false
	}
	return kinds[i], true
}

// onlyReacts reports whether a kind is no choice of a test: it is a React, or only comes with one.
func onlyReacts(kind faultkind.ID) bool {
	return kind == faultkind.React || kind == faultkind.Steady || kind == faultkind.Cue || kind == faultkind.Hold
}

// KindsExcept returns the IDs of all kinds but these, for a [Shape] with only a few. It leaves out "react", which
// only injects those kinds that the shape allows.
func KindsExcept(ids ...string) (others []string) {
	for _, k := range kinds {
		if !slices.Contains(ids, k.ID) && k.id != faultkind.React {
			others = append(others, k.ID)
		}
	}
	return others
}

// KindOf returns the ID of a fault's kind.
func KindOf(f Fault) faultkind.ID {
	if i, ok := kindIndex[reflect.TypeOf(f)]; ok {
		return kinds[i].id
	}
	return faultkind.ID(fmt.Sprintf("%T", f))
}

// kindIndex is the index in kinds of each type of fault. Nothing ranges over
// it.
var kindIndex = func() map[reflect.Type]int {
	index := make(map[reflect.Type]int)
	for i, k := range kinds {
		index[reflect.TypeOf(k.sample)] = i
	}
	return index
}()

// indexOfID is the index in kinds of each ID. Nothing ranges over it.
var indexOfID = func() map[faultkind.ID]int {
	index := make(map[faultkind.ID]int)
	for i, k := range kinds {
		index[k.id] = i
	}
	return index
}()

func kindIDs() []string {
	var ids []string
	for _, k := range kinds {
		ids = append(ids, k.ID)
	}
	return ids
}

// decode reads the fields of a fault of this kind from JSON.
func (k Kind) decode(fields []byte) (Fault, error) {
	target := reflect.New(reflect.TypeOf(k.sample))
	decoder := json.NewDecoder(bytes.NewReader(fields))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(target.Interface()); err != nil {
		return nil, err
	}
	return target.Elem().Interface().(Fault), nil
}
