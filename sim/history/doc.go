// Package history records the operations of clients.
//
// A [History] contains operations: what a client asked, what the answer was,
// and when the call and the return happened. Package checkers decides whether a
// history is linearizable, and so does the command "seedbed check FILE".
//
// Each operation has one of three outcomes:
//
//   - [OK]: it took effect, and the client got an answer.
//   - [Failed]: it did not take effect, and never will.
//   - [Unknown]: it may have taken effect, or may still do so later. This is the
//     outcome of timeouts, lost connections, and operations that never returned.
//
// If in doubt, use Unknown. An operation that is recorded as Failed, but took
// effect, makes a correct system look wrong. A compare-and-swap that found
// another value than expected is not Failed: its outcome is OK, and
// [Output.Applied] is false.
//
// The page docs/reference/histories.md describes the files that "seedbed check" reads.
package history
