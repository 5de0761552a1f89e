// Package live runs a [sim.Node] outside the simulation: on a real network, with
// a real disk and the real clock. It is the type that the tests simulate,
// unchanged.
//
//	listener, err := net.Listen("tcp", "localhost:7000")
//	...
//	err = live.Run(ctx, &Counter{}, live.Options{
//		ID: 1, Listener: listener, Dir: "data", Receives: []sim.Message{Increment{}},
//	})
//
// Other Go code sends requests with [Call].
//
// # Messages
//
// Messages are encoded with encoding/gob. So only exported fields are sent, and
// an empty slice arrives as nil. A type needs gob.Register only if it is the
// value of a field that is an interface.
//
// Nodes send them by HTTP, in batches. Unlike a UDP datagram, a batch can be
// large, and net/http handles broken connections and invalid input. As in a
// simulation, messages can be late or lost: if the other node is down, if it does
// not accept a batch within five seconds, if a thousand messages wait to be sent to
// it, or if the message has more than 16 MB. Messages are not duplicated.
//
// There is no encryption and no authentication, and gob is not made to withstand
// attackers: use a private network.
//
// # The directory
//
// The files of the node are plain files in [Options.Dir]. The subdirectory
// .seedbed-live, which the node does not see, has the version of this layout.
// [Run] refuses a directory of a newer version.
//
// # Differences from a simulation
//
//   - A panic in a handler ends Run, and is not recovered.
//   - Only the node that has received a call can answer it.
//   - A [storage.File] cannot be used after the file was removed or replaced.
//   - A function for [sim.World.Serve] cannot run here.
package live
