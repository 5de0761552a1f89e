// Package overlay changes a Go toolchain so that a seed decides in which order the goroutines
// of a testing/synctest bubble run.
//
// The go command has a flag, -overlay, with which it compiles other files in place of some of its
// own. This package writes these files. [edits] lists what changes in the Go distribution: a file,
// a text that occurs in it once, the new text, and the reason. The files in the directory added
// come on top. If a text is not found, the toolchain is refused.
//
// # The token
//
// Each bubble has one token. Only the goroutine that holds it runs. The others that could run wait
// in a queue of the bubble. When the holder blocks, yields or ends, the next one gets the token. A
// goroutine that the Go runtime stops, to collect garbage or because its time slice is over, keeps
// it. So the number of threads, the load of the machine, the collector and the rest of the program
// have no influence on the order, and bubbles can still run in parallel.
//
// # Choices
//
// The one that has waited longest is next. A seed makes exceptions, and these alone are a
// schedule:
//
//   - At a scheduling point, a goroutine waits until the others have run. Scheduling points are
//     all operations that synchronize, sleeps, and system calls. Machines have fewer.
//   - A goroutine that could run again lets the others go first.
//   - A goroutine runs only when no other can.
//   - A select takes another of the cases that are ready.
//   - A timer fires after others of the same moment.
//   - A read from a connection returns only a part of what was sent.
//   - A sync.Pool drops its items, or returns an older one.
//   - A socket gets a lower port than the last, or one that another has had.
//
// Each exception has a key: its kind, the goroutine, and a count. A goroutine is known by how it
// was created: by which goroutine, with which function, and as which one of several. So a schedule
// stays valid if one exception is left out, and survives most edits of the program.
//
// # Everything else that may differ
//
// Random numbers, the order of maps, and the keys of crypto/rand come from a generator of the
// goroutine. Maps hash pointers by their identity, not by their address. Each bubble has its
// own sync.Pools. The points in a sync.Once are counted apart, since only the first test that needs it
// passes them.
//
// Not covered are finalizers, data races, what is on the disk, real connections, and C code.
//
// # Tests that were not written for a bubble
//
// These can run in one, too, and so can the whole process. There the clock goes on a little each time
// when it is read, delays may take time, and time passes while goroutines work. A test that waits for
// something outside of the bubble ends with an error that says so.
package overlay
