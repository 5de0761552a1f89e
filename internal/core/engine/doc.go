// Package engine runs one simulation: it has the queue of events, the actors that handle them, their messages, timers and
// crashes, and the hash and the trace of the run. Package sim is its face for users, and documents the methods that both
// have.
//
// Everything else plugs into the engine through one of three interfaces, and keeps its own state:
//
//   - An [Observer] is told of events, and must not change the run.
//   - An [Interceptor] may hold, drop or delay an operation, or crash its node.
//   - A [Guest] is a server that is no state machine.
//
// The engine runs on one goroutine. It uses no real clock, unseeded randomness, map order, I/O or floating point, and it
// allocates nothing per event.
//
// [World] and [Process] must have no exported or embedded fields, since their faces would show those.
package engine
