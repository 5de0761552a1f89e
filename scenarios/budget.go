package scenarios

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/figures"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// Budget makes it a violation if a figure of a run is above a limit. Call it while the world is built:
//
//	scenarios.Budget(w, "fsyncs/op", 3.5)
//	scenarios.Budget(w, "p99-latency-ns", 10*time.Millisecond)
//
// The figures are those that simtest.Bench reports, and those of [Measure]. These totals are divided by the answered
// operations of the history. With "/run" in place of "/op", they are not divided:
//
//   - "msgs/op": messages from one server or client to another, lost ones too. On machines they are packets.
//   - "net-B/op": their bytes. A message that is not [sim.Sized] counts with the numbers and texts in it.
//   - "fsyncs/op": syncs of files and directories.
//   - "unanswered/op": operations that timed out or, over HTTP, failed.
//
// These are distributions. A figure has "max-" or a percentile such as "p50-" or "p99.9-" before their names:
//
//   - "latency-ns": the time from the call of each operation until it was answered or given up.
//   - "recovery-ns": one value for a run with faults, the longest time after the first fault in which clients wanted an
//     answer and none got one. A pause of all clients before the attempt that succeeds does not count.
//
// They are measured from the beginning of the fault phase until the clients have finished, and at least for [Setup.Span].
// [Setup.Ready] and [Setup.Rest] don't count, except for [Measure]. In a property of simtest.Rapid, they are measured from the
// first call of Budget to the end. If no run has a figure, the verdict is unknown, except for the single run of a script.
//
// A storm ends its run early: after 20,000 or more messages, if those have used up the budget for ten times as many operations
// as the run has called or [Workload.Operations] has, and 1,000 more.
//
// Heartbeats cost as much with fewer operations. So shrinking removes only faults for a figure per operation, a
// percentile or a recovery.
func Budget[N int | float64 | time.Duration](w *sim.World, figure string, limit N) {
	runner.Budget((*engine.World)(w), figure, float64(limit))
}

// Measure records a figure of the test's own, for [Budget] and simtest.Bench. With a name such as "retries/op", it adds the
// value to a total. With any other, such as "batch-size", the value is one of a distribution, which has the figures
// "p99-batch-size" and so on. Durations need a name that ends in "-ns".
//
// Nodes, clients, the goroutines of machines and [Setup.Check] may call it. It does not change the run.
func Measure[N ~int | ~int64 | ~uint64](w *sim.World, name string, value N) {
	figures.Measure((*engine.World)(w), name, int64(value))
}
