// Package sim simulates a cluster of servers and clients, in one thread and on
// virtual time.
//
// A test begins with a function that adds servers and clients to an empty [World].
// [seedbed.example/simtest.Run] calls it for each seed, injects faults, and shrinks
// a run that fails:
//
//	simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup {
//		server := w.AddNode("server", func() sim.Node { return &Counter{} })
//		w.Go("client", func(p *sim.Process) {
//			for range 50 {
//				reply, err := p.Call(server, Increment{}, 50*time.Millisecond)
//				if err == nil {
//					p.Always("the count is positive", reply.(int) > 0)
//				}
//				p.Sleep(100 * time.Millisecond)
//			}
//		})
//		return scenarios.Setup{Faults: "crash"}
//	})
//
// The world also has the network between them, and their clocks and disks. The guide
// docs/guides/service.md tests an existing service, and docs/guides/protocol.md tests
// code that is written for this package.
//
// # What most tests need
//
// There are four ways to add a server:
//
//   - [World.Program] runs the binary of a main package, unchanged, on a simulated
//     Linux host, which is called a machine.
//   - [World.Machine] runs an ordinary Go function on a machine, inside the process
//     of the test.
//   - [World.AddNode] runs a state machine that implements [Node]. It sends messages,
//     sets timers, and uses its disk and clock through an [Env].
//   - [World.Serve] runs a function that can block, and does those things through a
//     [Process].
//
// Three methods are for clients:
//
//   - [World.Go] adds a client, which is a function with a Process.
//   - [Process.Call] sends a message to a server of AddNode or Serve, and waits for
//     the reply.
//   - [Process.Run] lets a client use real libraries, such as net/http.
//
// Three methods check a run:
//
//   - [World.Always] asserts that a condition holds. [World.AfterEach] can call it
//     after each event.
//   - [World.Sometimes] asserts that some run reaches a state, so that a test can't
//     pass without testing it.
//   - [World.History] has the operations of the clients, for a check at the end.
//
// # Running a world yourself
//
// A [Script] takes a world of nodes through one particular sequence of messages and timers.
//
// A test can also make its own world with [NewWorld].
// It injects faults with methods such as [World.Crash], [World.Pause] and
// [World.Network], schedules them with [World.At], lets time pass with
// [World.RunFor], and ends with [World.Close]. The examples of this package do that.
//
// A [choice.Source] makes every random decision of a run, such as which
// messages are lost. The same source therefore gives the same run, event by
// event. For nodes that holds on every operating system, architecture and Go
// version. Machines and programs need the same versions of Go and of their
// modules. [World.Hash] identifies the run.
//
// # Time in handlers
//
// A handler is the code that a Node runs for one event: its Start or Receive
// method, or the function of a timer. Computing takes no virtual time, but
// syncing the disk does, and so do a cost that [World.SetCost] has set and the
// fault slow. Messages that the handler sends after that leave later, and new
// events wait until the handler has finished in virtual time.
//
// If a crash is scheduled for a time within a handler, it interrupts the handler
// at that point. Deferred functions run, but their calls of the Env have no
// effect.
//
// # How a run ends
//
// A run stops at the first [Violation]. A panic in a server or client is a
// violation too, reported with its stack; it does not end the program. Limits
// stop runs that would never end: [Options.EventLimit] limits the number of
// events, and others apply to the calls of the Env in one handler, to pending
// messages and timers, and to events while no time passes. Exceeding one is a violation.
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
