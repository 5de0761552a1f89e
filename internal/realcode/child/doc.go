// Package child runs the binary of a main package as a child process, in lock-step with a simulation.
//
// The binary is built with the changed Go runtime of package overlay. Before any package is initialized, that runtime
// finds that it is a child, and runs the program as package machine would: one goroutine at a time, on the clock of
// the simulation. The kernel stays in the parent, with the disk, the network and the choices.
//
// Only one of the two processes runs at a time. They write records into shared memory, and wake each other through a
// pair of pipes, which also tell each that the other has died. From its second life on, a process is woken by a
// notification of seccomp if Linux allows that, which keeps both on one core. Either way a round trip costs far more
// than the kernel's work, so there are few:
//
//   - A call has the memory that it needs attached, by rules that the parent gives. The parent asks for the rest.
//   - The poller is in the child. The parent only tells it what has become ready.
//   - A call that blocks goes on in the parent, in a coroutine, and its result comes with a later turn.
//   - The parent promises the results of the next reads and writes of a socket. The child then makes these calls
//     without waiting, and the parent checks that it has kept its promise.
//
// Starting a process costs more than most lives of a program do, so a process has many. For the next one it ends all
// goroutines, and puts the package variables back to what they were before initialization. The state of the Go runtime
// stays, which is why a [Run] can ask for new processes.
package child
