package simnet

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/core/envelope"
	"seedbed.example/network"
	"seedbed.example/sim/choice"
)

// A Network connects endpoints, which are numbered from 1. It is not safe for
// concurrent use.
type Network struct {
	source     choice.Source
	links      [][]*link // by sender and receiver, extended as needed; nil until first used
	kinds      []kind
	latency    network.Latency
	region     []int // by endpoint - 1
	regions    network.Regions
	conditions []imposed
	handles    network.Handle
	cuts       int           // number of conditions that cut links
	delaysEnd  time.Duration // set by EndDelays, or 0

	longestDelay time.Duration // set by LimitDelays, or 0

	subjects *strings.Builder // of the latest flows, which share its memory

	watcher func(handle uint64, from, to []int, begins bool) // of cuts, in a recorded run
	faulted bool                                             // see Faulted
	onKind  func(kind string)                                // see [Network.WatchKinds]
	onFault func()                                           // see WatchFaults; it may be nil
}

// A link is one direction between two endpoints.
type link struct {
	flows   []*flow       // by message type; nil until first used
	changes uint64        // number of changes of conditions that affect the link, from 1
	room    [12]*flow     // for flows; each message reads these three fields, so they lie together
	updated uint64        // value of changes for which state and selects are valid
	state   linkState     // under the conditions for all message types
	selects bool          // it has conditions for only some message types
	free    time.Duration // when all messages so far will have been sent, with limited bandwidth
	last    time.Duration // when the last message arrives that must keep its order
	before  time.Duration // the value of last before the latest message

	byConnection bool // that message has kept the order of its connection, and not that of the whole link

	from, to int
}

// A flow is all messages of one kind on one link.
type flow struct {
	*linkState          // that of the link, unless a condition selects this type
	updated      uint64 // value of link.changes for which linkState is valid
	count        uint64 // number of messages so far
	ofType       *flow  // of an inner kind: the flow of its type, which counts its messages too
	latencyTopic choice.Topic
	rareTopics   []rareTopic // those used so far
}

// next counts a message, and returns the index of its choices. Their keys are stored, and know only types.
func (f *flow) next() (index uint64) {
	if f.ofType != nil {
		f.count++
		f = f.ofType
	}
	f.count++
	return f.count - 1
}

type rareTopic struct {
	domain rareDomain
	topic  choice.Topic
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
	for i := range f.rareTopics {
		if f.rareTopics[i].domain == d {
			return &f.rareTopics[i].topic
		}
	}
	f.rareTopics = append(f.rareTopics, rareTopic{d, choice.NewTopic(rareDomains[d], f.latencyTopic.Subject)})
	return &f.rareTopics[len(f.rareTopics)-1].topic
}

// New returns a network without endpoints, conditions and latency.
func New(source choice.Source) *Network {
	return &Network{source: source, links: make([][]*link, 1, 16), subjects: new(strings.Builder)}
}

// Grow adds endpoints until there are that many.
func (n *Network) Grow(endpoints int) {
	if more := endpoints + 1 - len(n.links); more > 0 {
		n.links = append(n.links, make([][]*link, more)...)
	}
}

// Kind returns the number of a message type, for [Network.Transmit] and
// [Network.Arrives].
func (n *Network) Kind(name string) int {
	return n.Number(envelope.Kind{Type: name})
}

// A kind is a type of messages, or one of the kinds inside an envelope.
type kind struct {
	envelope.Kind
	ofType int // the number of its type, which is its own if it is no inner kind
}

// Number is [Network.Kind] for any kind, also one inside an envelope.
func (n *Network) Number(k envelope.Kind) int {
	for i := range n.kinds {
		if n.kinds[i].Kind == k {
			return i
		}
	}
	ofType := len(n.kinds)
	if k.Inner != "" {
		ofType = n.Kind(k.Type)
	}
	n.kinds = append(n.kinds, kind{k, ofType})
	return len(n.kinds) - 1
}

// Sent implements [network.Network.Sent].
func (n *Network) Sent(from ...int) map[string]uint64 {
	sent := make(map[string]uint64)
	for kind, count := range n.counts(from) {
		if count > 0 && n.kinds[kind].Inner == "" {
			sent[n.kinds[kind].Type] = count
		}
	}
	return sent
}

// counts returns how many messages of each kind some endpoints have sent.
func (n *Network) counts(from []int) []uint64 {
	counts := make([]uint64, len(n.kinds))
	for sender, links := range n.links {
		if !among(sender, from) {
			continue
		}
		for _, l := range links {
			l.addSent(counts)
		}
	}
	return counts
}

// addSent adds the messages of the link, which may be nil, to the counts of their types.
func (l *link) addSent(counts []uint64) {
	if l == nil {
		return
	}
	for kind, f := range l.flows {
		if f != nil {
			counts[kind] += f.count
		}
	}
}

// SetLatency implements [network.Network.SetLatency].
func (n *Network) SetLatency(l network.Latency) {
	n.latency = l
	n.changed(nil, nil)
}

// SetRegions implements [network.Network.SetRegions].
func (n *Network) SetRegions(of []int, latencies network.Regions) error {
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
	n.changed(nil, nil)
	return nil
}

func (n *Network) baseLatency(from, to int) network.Latency {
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
	if f := n.current(from, to, kind); f != nil {
		return n.links[from][to], f
	}
	return n.renewFlow(from, to, kind)
}

// current returns a flow if its state is up to date, or nil. Unlike flow, it is inlined.
func (n *Network) current(from, to, kind int) *flow {
	if links := n.links[from]; to < len(links) {
		if l := links[to]; l != nil && kind < len(l.flows) {
			if f := l.flows[kind]; f != nil && f.updated == l.changes {
				return f
			}
		}
	}
	return nil
}

// renewFlow is flow for one that is new or outdated.
func (n *Network) renewFlow(from, to, kind int) (*link, *flow) {
	if to >= len(n.links[from]) {
		n.links[from] = append(n.links[from], make([]*link, to/16*16+16-len(n.links[from]))...) // in steps of 16
	}
	l := n.links[from][to]
	if l == nil {
		l = &link{from: from, to: to, changes: 1}
		l.flows, n.links[from][to] = l.room[:], l
	}
	if kind >= len(l.flows) {
		l.flows = append(l.flows, make([]*flow, kind+1-len(l.flows))...)
	}
	f := l.flows[kind]
	if f == nil {
		f = new(flow)
		f.latencyTopic = choice.NewTopic("network latency", n.subject(from, to, kind))
		l.flows[kind] = f
		if n.kinds[kind].Inner != "" {
			_, f.ofType = n.flow(from, to, n.kinds[kind].ofType)
		}
	}
	n.update(l, f, &n.kinds[kind].Kind)
	return l, f
}

// subject returns the subject of the choices about a flow, such as "1->3 Vote".
func (n *Network) subject(from, to, kind int) string {
	b := n.subjects
	if b.Cap()-b.Len() < 64 {
		b.Reset()
		b.Grow(1024)
	}
	start := b.Len()
	for _, part := range [...]string{strconv.Itoa(from), "->", strconv.Itoa(to), " ", n.kinds[kind].Type} {
		b.WriteString(part)
	}
	return b.String()[start:]
}

// Arrives reports whether a message that is due now arrives. It is lost if its
// link is cut.
func (n *Network) Arrives(from, to, kind int) (bool, Effect) {
	if n.cuts == 0 {
		return true, 0
	}
	_, f := n.flow(from, to, kind)
	if f.cut {
		return false, Cut
	}
	return true, 0
}
