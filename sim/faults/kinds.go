package faults

import "seedbed.example/internal/faults"

// The comment of each kind lists its fields, which docs/reference/faults.md explains.

// The faults of links.
type (
	Partition  = faults.Partition  // Groups, Clients
	Isolate    = faults.Isolate    // Node
	OneWay     = faults.OneWay     // From, To
	Bridge     = faults.Bridge     // Left, Right, Node
	Ring       = faults.Ring       // Nodes
	ClientCut  = faults.ClientCut  // Client
	Mute       = faults.Mute       // Node, Kinds
	Loss       = faults.Loss       // Rate, Kinds
	Duplicate  = faults.Duplicate  // Rate, Kinds
	Corrupt    = faults.Corrupt    // Rate, Kinds
	Reorder    = faults.Reorder    // Rate, Kinds
	Delay      = faults.Delay      // Rate, By, Kinds
	Clog       = faults.Clog       // From, To
	Reset      = faults.Reset      // Node, When, Times, Clients
	NewAddress = faults.NewAddress // Node, Unreachable
	NXDomain   = faults.NXDomain   // Node
	Lookup     = faults.Lookup     // Nodes, Silent
	Blackhole  = faults.Blackhole  // Node, When, Times, Clients
	Stall      = faults.Stall      // Node, When, Times, Clients
	API        = faults.API        // Node, Then, Times, By, Handled, Waits
	Bandwidth  = faults.Bandwidth  // BytesPerSecond
	Latency    = faults.Latency    // Model, From, To
	Ordered    = faults.Ordered    // From, To
)

// The faults of machines.
type (
	Crash       = faults.Crash       // Nodes
	Kill        = faults.Kill        // Nodes
	CrashLoop   = faults.CrashLoop   // Node, Up, Down
	Point       = faults.Point       // Node, Times, Sends, Passes, Then, Nodes, Lasts
	Place       = faults.Place       // Node, Operation, In, Times, After, Then, Lasts, Outcome, By, Strike, To, Waits
	Pause       = faults.Pause       // Node
	ClientPause = faults.ClientPause // Client
	Preempt     = faults.Preempt     // Nodes, By
	Slow        = faults.Slow        // Node, PerEvent
	Stop        = faults.Stop        // Node, Grace
	SlowStart   = faults.SlowStart   // Node, Rate, By
	Upgrade     = faults.Upgrade     // Nodes, Version, Every, Grace, Down
	Rollback    = faults.Rollback    // Nodes, Version, Every, Grace, Down
	Buggify     = faults.Buggify     // Name, Rate
)

// The faults of clocks.
type (
	ClockJump   = faults.ClockJump   // Node, By
	ClockStep   = faults.ClockStep   // Node, By
	ClockOffset = faults.ClockOffset // Node, By
	ClockDrift  = faults.ClockDrift  // Node, PPM
	ClockFreeze = faults.ClockFreeze // Node
)

// The faults of disks.
type (
	DiskSlow    = faults.DiskSlow    // Node, By
	SyncFailure = faults.SyncFailure // Node, Rate
	SyncIgnored = faults.SyncIgnored // Node, Rate
	DiskFull    = faults.DiskFull    // Node
	DiskLimit   = faults.DiskLimit   // Node, Unit, Free
	WriteError  = faults.WriteError  // Node, Rate, Metadata, Once
	ReadError   = faults.ReadError   // Node, Rate, Once
	BitRot      = faults.BitRot      // Node, Rate, LastWrite
	Unreadable  = faults.Unreadable  // Node, Rate
	Misdirect   = faults.Misdirect   // Node, Rate
	PowerLoss   = faults.PowerLoss   // Lose, Tear, Reorder
)

// The faults of databases.
type (
	DBCommit  = faults.DBCommit  // Node, When, Times, Waits
	DBRestart = faults.DBRestart // Node
	DBFull    = faults.DBFull    // Node, Left
	DBSlow    = faults.DBSlow    // Node, Rate, By
	Failover  = faults.Failover  // Node, Old
)

// The faults of operations.
type (
	Action = faults.Action // Name
)
