package evidence

import (
	"cmp"
	"slices"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/core/faultkind"
)

// A Reach counts how often runs have got to something that the test has named. It has no bearing on the verdict, but shows
// what the test hardly covers.
type Reach struct {
	Sort  Sort   `json:"sort"`
	Name  string `json:"name"`
	Runs  uint64 `json:"runs"`  // that have reached it at least once
	Times uint64 `json:"times"` // in all runs together
}

// A Sort says what the name of a [Reach] is.
type Sort string

// The sorts. Saved hunts and the counts of tests have these words.
const (
	Sometimes Sort = "sometimes" // a condition was true
	Assertion Sort = "assertion" // an assertion or an invariant was evaluated
	Action    Sort = "action"    // the operator has completed an action
)

// mostReached bounds the memory of a hunt whose names are made of data.
const mostReached = 256

// CountReach adds to the evidence of one run how often it has reached something. Hunts save the name, so it loses its
// secrets here, and names that differ only in those are counted together.
func (e *Evidence) CountReach(sort Sort, name string, times uint64) {
	r := Reach{sort, redact.Text(name), min(times, 1), times}
	at, known := e.findReach(r)
	if known && e.Reached[at].Runs > 0 {
		r.Runs = 0
	}
	e.addReach(r)
}

func (e *Evidence) findReach(r Reach) (at int, known bool) {
	return slices.BinarySearchFunc(e.Reached, r, func(a, b Reach) int {
		return cmp.Or(cmp.Compare(a.Sort, b.Sort), cmp.Compare(a.Name, b.Name))
	})
}

func (e *Evidence) addReach(r Reach) {
	at, known := e.findReach(r)
	if known {
		e.Reached[at].Runs += r.Runs
		e.Reached[at].Times += r.Times
		return
	}
	// Those that stay are the first in this order, so the result does not depend on the order of the runs.
	e.Reached = slices.Insert(e.Reached, at, r)
	e.Reached = e.Reached[:min(len(e.Reached), mostReached)]
}

// A RealFault is a kind of fault that production has, and that a setup may lack.
type RealFault struct {
	Kind   faultkind.ID
	Words  string
	Target Target
}

// A Target is what a world needs for a kind of fault to matter.
type Target int

// The targets.
const (
	AnyServer Target = iota
	Cluster          // several servers
	Disks            // that its servers use
	ClusterWithDisks
	Machines // or programs
	Databases
	Clients
)

// RealFaults are those that a test names if it never draws them. Of similar kinds they have one.
var RealFaults = []RealFault{
	{faultkind.Crash, "power failures", AnyServer},
	{faultkind.Kill, "killed processes", Disks}, // otherwise that is like a crash
	{faultkind.ClientCrash, "crashes of clients", Clients},
	{faultkind.Pause, "pauses", AnyServer},
	{faultkind.Partition, "partitions", Cluster},
	{faultkind.Loss, "lost messages", AnyServer},
	{faultkind.Duplicate, "duplicate messages", AnyServer},
	{faultkind.Delay, "late messages", AnyServer},
	{faultkind.ClockDrift, "clock drift", AnyServer},
	{faultkind.ClockStep, "lasting jumps of the wall clock", AnyServer},
	{faultkind.SyncFailure, "failing syncs", Disks},
	{faultkind.WriteError, "failing writes", Disks},
	{faultkind.DiskFull, "full disks", Disks},
	{faultkind.BitRot, "damaged data", Disks},
	{faultkind.EmptyDisk, "lost disks", ClusterWithDisks},
	{faultkind.NewAddress, "new addresses", Machines},
	{faultkind.Blackhole, "connections that die silently", Machines},
	{faultkind.Failover, "failovers of the database", Databases},
}
