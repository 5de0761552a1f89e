package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A reaction is a value of [React.Then].
type reaction struct {
	name  string
	text  string
	kinds []string // of fault that a shape must allow for it
	at    []string // the operations at which it strikes
	scope scope    // of a strike, if there are zones

	// strike is called for each pass of an occasion.
	strike func(o *occasion, p *engine.Operation)
}

// Groups of operations.
var (
	sent         = []string{"message"}
	nodeMessages = []string{"message", "incoming"}
	ownSteps     = slices.Concat(changes, outputs, []string{"point"})
)

var reactions = slices.Concat(messageReactions, stepReactions, diskReactions, callReactions)

var messageReactions = []reaction{
	{"loss", "drop messages", []string{"loss"}, nodeMessages, eachMessage, most((*occasion).drop)},
	{"delay", "delay messages", []string{"delay"}, nodeMessages, eachMessage, most((*occasion).delay)},
	{"hold", "hold messages until more rare events have passed", []string{"delay"}, nodeMessages, eachMessage, most((*occasion).hold)},
	{"duplicate", "repeat messages later", []string{"duplicate", "delay"}, nodeMessages, eachMessage, most((*occasion).repeat)},
	{"miss", "drop single messages", []string{"loss"}, nodeMessages, eachMessage, half((*occasion).drop)},
	{"stray", "delay single messages", []string{"delay"}, nodeMessages, eachMessage, half((*occasion).stray)},
	{"overtake", "let other messages overtake single ones", []string{"delay"}, nodeMessages, eachMessage, half((*occasion).overtake)},
	{"lag", "delay the messages that get no answer", []string{"delay"}, sent, eachMessage, (*occasion).lag},
	{"pivot", "let a bare quorum talk, and change it", []string{"partition", "loss", "delay", "hold"}, sent,
		wholeZone, first((*occasion).beginPivots)},
	{"topple", "let a bare quorum talk, and change it with restarts", []string{"partition", "loss", "delay", "hold", "crash"}, sent,
		wholeZone, first((*occasion).beginPivots)},
	{"hide", "hide the quorum of each round from some nodes", []string{"loss"}, sent, wholeZone, first((*occasion).joinWave)},
}

var stepReactions = []reaction{
	{"restart", "restart a node at once", []string{"crash"}, ownSteps, eachServer, first((*occasion).restart)},
	{"crash", "crash a node", []string{"crash"}, ownSteps, wholeZone, first((*occasion).crash)},
	{"outlive", "restart a node and delay its messages", []string{"crash", "delay"}, sent, eachMessage, (*occasion).outlive},
	{"interrupt", "crash a node within a handler", []string{"crash", "point"}, ownSteps, eachServer, one((*occasion).interrupt)},
	{"receiver", "restart the receiver", []string{"crash"}, sent, eachServer, one((*occasion).restartReceiver)},
	{"pause", "pause a node", []string{"pause"}, ownSteps, wholeZone, first((*occasion).pause)},
	{"sleep", "pause one node at a time, and drop or delay some of its messages", []string{"pause", "loss", "delay"}, sent,
		wholeZone, first((*occasion).sleep)},
	{"nap", "pause one node at a time, and drop some of its messages", []string{"pause", "loss"}, sent,
		wholeZone, first((*occasion).sleep)},
	{"partition", "cut off a node", []string{"partition"}, ownSteps, wholeZone, first((*occasion).partition)},
	{"repartition", "partition the servers anew", []string{"partition"}, ownSteps, wholeZone, first((*occasion).repartition)},
	{"oneway", "cut off a node in one direction", []string{"oneway"}, ownSteps, wholeZone, first((*occasion).oneWay)},
	{"bridge", "cut off a node from some others", []string{"bridge"}, ownSteps, wholeZone, first((*occasion).bridge)},
	{"silence", "let nobody hear a node", []string{"oneway", "loss"}, sent, wholeZone, (*occasion).silence},
	{"deafen", "let the busiest server hear no other one", []string{"oneway"}, sent, wholeZone, first((*occasion).deafen)},
	{"sever", "cut one direction of a link", []string{"oneway", "loss"}, sent, wholeZone, one((*occasion).sever)},
	{"clog", "stall one direction of a link", []string{"clog", "delay"}, sent, eachServer, one((*occasion).clog)},
	{"clientpause", "pause a client", []string{"clientpause", "pause", "delay"}, nodeMessages, wholeZone, first((*occasion).pauseClient)},
	{"clientcut", "cut off a client", []string{"clientcut", "partition", "loss"}, nodeMessages, wholeZone, first((*occasion).cutClient)},
	{"strand", "cut off a node and let the operator begin an action", []string{"partition", "action"}, sent,
		wholeZone, first((*occasion).strand)},
	{"clientcrash", "crash a client in an operation", []string{"clientcrash"}, nil, wholeZone, nil},
	{"buggify", "take rare code paths", []string{"buggify"}, nil, wholeZone, nil},
}

// findReaction returns nil if there is none with that name.
func findReaction(name string) *reaction {
	for i := range reactions {
		if reactions[i].name == name {
			return &reactions[i]
		}
	}
	return nil
}

// first strikes at the first pass of an occasion.
func first(strike func(*occasion, *engine.Operation)) func(*occasion, *engine.Operation) {
	return func(o *occasion, p *engine.Operation) {
		if o.passes == 0 {
			strike(o, p)
		}
	}
}

// one strikes at one pass. That is mostly the first, since nobody knows yet whether there will be more.
func one(strike func(*occasion, *engine.Operation)) func(*occasion, *engine.Operation) {
	return func(o *occasion, p *engine.Operation) {
		if o.passes == 0 && o.dice.roll(2) == 1 {
			o.chosen = o.dice.roll(max(len(o.in.nodes)-1, 2))
		}
		if o.passes == o.chosen {
			strike(o, p)
		}
	}
}

// most strikes at most messages of a broadcast, so that a minority may get it. At a rate of 100% it spares none.
func most(strike func(*occasion, *engine.Operation)) func(*occasion, *engine.Operation) {
	return func(o *occasion, p *engine.Operation) {
		if p.Fate == (simnet.Fate{}) && (o.Rate == choice.Always || o.dice.roll(4) > 0) {
			strike(o, p)
		}
	}
}

// half strikes at each message of a broadcast with a chance of one half.
func half(strike func(*occasion, *engine.Operation)) func(*occasion, *engine.Operation) {
	return func(o *occasion, p *engine.Operation) {
		if p.Fate == (simnet.Fate{}) && o.dice.roll(2) == 1 {
			strike(o, p)
		}
	}
}

// longLength is like length, but has fewer short ones, which would end before any node has noticed.
func (o *occasion) longLength() time.Duration {
	const steps = 80
	length := time.Duration(o.Lasts) / steps * time.Duration(steps-o.dice.roll(steps*4/5))
	return max(length.Truncate(time.Millisecond), time.Millisecond)
}

// length draws how long a fault lasts.
func (o *occasion) length() time.Duration {
	const steps = 64
	longest := time.Duration(o.Lasts) >> o.dice.roll(3)
	length := longest / steps * time.Duration(steps-o.dice.roll(steps*3/4))
	return max(length.Truncate(time.Millisecond), time.Millisecond)
}

func (o *occasion) drop(p *engine.Operation)   { o.strikeMessage("loss", 0, p) }
func (o *occasion) delay(p *engine.Operation)  { o.strikeMessage("delay", o.length(), p) }
func (o *occasion) stray(p *engine.Operation)  { o.strikeMessage("delay", o.longLength(), p) }
func (o *occasion) repeat(p *engine.Operation) { o.strikeMessage("duplicate", o.length(), p) }

// lag delays a message if its type has never made its receiver send anything. Nobody waits for such a message, so the
// protocol goes on to later steps, with which it may collide: a cleanup, a notification, the second phase of a commit.
func (o *occasion) lag(p *engine.Operation) {
	const examples = 3 // before these, an answer may only not have been seen yet
	if p.Fate != (simnet.Fate{}) || o.source.Times < examples || p.Peer >= len(o.sources) {
		return
	}
	answers := func(s *source) bool { return s.Operation == "message" && s.hasCause(o.source.In) }
	if !slices.ContainsFunc(o.sources[p.Peer], answers) {
		o.stray(p)
	}
}

func (o *occasion) restart(p *engine.Operation) {
	o.strikeAt(Entry{o.begins(p), time.Millisecond, Crash{[]sim.NodeID{o.source.Node}}})
}

func (o *occasion) crash(p *engine.Operation) {
	o.strikeAt(Entry{o.begins(p), o.length(), Crash{o.victims(o.source.Node)}})
}

// outlive lets messages arrive in the next life of their sender, which may have forgotten them.
func (o *occasion) outlive(p *engine.Operation) {
	if p.Fate == (simnet.Fate{}) {
		o.delay(p)
	}
	if o.passes > 0 {
		return
	}
	// The node must recover before its messages arrive, so nothing gets in the way of that.
	at := soon(p.Now)
	o.endCutAt(at - time.Microsecond)
	o.sparedUntil = at + 2*roundTrips
	o.strikeAt(Entry{at, time.Millisecond, Crash{[]sim.NodeID{o.source.Node}}})
}

func (o *occasion) interrupt(p *engine.Operation) {
	f := o.source.Place
	f.Then, f.Lasts = "crash", Duration(o.length())
	f.After = f.Operation != "point"
	// A crash after an operation on the disk takes effect at the next one that is watched, and a plain plan watches fewer.
	// A system call has no such lag.
	if o.Disks && !ability.Any(o.in.world, ability.CallSystem) {
		f.After = false
	}
	if !o.strikeHere(f, p) {
		o.crash(p) // the limit may allow this, since its time is known
	}
}

func (o *occasion) restartReceiver(p *engine.Operation) {
	r, receiver := o.rule, sim.NodeID(p.Peer)
	if !has(r.Nodes, receiver) {
		return
	}
	p.Done = append(p.Done, func(time.Duration) {
		arrives := r.in.world.LastFlight().Undelayed
		if arrives > 0 {
			r.strikeAt(Entry{soon(arrives), time.Millisecond, Crash{r.victims(receiver)}})
		}
	})
}

func (o *occasion) pause(p *engine.Operation) {
	at := o.begins(p)
	length := o.length()
	for _, node := range o.victims(o.source.Node) {
		o.strikeAt(Entry{at, length, Pause{node}})
	}
}

// roundTrips is about the time of two round trips in a healthy network.
const roundTrips = 3 * time.Millisecond

// begins draws when a fault begins: before the messages of the handler arrive, or while they are being answered.
func (o *occasion) begins(p *engine.Operation) time.Duration {
	if o.dice.roll(2) == 0 {
		return soon(p.Now)
	}
	return o.duringAnswers(p)
}

func (o *occasion) duringAnswers(p *engine.Operation) time.Duration {
	const steps = 300
	return soon(p.Now + roundTrips/steps*time.Duration(o.dice.roll(steps)))
}

func (o *occasion) pauseClient(p *engine.Operation) {
	o.strikeClient(p, func(name string) Fault { return ClientPause{name} })
}

func (o *occasion) cutClient(p *engine.Operation) {
	o.strikeClient(p, func(name string) Fault { return ClientCut{name} })
}

// strikeClient injects a fault into the other end of a message, if that is a client.
func (o *occasion) strikeClient(p *engine.Operation, fault func(name string) Fault) {
	w, peer := o.in.world, sim.NodeID(p.Peer)
	if p.Peer > len(o.in.nodes) && has(w.Clients(), peer) {
		o.strikeAt(Entry{soon(p.Now), o.length(), fault(w.Name(peer))})
	}
}
