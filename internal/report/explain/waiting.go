package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim"
)

// How many lines there are about processes that wait, and about links on which all
// messages were lost.
const (
	maxWaiting = 8
	maxLost    = 3
)

// addWaiting adds which processes wait for which nodes, which messages were lost,
// and the state of the nodes.
func (x *explainer) addWaiting() {
	if x.from > 0 {
		x.add(x.from, last, "this is the last time that a client receives an answer")
	}
	if lost := x.lostLinks(); lost != "" {
		x.add(x.to, last-2, prose.FirstLines(lost, maxLost))
	}
	if busy := x.busyClients(); busy != "" {
		x.add(x.to, last-2, prose.FirstLines(busy, maxLost))
	}
	_, rest, _ := strings.Cut(x.detected.Detail, "\n")
	if rest == "" || x.violation.Kind == "a program keeps exiting" { // the line of its exit has its output
		return
	}
	x.add(x.to, last-1, prose.FirstLines(outputs.ReplaceAllString(rest, ""), maxWaiting))
}

// busyClients names the clients that have not finished although they keep sending. Such a client is not blocked: it
// retries in vain, or has more work than fits into the bound.
func (x *explainer) busyClients() string {
	const often = 3
	since := x.expectedSince()
	sent := make(map[sim.NodeID][]*sim.TraceEvent)
	for i := range x.events {
		if e := &x.events[i]; e.Kind == sim.SendEvent && e.At >= since && (x.hasData(e) || opens(e)) {
			sent[e.Node] = append(sent[e.Node], e)
		}
	}
	var lines []string
	for _, client := range x.result.World.Clients() {
		own := sent[client]
		if len(own) < often || x.result.World.Finished(client) {
			continue
		}
		latest := own[len(own)-1]
		if latest.At > (since+x.to)/2 {
			lines = append(lines, fmt.Sprintf("%s is not blocked: it has sent %d messages since %v, the last to %s at %v%s",
				x.name(client), len(own), moment(since), x.name(latest.Peer), moment(latest.At), x.refusal(latest)))
		}
	}
	return strings.Join(lines, "\n")
}

// opens reports whether a segment of TCP asks for a connection.
func opens(sent *sim.TraceEvent) bool { return strings.HasSuffix(sent.Detail, " SYN") }

// refusal says that a segment has asked for a connection to a port on which nothing listens, or returns "". Then the
// story has no request of the client.
func (x *explainer) refusal(sent *sim.TraceEvent) string {
	if !opens(sent) {
		return ""
	}
	from, to, _ := strings.Cut(strings.TrimSuffix(sent.Detail, " SYN"), " > ")
	resets := func(e sim.TraceEvent) bool { return e.Kind == sim.SendEvent && e.Detail == to+" > "+from+" RST ACK" }
	if !slices.ContainsFunc(x.events[sent.ID:], resets) {
		return ""
	}
	return ", which refuses connections to port " + to[strings.LastIndexByte(to, ':')+1:]
}

// outputs matches the last output of programs, which the lines about their exits have.
var outputs = regexp.MustCompile(`\n` + outputHeading + `(\n  .*)*`)

// A flow counts the messages from one node to another.
type flow struct {
	from, to   sim.NodeID
	sent, lost int
	reason     string // of the last loss
}

// expectedSince returns since when clients should make progress: since the faults
// ended, or since the last answer if that was later.
func (x *explainer) expectedSince() time.Duration { return max(x.healed(), x.from) }

// lostLinks names the nodes that several messages were sent to since then, of which
// none arrived.
func (x *explainer) lostLinks() string {
	var parts []string
	described := make(map[sim.NodeID]bool)
	dead := slices.DeleteFunc(x.flows(), func(f flow) bool { return f.sent < 2 || f.lost < f.sent })
	for _, f := range dead {
		if described[f.to] {
			continue
		}
		described[f.to] = true
		var from []sim.NodeID
		for _, other := range dead {
			if other.to == f.to {
				from = append(from, other.from)
			}
		}
		slices.Sort(from)
		parts = append(parts, fmt.Sprintf("%s has received no message from %s since %v (last reason: %s)",
			x.name(f.to), x.names(from), x.expectedSince().Round(time.Microsecond), f.reason))
	}
	return strings.Join(parts, "\n")
}

// flows counts the messages since then that were sent and lost between each two
// nodes.
func (x *explainer) flows() []flow {
	since := x.expectedSince()
	var flows []flow
	index := make(map[[2]sim.NodeID]int)
	for i := range x.events {
		e := &x.events[i]
		if e.At < since || e.At > x.to || e.Kind != sim.SendEvent && e.Kind != sim.DropEvent {
			continue
		}
		from, to := e.Node, e.Peer
		if e.Kind == sim.DropEvent {
			from, to = to, from
		}
		at, ok := index[[2]sim.NodeID{from, to}]
		if !ok {
			at = len(flows)
			index[[2]sim.NodeID{from, to}] = at
			flows = append(flows, flow{from: from, to: to})
		}
		if f := &flows[at]; e.Kind == sim.SendEvent {
			f.sent++
		} else {
			f.lost++
			f.reason = e.Detail
		}
	}
	return flows
}
