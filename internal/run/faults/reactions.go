package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A reaction says what a [Reaction] does.
type reaction struct {
	name  Reaction
	text  string
	kinds []faultkind.ID // of fault that a shape must allow for it
	at    []opkind.ID    // the operations at which it strikes
	scope scope          // of a strike, if there are zones

	// strike is called for each pass of an occasion.
	strike func(o *occasion, p *engine.Operation)
}

// Groups of operations.
var (
	sent         = []opkind.ID{opkind.Message}
	nodeMessages = []opkind.ID{opkind.Message, opkind.Incoming}
	ownSteps     = slices.Concat(changes, outputs, []opkind.ID{opkind.Point})
)

var reactions = slices.Concat(messageReactions, stepReactions, diskReactions, callReactions)

var messageReactions = []reaction{
	{ThenLoss, "drop messages", []faultkind.ID{faultkind.Loss},
		nodeMessages, eachMessage, most((*occasion).drop)},
	{ThenDelay, "delay messages", []faultkind.ID{faultkind.Delay},
		nodeMessages, eachMessage, most((*occasion).delay)},
	{ThenHold, "hold messages until more rare events have passed", []faultkind.ID{faultkind.Delay},
		nodeMessages, eachMessage, most((*occasion).hold)},
	{ThenDuplicate, "repeat messages later", []faultkind.ID{faultkind.Duplicate, faultkind.Delay},
		nodeMessages, eachMessage, most((*occasion).repeat)},
	{ThenMiss, "drop single messages", []faultkind.ID{faultkind.Loss},
		nodeMessages, eachMessage, half((*occasion).drop)},
	{ThenStray, "delay single messages", []faultkind.ID{faultkind.Delay},
		nodeMessages, eachMessage, half((*occasion).stray)},
	{ThenOvertake, "let other messages overtake single ones", []faultkind.ID{faultkind.Delay},
		nodeMessages, eachMessage, half((*occasion).overtake)},
	{ThenLag, "delay the messages that get no answer", []faultkind.ID{faultkind.Delay},
		sent, eachMessage, (*occasion).lag},
	{ThenPivot, "let a bare quorum talk, and change it",
		[]faultkind.ID{faultkind.Partition, faultkind.Loss, faultkind.Delay, faultkind.Hold},
		sent, wholeZone, first((*occasion).beginPivots)},
	{ThenTopple, "let a bare quorum talk, and change it with restarts",
		[]faultkind.ID{faultkind.Partition, faultkind.Loss, faultkind.Delay, faultkind.Hold, faultkind.Crash},
		sent, wholeZone, first((*occasion).beginPivots)},
	{ThenHide, "hide the quorum of each round from some nodes", []faultkind.ID{faultkind.Loss},
		sent, wholeZone, first((*occasion).joinWave)},
}

var stepReactions = []reaction{
	{ThenRestart, "restart a node at once", []faultkind.ID{faultkind.Crash},
		ownSteps, eachServer, first((*occasion).restart)},
	{ThenCrash, "crash a node", []faultkind.ID{faultkind.Crash},
		ownSteps, wholeZone, first((*occasion).crash)},
	{ThenOutlive, "restart a node and delay its messages", []faultkind.ID{faultkind.Crash, faultkind.Delay},
		sent, eachMessage, (*occasion).outlive},
	{ThenInterrupt, "crash a node within a handler", []faultkind.ID{faultkind.Crash, faultkind.Point},
		ownSteps, eachServer, one((*occasion).interrupt)},
	{ThenReceiver, "restart the receiver", []faultkind.ID{faultkind.Crash},
		sent, eachServer, one((*occasion).restartReceiver)},
	{ThenPause, "pause a node", []faultkind.ID{faultkind.Pause},
		ownSteps, wholeZone, first((*occasion).pause)},
	{ThenSleep, "pause one node at a time, and drop or delay some of its messages",
		[]faultkind.ID{faultkind.Pause, faultkind.Loss, faultkind.Delay},
		sent, wholeZone, first((*occasion).sleep)},
	{ThenNap, "pause one node at a time, and drop some of its messages", []faultkind.ID{faultkind.Pause, faultkind.Loss},
		sent, wholeZone, first((*occasion).sleep)},
	{ThenPartition, "cut off a node", []faultkind.ID{faultkind.Partition},
		ownSteps, wholeZone, first((*occasion).partition)},
	{ThenRepartition, "partition the servers anew", []faultkind.ID{faultkind.Partition},
		ownSteps, wholeZone, first((*occasion).repartition)},
	{ThenOneWay, "cut off a node in one direction", []faultkind.ID{faultkind.OneWay},
		ownSteps, wholeZone, first((*occasion).oneWay)},
	{ThenBridge, "cut off a node from some others", []faultkind.ID{faultkind.Bridge},
		ownSteps, wholeZone, first((*occasion).bridge)},
	{ThenSilence, "let nobody hear a node", []faultkind.ID{faultkind.OneWay, faultkind.Loss},
		sent, wholeZone, (*occasion).silence},
	{ThenDeafen, "let the busiest server hear no other one", []faultkind.ID{faultkind.OneWay},
		sent, wholeZone, first((*occasion).deafen)},
	{ThenSever, "cut one direction of a link", []faultkind.ID{faultkind.OneWay, faultkind.Loss},
		sent, wholeZone, one((*occasion).sever)},
	{ThenClog, "stall one direction of a link", []faultkind.ID{faultkind.Clog, faultkind.Delay},
		sent, eachServer, one((*occasion).clog)},
	{ThenClientPause, "pause a client", []faultkind.ID{faultkind.ClientPause, faultkind.Pause, faultkind.Delay},
		nodeMessages, wholeZone, first((*occasion).pauseClient)},
	{ThenClientCut, "cut off a client", []faultkind.ID{faultkind.ClientCut, faultkind.Partition, faultkind.Loss},
		nodeMessages, wholeZone, first((*occasion).cutClient)},
	{ThenStrand, "cut off a node and let the operator begin an action", []faultkind.ID{faultkind.Partition, faultkind.Action},
		sent, wholeZone, first((*occasion).strand)},
	{ThenClientCrash, "crash a client in an operation", []faultkind.ID{faultkind.ClientCrash},
		nil, wholeZone, nil},
	{ThenDepose, "cut off the server that has answered until another one does", []faultkind.ID{faultkind.Partition, faultkind.OneWay},
		nil, wholeZone, nil},
	{ThenBlackout, "crash all servers together", []faultkind.ID{faultkind.Crash},
		nil, wholeZone, nil},
	{ThenDoubt, "cut off a client that repeats a request which a server has taken",
		[]faultkind.ID{faultkind.ClientCut, faultkind.Partition, faultkind.Loss},
		nil, wholeZone, nil},
	{ThenRewind, "set a wall clock back to a reading that its server has had", []faultkind.ID{faultkind.ClockJump},
		nil, wholeZone, nil},
	{ThenBuggify, "take rare code paths", []faultkind.ID{faultkind.Buggify},
		nil, wholeZone, nil},
}

// findReaction returns nil if there is none with that name.
func findReaction(name Reaction) *reaction {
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

func (o *occasion) drop(p *engine.Operation)   { o.strikeMessage(faultkind.Loss, 0, p) }
func (o *occasion) delay(p *engine.Operation)  { o.strikeMessage(faultkind.Delay, o.length(), p) }
func (o *occasion) stray(p *engine.Operation)  { o.strikeMessage(faultkind.Delay, o.longLength(), p) }
func (o *occasion) repeat(p *engine.Operation) { o.strikeMessage(faultkind.Duplicate, o.length(), p) }

// lag delays a message if its type has never made its receiver send anything. Nobody waits for such a message, so the
// protocol goes on to later steps, with which it may collide: a cleanup, a notification, the second phase of a commit.
func (o *occasion) lag(p *engine.Operation) {
	const examples = 3 // before these, an answer may only not have been seen yet
	if p.Fate != (simnet.Fate{}) || o.source.Times < examples || p.Peer >= len(o.sources) {
		return
	}
	answers := func(s *source) bool { return s.op() == opkind.Message && s.hasCause(o.source.In) }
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
	f.Then, f.Lasts = string(faultkind.Crash), Duration(o.length())
	f.After = f.op() != opkind.Point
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
