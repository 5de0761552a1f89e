// Package fleet lets programs on many machines make the runs of a hunt together. They connect to a NATS server with
// JetStream, which also stores what they find.
//
// A program that imports the package has the flags and commands for that:
//
//	import _ "seedbed.example/fleet"
//
// # How it works
//
// Each hunt is a stream of tasks and their results:
//
//	seedbed.HUNT.task.all.order     what the hunt runs
//	seedbed.HUNT.task.seeds.N       run a range of seeds, from N
//	seedbed.HUNT.task.finding.NAME  shrink a failure, or run an earlier finding again
//	seedbed.HUNT.result.seeds.N     the report of up to 5,000 seeds, from N
//	seedbed.HUNT.result.finding.NAME
//	seedbed.HUNT.piece.of.HASH.N    a piece of one of these that is too large for a message
//
// A worker takes a task and regularly renews its lease. If the worker dies, the server gives the task to another one. A subject
// can have only one result, so seeds that two workers have run count once. The name of a hunt is a hash of what it runs and of the
// program, and the number of a round. Whoever starts the same hunt joins its latest round, or begins the next one if that
// is finished.
//
// Workers answer requests on seedbed.workers.HUNT, so that those who watch a hunt know whether it has any.
//
// Findings of all hunts are in the bucket seedbed-findings, and the pieces of large ones in seedbed-pieces. Pieces are
// not in an object store of NATS, because those of a hunt must be deleted and expire with its stream.
//
// # Why NATS
//
// A hunt needs a queue that hands out seeds again if a worker dies, and that keeps results through a crash. JetStream has
// such leases and storage, with clusters and credentials, and its server can run inside this program. The package is a
// module of its own, so that other users of Seedbed don't depend on NATS.
package fleet
