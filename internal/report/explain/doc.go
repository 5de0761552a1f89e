// Package explain describes how a run came to its violation. It knows no protocol: package steps has what happened,
// package selection chooses where not everything can be printed, and this one makes the text.
//
//	result, err := scenario.Run(ctx, scenarios.Config{Seed: 42, Record: true})
//	...
//	fmt.Print(explain.Run(result))
//
// The story of nodes has their handlers, with what each received, did and changed. That of a service has the requests of
// its clients. The frame adds the faults to either. A [Neighbor] is the same run without one of them. If it passes, that
// fault is marked as a cause.
package explain
