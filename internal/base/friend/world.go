package friend

import "time"

// WorldOf is set by package sim. Its argument is a *sim.World.
var WorldOf func(world any) World

// A World has the methods of a sim.World that only packages of this module call. Nodes are their numbers. A fault
// calls hit whenever it has an effect, and lasts until the function that it has returned is called.
type World interface {
	// Reset loses a message, and resets its connection.
	Reset(m Message, hit func()) (end func())
	// Stall holds back a message and all others of its connection.
	Stall(m Message, hit func()) (end func())

	// UseNameServer leaves the name of a node out of /etc/hosts of the other machines that boot from now on.
	UseNameServer(node int)
	// FailLookups makes the name server fail for such a name, with an error or in silence.
	FailLookups(node int, silent bool, hit func()) (end func())

	// CountSites makes the programs of a node count the passes of their call sites from now on.
	CountSites(node int)
	// Preempt lets their goroutines pause at the rare ones. No pause ends after the virtual time until.
	Preempt(node int, longest, until time.Duration, hit func()) (end func())

	// AtPasses calls f before each operation of a server. F, and the functions that it adds to [Pass.Done], run inside
	// the handler: if they plan a crash for now, it is interrupted. The first call must precede the run.
	AtPasses(f func(*Pass)) (cancel func())

	// RedrawCrashes gives other keys to the choices of what crashes leave on the disk of a node, so that runs with one
	// seed can differ in nothing else. Outcome 0 has the usual keys.
	RedrawCrashes(node, outcome int)

	// Life returns a number that changes whenever a node goes down.
	Life(node int) uint32

	// AddPiped adds a server, and returns its number.
	AddPiped(name string, p Piped) int

	// Prepare makes this a world with machines, and calls f, which may take long. After an error the world can't run.
	Prepare(f func() error)
	// SetDatabase says that a node is a database, and Database returns it, or nil.
	SetDatabase(node int, d Database)
	Database(node int) Database
	// Note adds a note about another node to the trace, and returns its ID.
	Note(node, peer int, name, text string) uint64
	// NoteEffect adds what a fault does to a node. Text continues a sentence that begins with the node's name.
	NoteEffect(node int, kind, text string)
	// HashBytes adds data to the hash of the run.
	HashBytes(data []byte)
	// Clock returns the wall clock and the monotonic clock of a node.
	Clock(node int) (time.Time, time.Duration)
	// RecordsCalls reports whether the trace has system calls, as it has for the doctor.
	RecordsCalls() bool
	// InProgram reports whether the caller is a goroutine of a machine.
	InProgram() bool
}

// A Message selects one of the messages that are sent from now on. Of a machine, only TCP segments with data count.
type Message struct {
	Node    int
	Sends   bool // Node is the sender, and not the receiver
	Clients bool // the other one is a client
	Times   int  // counted from 1
}

// Unheard reports whether env is a sim.Env or a *sim.Process that discards its log. The arguments of Log are allocated
// before it can discard them, so protocols leave out frequent calls then.
var Unheard func(env any) bool
