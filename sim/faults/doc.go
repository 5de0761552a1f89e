// Package faults injects faults into a simulation: network partitions,
// crashes, bad disks, wrong clocks.
//
// A [Plan] is a schedule of faults. Each [Entry] says what happens, to which
// nodes, when, and for how long:
//
//	at 1s, for 500ms: partition the servers into {1,2} | {3,4,5}
//	from 2s on: drop 20% of messages
//
// Plans are read and written as JSON ([ReadPlan]), or drawn
// at random by a profile such as network, crash or swarm. [Inject] schedules
// a plan on a world.
//
// Each kind of fault is a type, such as [Crash]. docs/reference/faults.md lists
// the names by which plan files and a Setup know them.
//
// Some faults affect single messages or writes: a lost message, a torn sector.
// Each of these is a choice of its own, made when the message is sent or the
// write is at risk. The entry of the plan only says when, and at which rate.
//
// A run has two phases. In the first, every fault of the plan may happen, and
// safety must hold. Then [Injector.Heal] ends the faults among a core of nodes
// that is large enough to make progress, and the core must make progress.
// Nodes outside the core stay down or cut off. TigerBeetle's simulator does the
// same (src/vopr.zig, transition to liveness mode).
package faults
