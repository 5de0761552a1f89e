// Package vet reports simulated code that is not deterministic: code that
// depends on the iteration order of a map, the real clock, randomness that
// doesn't come from the seed, goroutines, package variables, files or the network.
// It is an analyzer for golang.org/x/tools/go/analysis. The commands are
//
//	seedbed vet ./...
//	go vet -vettool=$(which seedbed) ./...
//
// # Simulated code
//
// Only code that runs inside a simulation is checked, since an analyzer that
// also reports other code, or needs a list of packages, is soon switched off.
// Types and calls decide which code that is:
//
//   - the Start and Receive methods of types that implement sim.Node
//   - functions and function literals with a parameter of type *sim.Process,
//     sim.Env, or an interface that includes sim.Env
//   - functions passed to the engine, for example to World.At, World.AddNode,
//     Env.After or Env.NewTimer
//   - functions that return a scenarios.Setup: they build the world of each run
//   - the methods of a type whose declaration has the comment
//     //seedbed:simulated, or of all types that implement such an interface
//   - the engine, package sim
//   - everything that these functions call
//
// A test that only drives a simulation may read files and start goroutines. So may
// functions that return a checkers.Verdict, which run after the simulation, the Migrate
// function in a literal of postgres.Options, and what runs on a machine, such as a
// handler that is written in the call of web.API.
//
// Functions of other packages are followed, also into other modules; findings
// are reported at the call. In other modules, map loops, assignments to package
// variables, locks and printed addresses are not reported: most are harmless.
//
// # Exceptions
//
// A range over a map is always a finding, unless its body only appends to a
// slice that the next statement sorts. Proving more loops harmless would take
// much code and save few comments.
//
// The function that builds a world may use os.DirFS, os.Getenv and os.LookupEnv, with
// which a test names the files and settings of its programs. Nodes and clients may not.
//
// A comment //seedbed:allow REASON suppresses the findings on its line and on
// the next one or, above the package clause, in the whole file.
//
// # Limits
//
// Calls through interfaces are not followed, because an interface often has a
// simulated and a real implementation. Neither are function values from other
// packages. Without findings, seedbed vet prints which calls these are. If all
// implementations of an interface are simulated, mark it with //seedbed:simulated:
// then they are examined, in all packages that import it.
//
// Floating-point arithmetic and unstable sorts are not checked.
package vet
