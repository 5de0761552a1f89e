package connections_test

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/network"
)

// A segment is a fake of TCP. One without text has no data.
type segment struct {
	from, to uint16 // ports
	text     string
}

func (s segment) DataLength() int { return len(s.text) }
func (s segment) String() string  { return s.text }

func (s segment) PacketEnds() (from, to netip.AddrPort) {
	return netip.AddrPortFrom(netip.IPv4Unspecified(), s.from), netip.AddrPortFrom(netip.IPv4Unspecified(), s.to)
}

// A pair is a world with the servers 1 and 2, between which a message takes a millisecond.
type pair struct {
	*engine.World
	log  []string // what the servers have received, and what their sockets were told
	hits int
}

// A server is a node, and also the fake of its sockets.
type server struct {
	*pair
	id engine.NodeID
}

func (s server) note(what string, m any) { s.log = append(s.log, fmt.Sprint(s.id, " ", what, " ", m)) }

func (s server) Receive(_ engine.NodeID, m engine.Message) { s.note("gets", m) }
func (s server) Reset(lost engine.KernelPacket)            { s.note("resets at", lost) }

func (s server) Release(lost engine.KernelPacket, isSender bool) {
	s.note(fmt.Sprintf("(sender: %v) releases at", isSender), lost)
}

func newPair(t *testing.T) *pair {
	p := &pair{World: engine.NewWorld(engine.Options{})}
	t.Cleanup(p.Close)
	p.Network().SetLatency(network.Constant(time.Millisecond))
	for _, id := range []engine.NodeID{1, 2} {
		p.AddNode(fmt.Sprint("server ", id), func() engine.Node { return server{p, id} }, func(engine.Node, *engine.Actor) {})
	}
	ability.Provide(p.World, func(id engine.NodeID) ability.Parts { return ability.Parts{Sockets: server{p, id}} })
	p.RunFor(time.Millisecond)
	return p
}

func (p *pair) hit() { p.hits++ }

// send lets a server send messages to the other one, and runs the world until they are due.
func (p *pair) send(from engine.NodeID, messages ...engine.Message) {
	sender := p.Actor(from)
	sender.NewTimer(func() {
		for _, m := range messages {
			sender.Send(3-from, m)
		}
	}).Reset(0)
	p.RunFor(10 * time.Millisecond)
}

// want checks the hits so far, and the log since its last call.
func (p *pair) want(t *testing.T, hits int, log ...string) {
	t.Helper()
	if p.hits != hits || !slices.Equal(p.log, log) || len(p.Violations()) > 0 {
		t.Errorf("got %d hits and %q, want %d and %q; violations: %v", p.hits, p.log, hits, log, p.Violations())
	}
	p.log = nil
}

func TestResetBetweenNodesLosesWhatIsOnItsWay(t *testing.T) {
	p := newPair(t)
	connections.Reset(p.World, connections.Message{Node: 2, Times: 2}, p.hit)
	p.send(1, "a", "b", "c")
	p.send(1, "d")
	p.want(t, 1, "2 gets a", "2 gets d")
}

func TestResetOfTCPCountsOnlyDataAndTellsTheReceiver(t *testing.T) {
	p := newPair(t)
	connections.Reset(p.World, connections.Message{Node: 1, Sends: true, Times: 1}, p.hit)
	p.send(1, segment{40000, 80, ""}, segment{40000, 80, "a"}, segment{40001, 80, "b"})
	p.want(t, 1, "2 gets ", "2 resets at a", "2 gets b")
}

func TestFaultOfClientsIgnoresServers(t *testing.T) {
	p := newPair(t)
	connections.Reset(p.World, connections.Message{Node: 2, Clients: true, Times: 1}, p.hit)
	p.send(1, "a")
	p.want(t, 0, "2 gets a")
}

func TestStallHoldsBothDirectionsOfOneConnection(t *testing.T) {
	p := newPair(t)
	end := connections.Stall(p.World, connections.Message{Node: 2, Times: 1}, p.hit)
	p.send(1, segment{40000, 80, "a"}, segment{40001, 80, "other"})
	p.send(2, segment{80, 40000, "b"})
	p.want(t, 1, "2 gets other")

	end()
	p.RunFor(time.Millisecond)
	p.want(t, 1, "2 gets a", "1 gets b")
}

func TestBlackholeOutlastsItsFaultUntilTheConnectionIsOpenedAgain(t *testing.T) {
	p := newPair(t)
	end := connections.Blackhole(p.World, connections.Message{Node: 2, Times: 1}, p.hit)
	p.send(1, "no TCP")
	p.want(t, 0, "2 gets no TCP")
	if connections.AnyHasDied(p.World) {
		t.Error("a connection has died before any segment was sent")
	}

	p.send(1, segment{40000, 80, "a"})
	end()
	p.send(2, segment{80, 40000, "b"})
	p.want(t, 1, "2 (sender: false) releases at a", "1 (sender: true) releases at a")

	connections.Open(p.World, 1, 2, segment{from: 40000, to: 80})
	p.send(1, segment{40000, 80, "c"})
	p.want(t, 1, "2 gets c")
	if !connections.AnyHasDied(p.World) {
		t.Error("the dead connection is forgotten")
	}
}

func TestPacketThatTheFilterDropsMeetsNoFault(t *testing.T) {
	p := newPair(t)
	connections.Reset(p.World, connections.Message{Node: 2, Times: 1}, p.hit)
	connections.DropFirst(p.World, func(ref uint32) bool {
		p.Drop(ref, "filtered")
		return true
	})
	p.send(1, segment{40000, 80, "a"})
	p.want(t, 0)
	if dropped := p.Counts().Dropped; dropped != 1 {
		t.Errorf("the packet was dropped %d times", dropped)
	}
}
