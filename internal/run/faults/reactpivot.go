package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A protocol repairs most damage within milliseconds, because more servers than necessary hear of everything. So the
// reaction "pivot" never lets more than a bare quorum talk. A run is a series of scenes, and the quorums of two successive
// scenes have one server in common: the pivot. All that the second quorum learns of the first one depends on it.
//
// The messages of the other servers are mostly held, and not lost: see pivotlinks.go. A server that joins the quorum thus
// brings its old requests for votes, which start an election at once, while the former leader still believes that it leads.

// pivotOdds are the chances of one run, in percent.
type pivotOdds struct {
	newStep  int // that a step which is new in its scene ends that
	lasting  int // that a scene lasts until an operation is complete
	shielded int // that clients are kept from the outsiders in a scene: see pivotclients.go
	reaction int // that the scene ends when a server acts just after old messages have reached it
	restart  int // that a server restarts between two scenes
	victim   int // that this is the pivot, and not the server whose step has ended the scene
	arrives  int // that what a link holds in a scene arrives before the faults end
	stale    int // that old messages arrive at a new step
	won      int // that many do, when a server has won a vote
}

// drawPivotOdds draws one of two sorts of run. Values between these find far less than either.
func drawPivotOdds(d *dice, restarts bool) pivotOdds {
	oneOf := func(values ...int) int { return values[d.roll(len(values))] }
	odds := pivotOdds{newStep: 20, reaction: 100, victim: 20}
	if d.roll(2) == 1 {
		odds = pivotOdds{newStep: 15, lasting: 70, shielded: 100, reaction: 50, victim: 70}
	}
	odds.arrives, odds.stale, odds.won = oneOf(100, 100, 100, 50), oneOf(0, 15), oneOf(0, 50)
	if restarts {
		odds.restart = oneOf(25, 50, 50)
	}
	return odds
}

// A pivoting is what the reaction "pivot" remembers.
type pivoting struct {
	*rule
	odds pivotOdds
	dice dice

	group   []sim.NodeID // the servers that take turns; nil until they are known
	which   int          // of the groups of the test it is, modulo their number
	traffic []int        // messages by link, until a group has been guessed from them
	since   time.Duration

	scene
	number      int    // of the scene
	outside     []bool // by server: it is in the group, but not in the quorum
	wasOutside  []bool // in the previous scene
	lastOfScene uint64 // the running handler, if it still belongs to the previous scene

	handler   uint64 // the running one
	fanout    int    // its messages to servers so far
	isNewStep bool   // it is the first of its sort in the scene

	links   pivotLinks
	askedBy []sim.NodeID // by client: the server to which it has turned last
	cued    []int        // by client: the last of its operations that has got a cue
}

// A scene is a time with one quorum.
type scene struct {
	steps    []sceneStep   // the sorts that it has had
	lastNew  time.Duration // when the last of those came
	served   bool          // an operation was completed
	lasting  bool          // it does not end before that
	shielded bool

	turnedAway []sim.NodeID  // clients, from an outsider
	witnesses  []sim.NodeID  // clients that may reach the outsiders all the same
	notBefore  time.Duration // the witnesses need this long
}

// A sceneStep is a sort of handler, whichever server runs it.
type sceneStep struct {
	kind, cause string
	toClient    bool
}

// largestGroup is how many servers are taken for one group, unless the test names its groups.
const largestGroup = 5

// beginPivots lets the rule follow the run from its first occasion on.
func (o *occasion) beginPivots(p *engine.Operation) {
	if o.follow != nil {
		return
	}
	n := len(o.in.nodes) + 1
	s := &pivoting{
		rule: o.rule, odds: drawPivotOdds(&dice{seed: choice.Seed(o.Pick)}, o.Then == "topple"), dice: o.dice,
		traffic: make([]int, n*n), since: p.Now, outside: make([]bool, n), wasOutside: make([]bool, n),
		links: pivotLinks{open: make(map[link]*batch), oldArrive: make([]time.Duration, n), arrivals: make(map[uint64]time.Duration)},
	}
	s.which = s.dice.roll(1 << 16)
	o.follow = s.observe
}

func (s *pivoting) chance(percent int) bool      { return s.dice.roll(100) < percent }
func (s *pivoting) link(from, to sim.NodeID) int { return int(from)*len(s.outside) + int(to) }
func (s *pivoting) isClient(id sim.NodeID) bool  { return int(id) >= len(s.outside) }

// mayEnd reports whether a step may end the scene.
func (s *pivoting) mayEnd(now time.Duration) bool { return !s.lasting && now > s.notBefore }

// observe sees every pass, and gives the messages their fates.
func (s *pivoting) observe(src *source, p *engine.Operation) {
	node, peer := src.Node, sim.NodeID(p.Peer)
	if src.Operation == "incoming" {
		s.observeRequest(src, p)
	}
	if src.Operation != "message" {
		return
	}
	if s.group == nil {
		s.findGroup(node, p)
		if s.group == nil {
			return
		}
		s.nextScene(p, sceneEnd{})
	}

	if p.Step != s.handler {
		s.fanout = 0
	}
	if !s.isClient(peer) {
		s.fanout++
		if s.fanout == 2 && s.isNewStep && s.fromServer(p) { // such a broadcast mostly follows a vote that was won
			s.greetWinner(node, p.Now)
		}
	}
	if p.Step != s.handler || s.isClient(peer) {
		s.observeStep(src, p)
	}

	outside := s.outside
	if p.Step == s.lastOfScene {
		outside = s.wasOutside
	}
	if !s.isClient(peer) && p.Fate == (simnet.Fate{}) && (outside[node] || outside[peer]) {
		s.keepBack(src, p)
	}
}

// findGroup chooses the servers that take turns, unless it is too early to tell the groups of a large cluster apart.
func (s *pivoting) findGroup(node sim.NodeID, p *engine.Operation) {
	all := s.in.nodes
	if s.in.groups != nil || len(all) <= largestGroup {
		s.group = all
		return
	}
	peer := sim.NodeID(p.Peer)
	if !s.isClient(peer) {
		s.traffic[s.link(node, peer)]++
	}
	if p.Now-s.since < 2*time.Duration(s.Lately) {
		return
	}

	// A group is a server with the peers to which it sends most.
	const fewestMessages = 4
	var groups [][]sim.NodeID
	for _, from := range all {
		sent := s.traffic[s.link(from, 0):s.link(from+1, 0)]
		most := slices.Max(sent)
		group := slices.DeleteFunc(slices.Clone(all), func(to sim.NodeID) bool { return to != from && sent[to]*2 < most })
		if len(group) >= 3 && most >= fewestMessages {
			groups = append(groups, group)
		}
	}
	s.group = all
	if len(groups) > 0 {
		s.group = groups[s.which%len(groups)]
	}
}

// followGroup takes the members that the test's group has now.
func (s *pivoting) followGroup() {
	if s.in.groups == nil {
		return
	}
	groups := s.in.groups()
	if len(groups) > 0 {
		s.group = groups[s.which%len(groups)]
	}
}

// observeStep decides at a step of the protocol whether the scene ends.
func (s *pivoting) observeStep(src *source, p *engine.Operation) {
	node := src.Node
	isFirstPass := p.Step != s.handler
	s.handler, s.isNewStep = p.Step, false
	if p.Step == s.lastOfScene {
		return
	}
	s.fitLengths()
	s.retryTurnedAway(p.Now)
	patience := 2 * time.Duration(s.Lately)

	// An answer at once to the client's own request is mostly a refusal.
	toClient := s.isClient(sim.NodeID(p.Peer))
	completes := toClient && (p.Cause == "timer" || s.fromServer(p)) && has(s.group, node)
	if completes {
		s.callWitnesses(node, p)
	}
	if s.outside[node] || !has(s.group, node) || toClient && !completes {
		if p.Now-s.lastNew > patience {
			s.nextScene(p, sceneEnd{})
		}
		return
	}
	if isFirstPass && s.reactsToOldMessages(node, p.Now) && s.mayEnd(p.Now) && s.chance(s.odds.reaction) {
		s.nextScene(p, sceneEnd{actor: node, pivot: node, afterHandler: true})
		return
	}

	step := sceneStep{src.In, p.CauseKind, toClient}
	if slices.Contains(s.steps, step) {
		if s.served { // this quorum has shown all that it can
			patience /= 20
		}
		if p.Now-s.lastNew > patience && p.Now > s.notBefore {
			s.nextScene(p, sceneEnd{actor: node})
		}
		return
	}
	s.steps, s.lastNew, s.isNewStep = append(s.steps, step), p.Now, true
	s.served = s.served || completes
	s.lasting = s.lasting && !s.served
	switch {
	case s.mayEnd(p.Now) && s.chance(s.odds.newStep):
		end := sceneEnd{actor: node}
		if s.chance(70) {
			end.pivot = node
		}
		end.afterHandler = s.chance(50)
		s.nextScene(p, end)
	case !s.lasting && s.chance(s.odds.stale):
		s.releaseOld(node, p)
	}
}

// A sceneEnd says how a scene ends.
type sceneEnd struct {
	actor        sim.NodeID // whose step ends it, or 0
	pivot        sim.NodeID // 0 for any server of its quorum
	afterHandler bool       // the messages of the running handler still belong to it
}

// nextScene lets the outsiders in, and puts others out.
func (s *pivoting) nextScene(p *engine.Operation, end sceneEnd) {
	s.lastOfScene = 0
	if end.afterHandler {
		s.lastOfScene = p.Step
	}
	s.followGroup()
	inside := slices.DeleteFunc(slices.Clone(s.group), func(id sim.NodeID) bool { return s.outside[id] })
	pivot := end.pivot
	if pivot == 0 && len(inside) > 0 {
		pivot = inside[s.dice.roll(len(inside))]
	}
	inside = without(inside, []sim.NodeID{pivot})
	copy(s.wasOutside, s.outside)
	clear(s.outside)
	for range min(s.spare(), len(inside)) {
		i := s.dice.roll(len(inside))
		s.outside[inside[i]] = true
		inside = slices.Delete(inside, i, i+1)
	}
	s.number++
	s.scene = scene{steps: s.steps[:0], lastNew: p.Now, lasting: s.chance(s.odds.lasting), shielded: s.chance(s.odds.shielded)}

	reopens, victim := p.Now, end.actor
	if victim == 0 || s.chance(s.odds.victim) {
		victim = pivot
	}
	if s.number > 1 && s.chance(s.odds.restart) && has(s.Nodes, victim) && s.in.world.Up(victim) {
		s.strikeAt(Entry{soon(p.Now), time.Millisecond, Crash{[]sim.NodeID{victim}}})
		reopens += roundTrips
	}
	s.changeLinks(p.Now, reopens)
	s.cueSomeClients(reopens)
}

// spare returns how many servers are outside a bare quorum.
func (s *pivoting) spare() int {
	spare := (len(s.group) - 1) / 2
	if s.MaxDown > 0 {
		spare = min(spare, s.MaxDown)
	}
	if s.zones != nil { // which are as large as the cluster can spare
		spare = min(spare, len(s.zones[0]))
	}
	return spare
}

// pivotsStyle has no other fault of the network, since a bare quorum has nothing to spare.
func pivotsStyle(d *draw) []React {
	then := among(d, "pivot", "topple")
	if !d.allowed.permitsReaction(then) {
		then = "pivot"
	}
	f := d.reactToAll(then, "all")
	f.Lately, f.Lasts = d.partOfSpan(timeoutsInSpan), d.partOfSpan(1)
	return []React{f}
}

// cuedPace keeps clients idle, so that there are some to wake.
var cuedPace = generator{kind: "steady", make: noFault, series: func(d *draw) Plan {
	if d.N(100) == 0 || d.allowed.Excludes("cue") { // benign choices give no faults
		return nil
	}
	return Plan{{Fault: Steady{Cued: true}}}
}}

// lastWriteRots damages what one server has synced last, which matters when that server is the pivot. A server that notices
// this may never start again, and then no quorum is left, so most runs don't have it.
var lastWriteRots = generator{kind: "bitrot", make: noFault, series: func(d *draw) Plan {
	if d.N(3) < 2 || !d.shape.mayLoseDisk(d.badDisk) {
		return nil
	}
	return Plan{{Fault: BitRot{Node: d.badDisk, Rate: 50 * choice.Percent, LastWrite: true}}}
}}
