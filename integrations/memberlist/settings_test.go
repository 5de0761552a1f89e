package memberlist

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// settings are the configuration of one start of a member.
type settings struct {
	*memberlist.Config
	address string   // "configured", "bound" or "determined"
	changed []string // the drawn values that are not the defaults, for the trace

	world *sim.World
	start string
}

// keys has one of each length. All members know all of them, so each can use any.
var keys = [][]byte{bytes.Repeat([]byte{1}, 16), bytes.Repeat([]byte{2}, 24), bytes.Repeat([]byte{3}, 32)}

// drawSettings draws what members need not agree on. They are too many for sim.Choose, whose reports list them all.
func drawSettings(w *sim.World, name string, start int) *settings {
	const ms = time.Millisecond
	c := memberlist.DefaultLANConfig()
	s := &settings{Config: c, address: "configured", world: w, start: fmt.Sprintf("%s, start %d", name, start)}
	c.Name = name
	draw(s, "address", &s.address, "configured", "bound", "determined")
	draw(s, "ProtocolVersion", &c.ProtocolVersion, memberlist.ProtocolVersionMin, memberlist.ProtocolVersionMax)
	draw(s, "TCPTimeout", &c.TCPTimeout, time.Second, time.Second)
	draw(s, "IndirectChecks", &c.IndirectChecks, 0, 1)
	draw(s, "RetransmitMult", &c.RetransmitMult, 1, 8)
	draw(s, "SuspicionMult", &c.SuspicionMult, 1, 8)
	draw(s, "PushPullInterval", &c.PushPullInterval, 5*time.Second) // without it, gossip need not converge
	draw(s, "ProbeTimeout", &c.ProbeTimeout, 20*ms)
	draw(s, "DisableTcpPings", &c.DisableTcpPings, true)
	draw(s, "AwarenessMaxMultiplier", &c.AwarenessMaxMultiplier, 1)
	draw(s, "GossipInterval", &c.GossipInterval, 0, time.Second)
	draw(s, "GossipNodes", &c.GossipNodes, 1)
	draw(s, "GossipToTheDeadTime", &c.GossipToTheDeadTime, 0)
	draw(s, "DeadNodeReclaimTime", &c.DeadNodeReclaimTime, ms)
	draw(s, "EnableCompression", &c.EnableCompression, false)
	draw(s, "HandoffQueueDepth", &c.HandoffQueueDepth, c.HandoffQueueDepth, c.HandoffQueueDepth, 1)
	draw(s, "UDPBufferSize", &c.UDPBufferSize, 1000, 9000, 65000)
	draw(s, "MsgpackUseNewTimeFormat", &c.MsgpackUseNewTimeFormat, true)

	// These must be the same for all members.
	c.Label = strings.Repeat("l", sim.Choose(w, "length of the label", 0, 0, 1, memberlist.LabelMaxSize))
	if sim.Choose(w, "encryption", false, true) {
		c.SecretKey = keys[0]
	}
	return s
}

// draw leaves a field as it is, or sets it to one of the other values.
func draw[T comparable](s *settings, name string, field *T, others ...T) {
	i := choice.NewStream(s.world.Choices(), "settings", s.start+": "+name).N(uint64(1 + len(others)))
	if i > 0 && *field != others[i-1] {
		*field = others[i-1]
		s.changed = append(s.changed, fmt.Sprintf("%s=%v", name, *field))
	}
}
