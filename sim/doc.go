// Package sim simulates a cluster of servers and clients, in one thread and on
// virtual time.
//
// A [World] holds the servers, the clients, the network between them, and
// their clocks and disks. A server is either a state machine that implements
// [Node], or a function that runs sequential code and can block. A client is
// always such a function. A Node sends messages, sets timers and reads its clock
// through an [Env]. A function does this through a [Process].
//
//	w := sim.NewWorld(sim.Options{Choices: choice.Seed(42)})
//	server := w.AddNode("server", func() sim.Node { return &Counter{} })
//	w.Go("client", func(p *sim.Process) {
//		reply, err := p.Call(server, Increment{}, 50*time.Millisecond)
//		...
//	})
//	w.RunFor(10 * time.Second)
//	w.Close()
//
// A [choice.Source] makes every random decision of a run, such as which
// messages are lost. The same source therefore gives the same run, event by
// event, on every operating system, architecture and Go version. [World.Hash]
// identifies the run.
//
// # Where to begin
//
// Most tests don't make a World themselves. They pass a function to
// [seedbed.example/simtest.Run], which calls it with an empty world for each seed,
// injects faults, and shrinks a failure. Such a function needs few methods:
//
//   - [World.Program] adds a server that runs the binary of a main package, unchanged.
//   - [World.Machine] adds one that runs an ordinary Go function, such as a library.
//   - [World.AddNode] and [World.Serve] add servers that are written for this package.
//   - [World.Go] adds a client, which can use real libraries within [Process.Run].
//   - [World.Always], [World.Eventually] and [World.Sometimes] assert properties,
//     and [World.AfterEach] calls a function that does so after each event.
//   - [World.History] has the operations of the clients, for a check at the end.
//
// Most other methods inject single faults, or run a world that a test drives itself.
//
// # Time in handlers
//
// A handler is the code that a Node runs for one event: its Start or Receive
// method, or the function of a timer. Computing takes no virtual time, but
// syncing the disk does, and so does every event on a node slowed down with
// [World.Slow]. Messages that the handler sends after that leave later, and new
// events wait until the handler has finished in virtual time.
//
// If a crash is scheduled for a time within a handler, it interrupts the handler
// at that point. Deferred functions run, but their calls of the Env have no
// effect.
//
// # How a run ends
//
// A run stops at the first [Violation]. A panic in a server or client is a
// violation too, reported with its stack; it does not end the program. Two
// limits stop runs that would never end: [Options.EventLimit] limits the number
// of events, and another limit applies to the calls of the Env in one handler,
// for busy loops. Exceeding them is a violation.
//
// The engine cannot stop a handler that computes forever without calling its
// Env, or one that keeps recovering from the panic that interrupts it. Nor can
// it recover from errors that are fatal in Go, such as a stack overflow.
//
// # What is not simulated
//
// Nodes have no threads. Messages are values, not bytes: a type that
// implements [Corruptible] defines how a damaged message reads.
package sim
