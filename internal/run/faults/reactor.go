package faults

import (
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A reactor watches a run for all its [React] faults, and finds the occasions on which they strike.
type reactor struct {
	in      *Injector
	ofDisks bool          // a React of the plan has Disks
	began   time.Duration // from when passes are counted
	unwatch func()        // nil while it does not watch
	rules   []*rule
	version int         // of rules
	sources [][]*source // by node

	// The occasions of the running handler that have been struck. A broadcast is one occasion.
	step   uint64
	struck []occasion

	mostPasses  int           // the highest [source.inCluster]
	lastStrike  time.Duration // of a node or link, not of a single message
	sparedUntil time.Duration // nothing strikes before it
	held        []heldMessage
	byCause     map[causeKey]*int // see [trigger.inCluster]; nothing ranges over it
	strikeLog
	zoning
}

// A source is one thing that a node does, as a [Place] names it.
type source struct {
	Place          // without a fault; Times counts the passes so far
	inCluster *int // counts those of all nodes
	triggers  []trigger
}

// A trigger is a source with one cause. The first heartbeat of a new leader has another cause than the later ones.
type trigger struct {
	cause   string
	count   uint64        // of occasions so far
	step    uint64        // of the last one
	last    time.Duration // its time
	version int           // of the rules from which targets was made
	targets []target

	inCluster *int  // counts the occasions of all nodes; nil if no rule needs that
	echo      *echo // nil without zones

	passes        int           // of the last occasion
	lastBroadcast time.Duration // the last occasion with several
}

// A target is a rule that aims at a trigger, with the topic of its choices there.
type target struct {
	rule  *rule
	topic choice.Topic
}

// An occasion is a handler in which a rule strikes at a source.
type occasion struct {
	*rule
	source *source
	dice   dice
	passes int // of the source in this handler, before the current one
	chosen int // the one of these that is struck, if only one is
}

// mostSources limits those of a node, since names of points may be made of data.
const mostSources = 256

func newReactor(in *Injector) *reactor {
	now := in.world.Now()
	ofDisks := slices.ContainsFunc(in.plan, func(e Entry) bool {
		react, ok := e.Fault.(React)
		return ok && react.Disks
	})
	return &reactor{
		in: in, ofDisks: ofDisks, lastStrike: now, byCause: make(map[causeKey]*int), sources: make([][]*source, len(in.nodes)+1),
	}
}

func (r *reactor) add(added *rule) {
	if len(r.rules) == 0 {
		clear(r.sources)
		clear(r.byCause)
		r.began = r.in.world.Now()
		r.zoning = newZoning(added.Zones)
		r.unwatch = watch.AtMessages(r.in.world, r.observe)
	}
	r.rules = append(r.rules, added)
	r.version++
}

func (r *reactor) remove(ended *rule) {
	r.rules = slices.DeleteFunc(r.rules, func(other *rule) bool { return other == ended })
	r.version++
	if len(r.rules) == 0 {
		r.unwatch()
	}
}

// observe is called before each operation of a server. It allocates only for what is new, and for strikes.
func (r *reactor) observe(p *engine.Operation) {
	if p.Name == "" && !r.ofDisks { // somebody else watches the disks, which must not change what counts as rare
		return
	}
	s := r.sourceOf(p)
	if s == nil {
		return
	}
	s.Times++
	*s.inCluster++
	r.mostPasses = max(r.mostPasses, *s.inCluster)
	if r.step != p.Step {
		r.step, r.struck = p.Step, r.struck[:0]
	}
	t := s.triggerOf(p.CauseKind)
	if t.count == 0 || t.step != p.Step {
		r.beginOccasion(s, t, p)
	}
	t.passes++
	if t.passes == 2 && len(t.targets) > 0 && s.op() == opkind.Message && r.fromServer(p) {
		r.decide(s, t, p.Now, p.Now-t.lastBroadcast, true)
		t.lastBroadcast = p.Now
	}
	for i := range r.struck {
		o := &r.struck[i]
		if o.Then == ThenOutlive && s.op() == opkind.Message { // that is for all messages of the handler
			o.source = s
		}
		if o.source == s {
			o.strikeIn(p)
			o.passes++
		}
	}
	for _, rule := range r.rules {
		if rule.follow != nil {
			rule.follow(s, p)
		}
	}
}

// sourceOf returns nil for an operation that no [Place] could name.
func (r *reactor) sourceOf(p *engine.Operation) *source {
	if p.Node >= len(r.sources) { // a server that gets no faults
		return nil
	}
	// The call stacks of a node would cost more than its whole run. Its causes tell its writes apart well enough.
	if p.Name == "" && ability.Any(r.in.world, ability.CallSystem) {
		return r.sourceOfCall(p)
	}
	if p.Kind == "" {
		return r.sourceNamed(p, p.Name)
	}
	// Some messages of an envelope may have no label. A [Place] with the name of the type counts all of them.
	if p.Kind != p.Name {
		ofType := r.sourceNamed(p, p.Name)
		if ofType != nil {
			ofType.Times++
		}
	}
	return r.sourceNamed(p, p.Kind)
}

// sourceNamed returns nil if the node has too many sources.
func (r *reactor) sourceNamed(p *engine.Operation, name string) *source {
	known := r.sources[p.Node]
	for i, s := range known {
		if s.In == name && s.op() == p.Op {
			if i > 0 && s.Times > known[i-1].Times { // frequent ones move to the front
				known[i-1], known[i] = s, known[i-1]
			}
			return s
		}
	}
	if len(known) == mostSources {
		return nil
	}
	s := &source{Place: Place{Node: sim.NodeID(p.Node), Operation: string(p.Op), In: name, Strike: true}}
	s.inCluster = r.counterOf(s)
	r.sources[p.Node] = append(known, s)
	return s
}

// counterOf returns the [source.inCluster] of a new source.
func (r *reactor) counterOf(s *source) *int {
	for _, sources := range r.sources {
		for _, other := range sources {
			if other.In == s.In && other.Operation == s.Operation {
				return other.inCluster
			}
		}
	}
	return new(int)
}

// isScarce reports whether a source is no part of the steady work of the cluster. Unlike a rare one, it stays scarce
// during a series of elections.
func (r *reactor) isScarce(s *source) bool {
	const factor = 8
	return s.op() != opkind.Incoming && *s.inCluster*factor <= r.mostPasses
}

// fromServer reports whether the running handler is that of a message between servers.
func (r *reactor) fromServer(p *engine.Operation) bool {
	request := func(s *source) bool { return s.op() == opkind.Incoming && s.In == p.CauseKind }
	return p.Cause != "timer" && p.Cause != "start" && !slices.ContainsFunc(r.sources[p.Node], request)
}

func (s *source) hasCause(cause string) bool {
	for i := range s.triggers {
		if s.triggers[i].cause == cause {
			return true
		}
	}
	return false
}

func (s *source) triggerOf(cause string) *trigger {
	for i := range s.triggers {
		if s.triggers[i].cause == cause {
			return &s.triggers[i]
		}
	}
	s.triggers = append(s.triggers, trigger{cause: cause, last: -sim.MaxTime, lastBroadcast: -sim.MaxTime})
	return &s.triggers[len(s.triggers)-1]
}

// beginOccasion is called at the first pass of a trigger in a handler.
func (r *reactor) beginOccasion(s *source, t *trigger, p *engine.Operation) {
	if t.version != r.version {
		r.aim(s, t)
	}
	ago := p.Now - t.last
	t.count++
	t.step, t.last, t.passes = p.Step, p.Now, 0
	if len(r.held) > 0 {
		r.release(s, p.Now, ago)
	}
	if t.echo.repeats(s.Node, p.Now) {
		r.strikeAgain(t.echo, s)
		return
	}
	if t.inCluster != nil {
		*t.inCluster++
	}
	earlier := len(r.struck)
	r.decide(s, t, p.Now, ago, false)
	if t.echo != nil {
		t.echo.at, t.echo.node = p.Now, s.Node
		t.echo.strikes = append(t.echo.strikes[:0], r.struck[earlier:]...)
	}
}

// decide lets either the rules for broadcasts or the others decide about an occasion.
func (r *reactor) decide(s *source, t *trigger, now, ago time.Duration, broadcast bool) {
	for i := range t.targets {
		target := &t.targets[i]
		if broadcast != (target.rule.On == OnBroadcast) {
			continue
		}
		target.rule.fitLengths()
		rate := target.rule.rateAt(s, t, now, ago)
		if rate == choice.Never {
			continue
		}
		if target.topic.Domain == "" { // most targets never need one
			target.topic = target.rule.topicAt(s, t.cause)
		}
		// One answer decides all about a strike, so that shrinking keeps or removes it as a whole.
		answer := r.in.world.Choices().Choose(&target.topic, t.count-1, uint64(choice.Always))
		if answer == 0 || answer < uint64(choice.Always-rate) {
			continue
		}
		o := occasion{rule: target.rule, source: s, dice: dice{seed: choice.Seed(answer)}}
		r.struck = append(r.struck, o)
	}
}

// aim finds the rules that apply to a trigger.
func (r *reactor) aim(s *source, t *trigger) {
	t.version, t.targets = r.version, nil
	t.echo = r.echoOf(s, t.cause)
	for _, rule := range r.rules {
		if rule.appliesTo(s, t.cause) {
			t.targets = append(t.targets, target{rule: rule})
			if rule.On == OnEven || rule.On == OnUnusual {
				t.inCluster = r.counterOfCause(s, t.cause)
			}
		}
	}
}

// A causeKey names a [trigger] without its node.
type causeKey struct {
	source *int // see [source.inCluster]
	cause  string
}

// counterOfCause returns the [trigger.inCluster] of a source with a cause.
func (r *reactor) counterOfCause(s *source, cause string) *int {
	key := causeKey{s.inCluster, cause}
	if r.byCause[key] == nil {
		r.byCause[key] = new(int)
	}
	return r.byCause[key]
}

// topicAt returns the topic of the choices whether the rule strikes at a trigger.
func (r *rule) topicAt(s *source, cause string) choice.Topic {
	subject := string(r.Then) + " " + strconv.Itoa(r.Pick) + ": " + s.Node.String() + " " + s.Operation + " " + s.In + " after " + cause
	return choice.NewTopic(watch.StrikeDomain, subject)
}

// dice turn the answer to one choice into many numbers.
type dice struct {
	seed  choice.Seed
	rolls uint64
}

var diceTopic = choice.NewTopic("react", "dice")

// roll returns a number below n.
func (d *dice) roll(n int) int {
	d.rolls++
	return int(d.seed.Choose(&diceTopic, d.rolls, uint64(n)))
}
