//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"net/netip"
	"time"

	"seedbed.example/internal/realcode/subnet"
	"seedbed.example/internal/realcode/tcp"
)

// A network has the addresses, ports and sockets of the machine.
type network struct {
	v4, v6 netip.Addr // of eth0
	tcp    *tcp.Stack
	bound  []*endpoint   // the sockets that have a port, but not those of connections
	port   uint16        // the last port that the kernel chose
	local  []any         // packets to this machine that have not arrived yet
	unix   []*unixSocket // that have a name

	generation int // how often the network was replaced; the timers of earlier ones may still fire

	busyUntil time.Duration // when the transfers inside the machine are done: see [Kernel.work]
	lingering *tcpSocket    // that the current call has closed, and must wait for
}

// A link lets the TCP of a kernel use the network.
type link struct {
	kernel     *Kernel // not embedded, or the compiler would make hundreds of promoted methods
	generation int     // see network
}

func (l link) Send(s *tcp.Segment) {
	if l.generation == l.kernel.net.generation {
		l.kernel.send(s.To.Addr(), s)
	}
}

func (l link) KeepsConnections() bool { return l.kernel.host.KeepsConnections() }
func (l link) Elapsed() time.Duration { return l.kernel.host.Elapsed() }
func (l link) NewTimer(f func()) tcp.Timer {
	return l.kernel.host.NewTimer(func() {
		f()
		l.kernel.deliver()
	})
}

// startNetwork gives the machine its addresses.
func (k *Kernel) startNetwork() {
	var random [8]byte
	k.host.Random(random[:])
	// The random numbers of two boots may be equal in a run that was made simple, the times are not.
	boot := binary.NativeEndian.Uint64(random[:]) ^ uint64(k.host.Now().UnixNano())
	k.net.tcp = tcp.New(link{k, k.net.generation}, boot)
	k.Readdress()
	k.net.port = firstPort + uint16(boot%ports)
}

// Readdress gives eth0 the address that the host has now.
func (k *Kernel) Readdress() { k.net.v4, k.net.v6 = k.nodeAddresses(k.node) }

// send sends a packet to the machine that has an address.
func (k *Kernel) send(to netip.Addr, packet interface{ Size() int }) {
	if s, ok := packet.(*tcp.Segment); ok && k.observer != nil {
		k.observer.Sends(s)
	}
	if k.isLocal(to) || isBroadcast(to) {
		k.work(packet.Size())
		k.net.local = append(k.net.local, packet)
		return
	}
	node, routed := k.host.Owner(subnet.Of(to))
	if node != 0 { // the host loses a packet for a former address, so that reports have it
		k.host.Send(node, packet)
	}
	if s, ok := packet.(*tcp.Segment); ok && s.SYN && !routed {
		k.host.NewTimer(func() { k.net.tcp.Unreachable(s) }).Reset(arpTimeout)
	}
}

// arpTimeout is how long Linux asks for the owner of an address of its own subnet.
const arpTimeout = 3 * time.Second

// Receive handles a packet that has arrived from another node: what its kernel gave to [Host.Send].
// It may wake goroutines.
func (k *Kernel) Receive(from int, packet any) {
	k.receive(packet)
	k.deliver()
}

// Reset resets the connection of a segment that has not arrived, at both ends. It may wake goroutines.
func (k *Kernel) Reset(lost *tcp.Segment) { k.net.tcp.Reset(lost) }

func (k *Kernel) receive(packet any) {
	switch p := packet.(type) {
	case *tcp.Segment:
		if k.observer != nil {
			k.observer.Receives(p)
		}
		k.net.tcp.Receive(p)
	case *Datagram:
		k.receiveDatagram(p)
	}
}

// deliver delivers the packets that the machine has sent to itself.
func (k *Kernel) deliver() {
	for i := 0; i < len(k.net.local); i++ {
		p := k.net.local[i]
		k.net.local[i] = nil
		k.receive(p)
	}
	k.net.local = k.net.local[:0]
}

// Flush sends the acknowledgments that TCP still owes. The host calls it after each event of the
// machine, when its goroutines are blocked. It wakes none of them.
func (k *Kernel) Flush() { k.net.tcp.Flush() }
