package network

import "time"

// A Network connects endpoints, which are numbered from 1. A test gets it from [seedbed.example/sim.World.Network]. It is not safe for
// concurrent use.
type Network struct{ model model }

// A model is the simulation of a network, which imports this package.
type model interface {
	Impose(Condition) Handle
	Remove(Handle)
	SetLatency(Latency)
	SetRegions([]int, Regions) error
	EndDelays(time.Duration)
	Sent(...int) map[string]uint64
}

// Of returns the methods of a network that are for tests. Only package sim has a use for it.
func Of(m model) *Network { return &Network{m} }

// Regions is a matrix of latencies between regions, which are numbered from 0:
// regions[a][b] is the latency from region a to region b.
type Regions [][]Latency

// Impose imposes a condition until [Network.Remove] is called with the handle.
func (n *Network) Impose(c Condition) Handle { return n.model.Impose(c) }

// Remove removes a condition. It does nothing if the condition is not imposed.
func (n *Network) Remove(h Handle) { n.model.Remove(h) }

// SetLatency sets the latency of all links, unless regions or conditions
// determine it.
func (n *Network) SetLatency(l Latency) { n.model.SetLatency(l) }

// SetRegions puts endpoint i+1 in region of[i], and all other endpoints in
// region 0, and sets the latencies within and between regions. It returns an
// error, and changes nothing, if a latency is missing.
func (n *Network) SetRegions(of []int, latencies Regions) error {
	return n.model.SetRegions(of, latencies)
}

// EndDelays sets the time at which all messages arrive that conditions delay, unless it
// is 0.
func (n *Network) EndDelays(at time.Duration) { n.model.EndDelays(at) }

// Sent returns how many messages of each type these endpoints have sent so far, lost ones included. Without
// endpoints it counts those of all.
func (n *Network) Sent(from ...int) map[string]uint64 { return n.model.Sent(from...) }
