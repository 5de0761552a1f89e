package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
)

// Background work is what a server writes to its disk, sends or commits while no client waits for an answer. This
// file finds the work that comes after the span. It needs no timers, so it is the same for tickers, sleeps and schedules.

const (
	// startingTime is how long a server is taken to be starting. Many jobs run once at the start, when they find nothing to do.
	startingTime = 500 * time.Millisecond

	// answerTime is how long a request is taken to keep the servers busy if it gets no answer.
	answerTime = time.Second

	// retryDelay is how long after the span the work is over that a service does at once when the faults end.
	retryDelay = 4 * time.Second

	// leastBytes is more than it takes to ping an idle connection or to close it, also with TLS.
	leastBytes = 40
)

// commit is the operation of a site at which a transaction that has written commits.
const commit opkind.ID = ability.BeforeCommit

// A site is a step of background work. Sends are told apart by their receivers. Their code locations are those of a
// library, and most of the rare ones only connect again after a timeout.
type site struct {
	server    sim.NodeID
	operation opkind.ID
	location  string     // of an operation on the disk
	receiver  sim.NodeID // of a send
}

// A siteVisits says when a run has come to a site.
type siteVisits struct {
	site
	inFaultPhase bool
	later        []time.Duration // the first visits after the fault phase, at most mostVisits
}

// mostVisits is how far into a batch of jobs a fault may strike.
const mostVisits = 16

// A backgroundWatch collects the sites of a run.
type backgroundWatch struct {
	phases    *phases
	servers   []sim.NodeID // whose code is under test
	databases []sim.NodeID
	asked     map[int]time.Duration // by client, when it has sent the request that has no answer yet
	sites     []*siteVisits         // in the order of their first visits
	visitsOf  map[site]*siteVisits  // only looked up
}

// newBackgroundWatch must precede the run. It does not change the run.
func newBackgroundWatch(phases *phases, servers, databases []sim.NodeID) *backgroundWatch {
	b := &backgroundWatch{
		phases: phases, servers: servers, databases: databases,
		asked: make(map[int]time.Duration), visitsOf: make(map[site]*siteVisits),
	}
	phases.world.Observe(engine.SystemCall|engine.PointReached, b)
	return b
}

// An observation is a system call or a point of a server.
type observation struct {
	engine.Operation
	Uptime time.Duration // since the latest start of the server
}

// Observe implements [engine.Observer].
func (b *backgroundWatch) Observe(e engine.Event) {
	server := e.Actor
	if server.Client != 0 {
		return
	}
	p := &observation{Operation: engine.Operation{Op: opkind.Point, Name: e.Name, Node: int(server.ID()), Now: server.LocalNow()}}
	if e.Kind == engine.SystemCall {
		p.Operation = *e.Operation
	}
	p.Uptime = p.Now - server.Booted

	switch {
	case p.Op == opkind.Request:
		b.asked[p.OtherEnd] = p.Now
	case p.Answers:
		delete(b.asked, p.OtherEnd)
	case b.isWork(p) && b.isInBackground(p):
		b.visit(p)
	}
}

func (b *backgroundWatch) isWork(p *observation) bool {
	server := sim.NodeID(p.Node)
	switch p.Op {
	case opkind.Point:
		return p.Name == ability.BeforeCommit && slices.Contains(b.databases, server)
	case opkind.Send:
		return p.Bytes >= leastBytes && slices.Contains(b.servers, server)
	case opkind.Create, opkind.Write, opkind.Truncate, opkind.Sync, opkind.Rename, opkind.Remove:
		return slices.Contains(b.servers, server)
	}
	return false
}

func (b *backgroundWatch) isInBackground(p *observation) bool {
	if b.phases.pending || p.Uptime < startingTime {
		return false
	}
	for _, client := range b.phases.world.Clients() {
		since, waits := b.asked[int(client)]
		if waits && p.Now-since < answerTime {
			return false
		}
	}
	return true
}

func siteOf(p *observation) site {
	here := site{server: sim.NodeID(p.Node), operation: p.Op}
	switch p.Op {
	case opkind.Point:
		here.operation = commit
	case opkind.Send:
		here.receiver = sim.NodeID(p.OtherEnd)
	default:
		here.location, _ = p.Where()
	}
	return here
}

func (b *backgroundWatch) visit(p *observation) {
	here := siteOf(p)
	visits := b.visitsOf[here]
	if visits == nil {
		visits = &siteVisits{site: here}
		b.visitsOf[here] = visits
		b.sites = append(b.sites, visits)
	}
	switch {
	case p.Now < b.phases.faultsEnd:
		visits.inFaultPhase = true
	case len(visits.later) < mostVisits:
		visits.later = append(visits.later, p.Now)
	}
}

// lateSites returns the sites to which no server has come in the fault phase.
func (b *backgroundWatch) lateSites() []*siteVisits {
	return slices.DeleteFunc(slices.Clone(b.sites), b.isInFaultPhase)
}

// isInFaultPhase also asks the other servers, since it is chance which of several replicas gets a job. A location has the
// names of functions, so it is the same only for the same code.
func (b *backgroundWatch) isInFaultPhase(s *siteVisits) bool {
	return slices.ContainsFunc(b.sites, func(other *siteVisits) bool {
		return other.inFaultPhase && other.operation == s.operation && other.location == s.location && other.receiver == s.receiver
	})
}

// retrySites returns the other sites to which a server has come back only long after the fault phase, as a delayed retry
// does. Sends to a database are left out, since those are mostly polls.
func (b *backgroundWatch) retrySites() (sites []*siteVisits) {
	for _, s := range b.sites {
		isDelayed := len(s.later) > 0 && s.later[0] >= b.phases.faultsEnd+retryDelay
		if isDelayed && b.isInFaultPhase(s) && !slices.Contains(b.databases, s.receiver) {
			sites = append(sites, s)
		}
	}
	return sites
}
