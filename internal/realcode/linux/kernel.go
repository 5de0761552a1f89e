//go:build linux && (amd64 || arm64)

package linux

import (
	"net/netip"
	"strings"
	"syscall"
	"time"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/subnet"
	"seedbed.example/internal/realcode/tcp"
)

// A Host is the machine that a kernel runs on, and the goroutines that call the kernel.
type Host interface {
	// Send sends a packet, a *[tcp.Segment] or a *[Datagram], to a node. The network may delay,
	// duplicate or lose it.
	Send(to int, packet any)
	// NewTimer returns a stopped timer that calls f when it fires.
	NewTimer(f func()) tcp.Timer
	// KeepsConnections is as in [tcp.Host].
	KeepsConnections() bool
	// Now returns the time on the wall clock.
	Now() time.Time
	// Elapsed returns the time on the monotonic clock since the boot.
	Elapsed() time.Duration
	// Disk returns the machine's disk.
	Disk() *simdisk.Disk
	// Nodes returns the names of all machines and other nodes of the network, by their number. There
	// is no number 0.
	Nodes() []string
	// Address returns the address that a node has now.
	Address(node int) subnet.Address
	// Owner returns the node that has or had an address, or 0, and whether there is a route to the address.
	Owner(a subnet.Address) (node int, routed bool)
	// Reach is called when the program connects, sends or binds to an address. It returns the address to use, which
	// is another one if the given one follows a node that has moved.
	Reach(ip netip.Addr) netip.Addr
	// Resolution returns how the machine finds the address of a node by its name. Asks says that the program asks the
	// name server now.
	Resolution(node int, asks bool) Resolution
	// Point marks a moment at which a crash would be interesting, such as "rename". If the machine
	// crashes there, Point does not return.
	Point(name string)
	// Output is called for what the program writes to its standard output (1) and error (2).
	Output(descriptor int, p []byte)
	// Random fills p with the machine's random bytes.
	Random(p []byte)

	// Sleep blocks the goroutine that called the kernel for d. Others run in this time.
	Sleep(d time.Duration)
	// Block blocks the goroutine that called the kernel until Wake is called with its waiter.
	Block(w *Waiter)
	// Wake lets a goroutine go on that is blocked, after the current one has blocked or returned
	// from the kernel.
	Wake(w *Waiter)
}

// A Waiter is a goroutine that is blocked in [Host.Block].
type Waiter struct {
	Goroutine any // for the host

	// If the kernel has set Interruptible, the host may end the wait for a signal. It sets Interrupted then.
	Interruptible, Interrupted bool
}

// A Kernel is one boot of a machine, as one of its processes sees it. The contents of the disk are all that is left of
// the boot before. Only a native program has more than one process: see [Kernel.Fork].
type Kernel struct {
	*system

	process     process
	relatives   relatives
	descriptors descriptors
	working     *simdisk.Inode // the working directory, nil until the disk is mounted
	mappings    []mapping
	mapped      []*descriptor // that mappings keep open
	signals     signals
	lookup      lookup // the last one of the current call
}

// A system is what all processes of a program share. [Kernel.Restart] names the fields that outlive them.
type system struct {
	host Host
	node int // the machine's number in the network

	processes []*Kernel // the first one, and the forks that nobody has waited for
	lastFork  int       // the ID of the latest one

	locks        locks
	mappedFiles  []*mappedFile
	missing      []string // names of calls that the program has made and that do not exist
	sink         *sink
	net          network
	promised     []byte       // see Promise
	withholds    bool         // see WithholdPromises
	zones        string       // see SetZones
	installation Installation // nil unless the program is native
	hidden       string       // see HiddenFile
	specials     uint64       // how many inode numbers pipes and sockets have got

	lastReading time.Duration // on the monotonic clock of the host: see NoteClockLead
	bootLength  time.Duration // the uptime when that clock shows 0

	notifiers []*notifier
	renames   uint32 // so far

	observer Observer // may be nil
}

// New boots a kernel on a node of the network.
func New(host Host, node int) *Kernel {
	k := &Kernel{system: &system{host: host, node: node}}
	k.startProcess()
	k.startNetwork()
	return k
}

// Call answers a system call. If errno is not 0, the call failed.
func (k *Kernel) Call(c *Call) (result uintptr, errno syscall.Errno) {
	defer c.finish()
	if k.lacksDescriptors(c) {
		return 0, syscall.EMFILE
	}
	if c.Number < mostCalls && calls[c.Number] != nil {
		busyUntil := k.net.busyUntil
		k.lookup = lookup{}
		result, errno = c.answer(k, calls[c.Number])
		if errno == syscall.ENOENT {
			k.observeMissingFile(c)
		}
		if errno == syscall.EROFS {
			k.noteReadOnly(c)
		}
		if c.Remote != nil {
			c.trim(result, errno)
		}
		k.settle(busyUntil)
		if errno == syscall.EPIPE {
			k.brokenPipe(c)
		}
		return result, errno
	}
	k.reportMissing(strings.TrimPrefix(c.Name(), "call "))
	return 0, syscall.ENOSYS
}
