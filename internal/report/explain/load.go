package explain

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

// A load has the times at which requests were made, repeated and answered in a recorded run.
type load struct {
	offered []time.Duration // when clients began operations
	good    []time.Duration // when operations succeeded
	pools   []*pool
}

// A pool is the servers whose names differ only in a number at their end, such as the replicas of a service.
type pool struct {
	name     string
	servers  []sim.NodeID
	sent     []time.Duration // requests to them, with retries
	retries  []time.Duration
	answered []time.Duration // also too late, or with a refusal
	queue    []queueLength   // nil if they don't report one
}

// A queueLength is how many requests wait at all servers of a pool from a time on.
type queueLength struct {
	at     time.Duration
	length int
}

// An errand is what a node has last done for the request or operation that it handles.
type errand struct {
	serving bool   // there is such a request: otherwise messages are heartbeats or the like
	asked   *pool  // nil if it has asked nobody for it
	message string // with which
}

// measureLoad finds requests and retries in a trace. Of two nodes, the one that sends first is the caller. A request
// is a retry if its sender has already sent one of that type to that pool for the same operation or incoming request.
func measureLoad(w *engine.World) *load {
	type link struct{ from, to sim.NodeID }
	var (
		l       = new(load)
		events  = w.Trace().Events
		poolOf  = l.addPools(w)
		latest  = make(map[link]errand)         // the last request of each caller
		before  = make([]errand, len(events)+1) // by handler: messages that it sends together are one attempt
		after   = make([]errand, len(events)+1) // and what the timers that it sets inherit
		answers = func(from, to sim.NodeID) bool { return latest[link{to, from}].asked != nil }
	)
	for i := range events {
		e := &events[i]
		switch node, peer := e.Node.Node(), e.Peer.Node(); {
		case e.Kind == sim.TimerEvent:
			before[e.ID] = after[e.Cause]
		case e.Kind == sim.DeliverEvent && answers(peer, node):
			before[e.ID] = latest[link{node, peer}]
		case e.Kind == sim.DeliverEvent:
			before[e.ID] = errand{serving: true}
		case e.Kind == sim.InvokeEvent:
			l.offered = append(l.offered, e.At)
			before[e.Cause], after[e.Cause] = errand{serving: true}, errand{serving: true}
		case e.Kind == sim.ReturnEvent && e.Name == "ok":
			l.good = append(l.good, e.At)
		case e.Kind == sim.SendEvent && answers(node, peer):
			poolOf[node].answered = append(poolOf[node].answered, e.At)
			before[e.Cause], after[e.Cause] = errand{serving: true}, errand{serving: true} // the next one of its queue
		case e.Kind == sim.SendEvent && poolOf[peer] != nil:
			p := poolOf[peer]
			this := errand{before[e.Cause].serving, p, e.Name}
			latest[link{node, peer}], after[e.Cause] = this, this
			if this.serving {
				p.sent = append(p.sent, e.At)
			}
			if this.serving && this == before[e.Cause] {
				p.retries = append(p.retries, e.At)
			}
		}
		if e.Kind == sim.TimerEvent || e.Kind == sim.DeliverEvent {
			after[e.ID] = before[e.ID]
		}
	}
	addQueues(w.Trace(), poolOf)
	return l
}

// addPools groups the servers, and returns the pool of each.
func (l *load) addPools(w *engine.World) map[sim.NodeID]*pool {
	byName, byServer := make(map[string]*pool), make(map[sim.NodeID]*pool)
	for _, id := range w.Servers() {
		name := strings.TrimRight(strings.TrimRight(w.Name(id), "0123456789"), " -_")
		if byName[name] == nil {
			byName[name] = &pool{name: w.Name(id)}
			l.pools = append(l.pools, byName[name])
		} else if name != "" {
			byName[name].name = "the " + name + " servers"
		}
		byServer[id] = byName[name]
		byServer[id].servers = append(byServer[id].servers, id)
	}
	return byServer
}

// waitingRequests is how the status of a server reports its queue.
var waitingRequests = regexp.MustCompile(`\b(\d+) requests? waits?\b`)

// addQueues adds the lengths of the queues that servers report. A crash empties one.
func addQueues(trace *sim.Trace, poolOf map[sim.NodeID]*pool) {
	lengths := make(map[sim.NodeID]int)
	set := func(node sim.NodeID, at time.Duration, length int) {
		p, sum := poolOf[node], 0
		lengths[node] = length
		for _, server := range p.servers {
			sum += lengths[server]
		}
		p.queue = append(p.queue, queueLength{at, sum})
	}
	statuses := trace.Statuses
	for i := range trace.Events {
		e := &trace.Events[i]
		if (e.Kind == sim.CrashEvent || e.Kind == sim.HaltEvent) && lengths[e.Node] > 0 {
			set(e.Node, e.At, 0)
		}
		for ; len(statuses) > 0 && statuses[0].Event <= e.ID; statuses = statuses[1:] {
			s := &statuses[0]
			if found := waitingRequests.FindStringSubmatch(s.Text); found != nil && poolOf[s.Node] != nil {
				length, _ := strconv.Atoi(found[1]) // too many digits are the largest int
				set(s.Node, e.At, length)
			}
		}
	}
}

// bottleneck returns the pool with the most retries, or else with the longest queue, or else the last one that got
// requests. It returns nil if none did.
func (l *load) bottleneck() (worst *pool) {
	for _, p := range l.pools {
		switch {
		case len(p.sent) == 0:
		case worst == nil, len(p.retries) > len(worst.retries):
			worst = p
		case len(p.retries) == len(worst.retries):
			_, longest := p.waiting(0, sim.MaxTime)
			if _, other := worst.waiting(0, sim.MaxTime); longest >= other {
				worst = p
			}
		}
	}
	return worst
}

// waiting returns the mean and the greatest length of the queue in a period.
func (p *pool) waiting(from, to time.Duration) (mean float64, longest int) {
	for i, q := range p.queue {
		end := to
		if i+1 < len(p.queue) {
			end = min(to, p.queue[i+1].at)
		}
		if lasts := end - max(from, q.at); lasts > 0 {
			mean += float64(q.length) * float64(lasts) / float64(to-from)
			longest = max(longest, q.length)
		}
	}
	return mean, longest
}

// perSecond returns how many of the times are in each second of a period, on average.
func perSecond(times []time.Duration, from, to time.Duration) float64 {
	n := 0
	for _, at := range times {
		if at >= from && at < to {
			n++
		}
	}
	return float64(n) / (to - from).Seconds()
}
