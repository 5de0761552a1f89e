package sim

import (
	"context"
	"io"
	"io/fs"
	"os"
	"time"

	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/realcode/host"
)

// A Command is a main package or an installed program, and how it is built and started.
type Command struct {
	// Package is the main package as the go command takes it: a directory such as "./cmd/server", the import path of a
	// package of this module or of a dependency, or "path@version" for a released version.
	Package string
	// Dir is the directory in which the go command runs, for example a checkout of another version. The default is
	// the directory of the test.
	Dir string
	// Tags and LDFlags are the flags -tags and -ldflags with which the go command builds Package.
	Tags, LDFlags string

	// Args are the arguments, without the name of the program.
	Args []string
	// Env is the environment, as "NAME=value". The program inherits no variables from the test.
	Env []string
	// Files are copied to the root directory of the machine's disk before the first start. Another command on the
	// same machine replaces only those that differ from what was copied last.
	Files fs.FS
	// Stdin is what the program reads from its standard input after each start.
	Stdin string
	// Stdout, if it is not nil, receives the program's standard output. The trace has that output in any case.
	Stdout io.Writer

	// CGOEnabled is "0" to build the package without cgo, and "1" to build it with cgo. By default, a package that has
	// C code is built as go build would do it.
	CGOEnabled string
	// Executable takes the place of Package for a program that is not written in Go. It is the path of an executable or a
	// script, or a name in the PATH of the test, such as "redis-server". A relative path begins in Dir. Such programs
	// need linux/amd64 and a C compiler.
	Executable string

	// Probe, if it is not nil, is the liveness probe of a server, as Kubernetes has it. It gets the server's name, and may
	// use the network as a function of [Process.Run] may. No fault of the network comes between it and the server.
	//
	// It is called every two seconds, with a timeout of one. After three errors in a row the server gets SIGTERM, and
	// SIGKILL three seconds later, and then starts again. That counts as an exit with an error: it excuses no loss of data, and a
	// server that is restarted for ever violates liveness.
	Probe func(ctx context.Context, host string) error

	// StartsWithin is how long a start may take, as a startup probe says in Kubernetes. During that time, errors of Probe count
	// only once it has succeeded. The default is Setup.Bound or 30 seconds, whichever is longer.
	StartsWithin time.Duration
}

// Machine adds a server that runs an unmodified Go program, and starts it. Main may use goroutines,
// files, the network, the time and any library, as on a Linux machine of its own: [net.Dial] reaches
// the other machines by their names, and files are on the machine's simulated disk. All faults of
// a simulation have their effect on it.
//
// Each start of the machine calls main anew, with package variables as they were when the world was
// made. What main does to them is not seen outside. The program ends when main returns. If it
// exits with a nonzero code, it is started again after [Options.RestartAfter]: see [World.AwaitPrograms].
//
// A panic that ends the program is a violation, unless it carries an error that the disk has returned since the program
// started, or the disk has harmed synced data silently. In these cases the program is started again. The same holds for a
// panic of a handler that an HTTP or gRPC server recovers, whose checker is "recovered panic".
//
// The program has the environment of a container, and none of the test's variables. Its os.Args[0] is the name of the
// machine, and its arguments are those of the test, without the flags of package testing. If it needs
// something that it would share with the test, such as a goroutine that init has started, the run ends with the
// checker "unsupported", which package scenarios reports as unknown.
//
// Machines need Linux and a changed Go runtime. In a binary without it, Machine builds the binary
// again and runs that in place of this one.
func (w *World) Machine(name string, main func()) NodeID { return w.host().Machine(name, main) }

// MachineWith is like [World.Machine], but the program has the arguments, environment, files and standard streams of a
// command. The fields that say what to build must be empty.
func (w *World) MachineWith(name string, main func(), c Command) NodeID {
	return w.host().MachineWith(name, main, host.Command(c))
}

// Program adds a server that runs the binary of a main package, and starts it. It is like [World.Machine], but each
// start is a process of its own: all packages are initialized again, on the simulated machine. The go command builds
// the binary once in each test. The command may also name a program that is not written in Go: see [Command.Executable].
//
// Further commands are other versions of the program, numbered from 1, to which faults and [World.SetVersion] can
// upgrade the server.
func (w *World) Program(name string, c Command, otherVersions ...Command) NodeID {
	var others []host.Command
	for _, version := range otherVersions {
		others = append(others, host.Command(version))
	}
	return w.host().Program(name, host.Command(c), others...)
}

// FilesOf runs a command that writes files and exits, such as "init" or "testnet", and returns the files of its machine, for
// [Command.Files], with their modes. Call it while the world is built. The command runs only once for all runs, without faults, a
// day before they begin. Its random numbers, such as keys, are the same each time. If it fails, so does the test.
func (w *World) FilesOf(c Command) fs.FS { return w.host().FilesOf(host.Command(c)) }

// ClientProgram adds a client that runs the binary of a main package once. Its exit code is its verdict: any but 0 is a
// violation.
func (w *World) ClientProgram(name string, c Command) NodeID {
	return w.host().ClientProgram(name, host.Command(c))
}

// SetVersion chooses which of a server's commands or versions, counted from 0, its next start and all later ones run. The
// code that is running is not affected. To upgrade a server, call SetVersion, [World.Stop] and [World.Restart].
func (w *World) SetVersion(id NodeID, version int) { versions.SetNext(w.engine(), id, version) }

// Signal sends a signal, such as [os.Interrupt] or [syscall.SIGHUP], to the program of a machine. The program gets it
// through package os/signal. Otherwise it has the effect that it has on a Go program on Linux. A program that dies of a
// signal is started again after [Options.RestartAfter]; use [World.Stop] to keep it down.
//
// Signal has no effect if the program is not running. It panics if the node is a server but no machine.
func (w *World) Signal(id NodeID, signal os.Signal) { w.host().Signal(id, signal) }

// Stop stops the program of a machine as a supervisor does: it sends SIGTERM, and SIGKILL if the program still runs
// after grace, or when the faults of a run end. It does not wait for that. The program may exit with any code, and
// is down until [World.Restart]. Its kernel stays up, so no data is lost.
//
// Stopping a node that is down cancels its restart. A node with versions is killed instead, and any other node that is
// no machine crashes.
func (w *World) Stop(id NodeID, grace time.Duration) { life.Of(w.engine(), id).Stop(grace) }

// AwaitPrograms checks that no program of a machine keeps exiting with an error. Call it at the end of a run, as
// package scenarios does. If a program has exited so, AwaitPrograms calls heal, which must end all faults. It then runs
// the world until the program has stayed up for bound or has ended without an error. If the program exits with an error
// later than bound after the call, that violates liveness.
//
// A program may be right to refuse to start if its disk has failed or is corrupt, if it needs a server that a disk keeps
// from working, or if it lacks a program that has ended or a client that has finished. Those cases are no violation,
// and neither is any if heal is nil. But each machine has a condition "NAME stays up", as of [World.Sometimes], which
// shows if that is so in all runs. If a program keeps exiting after a system call that the simulated Linux lacks, the
// run ends with the checker "unsupported".
//
// It also violates liveness if a server of [World.Program] exits with 0 at the very beginning of the run, as after
// printing its usage. The machines in mayExit are not judged at all.
func (w *World) AwaitPrograms(bound time.Duration, heal func(), mayExit ...NodeID) {
	w.host().AwaitPrograms(bound, heal, mayExit...)
}

// Repeat reports, after [World.Close], whether the run must be repeated to be the same as later ones
// with the same choices. That happens only if there are machines: in the first run of a process, when a
// change of a package variable was found too late to keep it from other machines, and when a run turns out to need a
// PostgreSQL server that no other run has used.
func (w *World) Repeat() bool { return w.host().Repeat() }

// Points returns the points that the programs of machines reach, for faults: see [Env.Point].
// It returns nil if there are no machines.
func (w *World) Points() []string { return ability.Points(w.engine()) }

// Run calls f in a program on the machine of the process, and waits until f returns. F may use the
// network and any library, as programs of [World.Machine] can, but not the process.
func (p *Process) Run(f func()) { p.host().Run(p.engine(), f) }

// Within is like [Process.Run] for a function that makes a request. Its context ends after timeout, and Within returns its
// error.
func (p *Process) Within(timeout time.Duration, f func(ctx context.Context) error) error {
	return p.host().Within(p.engine(), timeout, f)
}

// Exec runs the binary of a main package on the machine of the process, and waits until it has ended. If its exit code
// is not 0, the error has its last output, and a method ExitCode() int like that of os/exec. Files stay on the machine
// for the next call. A process can use either Exec or [Process.Run].
func (p *Process) Exec(c Command) error { return p.host().Exec(p.engine(), host.Command(c)) }

// ExecOn is like [Process.Exec], but runs the binary on the machine of a server, with its disk, as an operator does for
// an offline backup or a restore. A machine runs one program at a time, so the server is stopped first, with 30 seconds
// to shut down. It starts again afterwards, unless the process calls ExecOn for it again at once. If a kill or a crash interrupts the
// tool, it runs again when the machine is back.
//
// A limit on the servers that faults take down does not count this one. ExecOn panics if the server is no machine or program.
func (p *Process) ExecOn(server NodeID, c Command) error {
	return p.host().ExecOn(p.engine(), server, host.Command(c))
}
