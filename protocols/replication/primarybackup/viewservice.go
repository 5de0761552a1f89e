package primarybackup

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// A ViewService selects the primary. A store has one view service. While it is
// unavailable, the replicas continue in the current view.
type ViewService struct {
	options Options
	rules   *Rules
	env     sim.Env
	tick    sim.Timer

	// On disk.
	view         View
	acknowledged bool // by its primary, which may have failed since

	// From pings.
	replicas []pinged     // by ID
	silent   []sim.NodeID // see [Ping]
	caughtUp []sim.NodeID
}

// pinged describes the last ping of a replica.
type pinged struct {
	sent   time.Duration
	missed int // ping intervals since then, as counted by the view service
	last   Position
}

// NewViewService returns a view service.
func NewViewService(options Options) *ViewService {
	options = options.withDefaults()
	return &ViewService{options: options, rules: options.Rules}
}

// Start implements [sim.Node].
func (s *ViewService) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	s.env = env
	s.recover()
	env.Log("recovers %v", s.view)
	s.replicas = make([]pinged, slices.Max(s.options.Replicas)+1)
	s.tick = env.NewTimer(s.onTick)
	s.tick.Reset(s.options.PingInterval)
}

// Receive implements [sim.Node].
func (s *ViewService) Receive(from sim.NodeID, m sim.Message) {
	ping, ok := m.(*Ping)
	if !ok || !slices.Contains(s.options.Replicas, from) {
		return
	}
	if ping.Sent < s.replicas[from].sent {
		return
	}
	s.replicas[from] = pinged{sent: ping.Sent, last: ping.Last}
	if from == s.view.Primary && ping.View == s.view.Number {
		if ping.Acknowledged && !s.acknowledged {
			s.acknowledged = true
			s.save()
		}
		s.silent, s.caughtUp = ping.Silent, ping.CaughtUp
		s.changeView()
	}
	if ping.View < s.view.Number {
		s.env.Send(from, &CurrentView{s.view})
	}
}

// onTick runs once in each ping interval and detects failures.
func (s *ViewService) onTick() {
	s.tick.Reset(s.options.PingInterval)
	for i := range s.replicas {
		s.replicas[i].missed++
	}
	s.changeView()
}

// changeView starts the next view if the current one has to change.
func (s *ViewService) changeView() {
	next, differs := s.nextView()
	if !differs || s.rules.WaitForAcknowledgement && !s.acknowledged {
		return
	}
	s.view, s.acknowledged, s.silent, s.caughtUp = next, false, nil, nil
	s.save()
	s.env.Point(viewDecided)
	s.env.Log("changes to %v", s.view)
	for _, id := range s.options.Replicas {
		s.env.Send(id, &CurrentView{s.view})
	}
}

// nextView returns the view without failed members and with the replicas that
// have caught up, and reports whether it differs from the current one.
func (s *ViewService) nextView() (next View, differs bool) {
	members := s.view.members()
	remaining := slices.DeleteFunc(slices.Clone(members), func(id sim.NodeID) bool { return !s.alive(id) })
	if !s.rules.MayRemove(s.options.Mode, len(members), len(remaining), slices.Contains(remaining, s.view.Primary)) {
		return s.view, false
	}
	for _, id := range s.caughtUp {
		if s.alive(id) && !slices.Contains(members, id) {
			next.Joined = append(next.Joined, id)
		}
	}
	if len(remaining) == len(members) && len(next.Joined) == 0 {
		return s.view, false
	}
	next.Number, next.Primary = s.view.Number+1, remaining[0]
	if remaining[0] != s.view.Primary && !s.options.Mode.Lossless() {
		next.Primary = latest(remaining, func(id sim.NodeID) Position { return s.replicas[id].last }) // to lose as little as possible
	}
	next.Backups = slices.DeleteFunc(append(remaining, next.Joined...), func(id sim.NodeID) bool { return id == next.Primary })
	return next, true
}

// alive reports whether both the view service and the primary have recently
// heard from a replica.
func (s *ViewService) alive(id sim.NodeID) bool {
	return !s.options.dead(s.replicas[id].missed) && !slices.Contains(s.silent, id)
}
