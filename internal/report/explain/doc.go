// Package explain describes how a run came to its violation: the faults, elections
// and crashes that lead to it, which client sent what to which node, and who
// answered. It works for every protocol, since it only uses the recorded trace, in
// which each event names its cause, and the counterexample of the checker.
//
//	result, err := scenario.Run(ctx, scenarios.Config{Seed: 42, Record: true})
//	...
//	fmt.Print(explain.Run(result))
//
// The lines about a node are its steps: whole handlers, with what they received, wrote and sent. Those in which a fault had
// its effect are anchors, like those that led to the violation. A [Neighbor] is the same run without one effect. If it
// passes, that effect is a cause, and the steps that it lacks are told too.
//
// An [Explanation] has fewer than 40 lines.
package explain
