// Package explain describes how a run came to its violation: the faults, elections
// and crashes that lead to it, which client sent what to which node, and who
// answered. It works for every protocol, since it only uses the recorded trace, in
// which each event names its cause, and the counterexample of the checker.
//
//	result, err := scenario.Run(ctx, scenarios.Config{Seed: 42, Record: true})
//	...
//	fmt.Print(explain.Run(result))
//
// An [Explanation] is at most 40 lines. It leaves out events that the violation
// does not depend on.
package explain
