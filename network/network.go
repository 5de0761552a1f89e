package network

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"seedbed.example/sim/choice"
)

// A Network connects endpoints, which are numbered from 1. It is not safe for
// concurrent use.
type Network struct {
	source     choice.Source
	links      [][]link // by sender and receiver, extended as needed
	kinds      []string
	latency    Latency
	region     []int // by endpoint - 1
	regions    Regions
	conditions []imposed
	handles    Handle
	cuts       int           // number of conditions that cut links
	delaysEnd  time.Duration // set by EndDelays, or 0

	watcher func(handle uint64, from, to []int, begins bool) // of cuts, in a recorded run
}

// Regions is a matrix of latencies between regions, which are numbered from 0:
// regions[a][b] is the latency from region a to region b.
type Regions [][]Latency

// A link is one direction between two endpoints.
type link struct {
	flows   []*flow       // by message type; nil until first used
	changes uint64        // number of changes of conditions that affect the link
	free    time.Duration // when all messages so far will have been sent, with limited bandwidth
	last    time.Duration // when the last message arrives that must keep its order
}

// A flow is all messages of one type on one link.
type flow struct {
	linkState
	from, to, kind int
	updated        uint64 // value of link.changes for which linkState is valid
	count          uint64 // number of messages so far, which is the index of the next one's choices
	latencyTopic   choice.Topic
	rareTopics     [len(rareDomains)]*choice.Topic // nil until first used
}

// A rareDomain is a choice that is made only for messages under some
// conditions.
type rareDomain uint8

const (
	loss rareDomain = iota
	duplicate
	reorder
	delay
	corrupt
	damage
	copyLatency
	copyReorder
	copyDelay
)

var rareDomains = [...]string{
	loss: "network loss", duplicate: "network duplicate", reorder: "network reorder", delay: "network delay",
	corrupt: "network corruption", damage: "network damage",
	copyLatency: "network latency of the copy", copyReorder: "network reorder of the copy", copyDelay: "network delay of the copy",
}

// topic returns the topic of a rare choice for f.
func (f *flow) topic(d rareDomain) *choice.Topic {
	if f.rareTopics[d] == nil {
		topic := choice.NewTopic(rareDomains[d], f.latencyTopic.Subject)
		f.rareTopics[d] = &topic
	}
	return f.rareTopics[d]
}

// New returns a network without endpoints, conditions and latency.
func New(source choice.Source) *Network { return &Network{source: source, links: make([][]link, 1)} }

// Grow adds endpoints until there are that many.
func (n *Network) Grow(endpoints int) {
	if more := endpoints + 1 - len(n.links); more > 0 {
		n.links = append(n.links, make([][]link, more)...)
	}
}

// Kind returns the number of a message type, for [Network.Send] and
// [Network.Arrives].
func (n *Network) Kind(name string) int {
	if i := slices.Index(n.kinds, name); i >= 0 {
		return i
	}
	n.kinds = append(n.kinds, name)
	return len(n.kinds) - 1
}

// Sent returns how many messages of each type these endpoints have sent so far, lost ones included. Without
// endpoints it counts those of all.
func (n *Network) Sent(from ...int) map[string]uint64 {
	sent := make(map[string]uint64)
	for sender, links := range n.links {
		if !among(sender, from) {
			continue
		}
		for to := range links {
			for _, f := range links[to].flows {
				if f != nil && f.count > 0 {
					sent[n.kinds[f.kind]] += f.count
				}
			}
		}
	}
	return sent
}

// SetLatency sets the latency of all links, unless regions or conditions
// determine it.
func (n *Network) SetLatency(l Latency) {
	n.latency = l
	n.changed(Condition{})
}

// SetRegions puts endpoint i+1 in region of[i], and all other endpoints in
// region 0, and sets the latencies within and between regions. It returns an
// error, and changes nothing, if a latency is missing.
func (n *Network) SetRegions(of []int, latencies Regions) error {
	for i, row := range latencies {
		if len(row) != len(latencies) {
			return fmt.Errorf("region %d has latencies to %d regions: want %d, one for each", i, len(row), len(latencies))
		}
	}
	for i, region := range of {
		if region < 0 || region >= len(latencies) {
			return fmt.Errorf("endpoint %d is in region %d: want 0 to %d", i+1, region, len(latencies)-1)
		}
	}
	n.region, n.regions = of, latencies
	n.changed(Condition{})
	return nil
}

func (n *Network) baseLatency(from, to int) Latency {
	if len(n.regions) == 0 {
		return n.latency
	}
	return n.regions[n.regionOf(from)][n.regionOf(to)]
}

func (n *Network) regionOf(endpoint int) int {
	if endpoint > len(n.region) {
		return 0
	}
	return n.region[endpoint-1]
}

// flow returns a flow with its current state.
func (n *Network) flow(from, to, kind int) (*link, *flow) {
	if to >= len(n.links[from]) {
		n.links[from] = append(n.links[from], make([]link, to+1-len(n.links[from]))...)
	}
	l := &n.links[from][to]
	if kind >= len(l.flows) {
		l.flows = append(l.flows, make([]*flow, kind/16*16+16-len(l.flows))...) // in steps of 16
	}
	f := l.flows[kind]
	if f == nil {
		f = n.newFlow(from, to, kind)
		l.flows[kind] = f
	}
	if f.updated != l.changes {
		n.update(f)
		f.updated = l.changes
	}
	return l, f
}

func (n *Network) newFlow(from, to, kind int) *flow {
	subject := strconv.Itoa(from) + "->" + strconv.Itoa(to) + " " + n.kinds[kind]
	return &flow{from: from, to: to, kind: kind, updated: never, latencyTopic: choice.NewTopic("network latency", subject)}
}

// never is a value that link.changes does not reach.
const never = ^uint64(0)

// Arrives reports whether a message that is due now arrives. It is lost if its
// link is cut.
func (n *Network) Arrives(from, to, kind int) (bool, Effect) {
	if n.cuts == 0 {
		return true, 0
	}
	if _, f := n.flow(from, to, kind); f.cut {
		return false, Cut
	}
	return true, 0
}
