package faults

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// React injects faults in reaction to what the servers do. Deep bugs lie around rare events, such as an election or a
// recovery, which a fault at a random time seldom meets, and hardly ever several times in a row.
//
// React needs no names. When it first sees a type of message, a point or a code location, it decides by Share and Pick
// whether to aim at it, and keeps to that for the whole run. Whether it strikes on one occasion is a choice, so without
// choices it does nothing. Each strike is an ordinary fault, and shrinking replaces React by those that matter.
//
// An occasion is a handler that sends a type of message, or passes a point or location. On selects some:
//
//   - "rare": the node has not lately done that for the same cause.
//   - "scarce": the cluster has done that far less often than what it does most.
//   - "broadcast": a rare message to several nodes that one of another server has caused, as when an election is won.
//   - "lull": any, if no node has been struck lately. That mostly hits a leader, which begins each exchange.
//   - "even": any, but those of a frequent type and cause so seldom that each such pair is struck about equally often.
//   - "unusual": likewise, with the square of that factor, which leaves little but elections and recoveries.
//   - "all": every one.
//
// Then says what happens:
//
//   - "loss", "delay" or "duplicate" of the messages. With "hold" they arrive at a later rare event of their receiver.
//   - "miss", "stray" or "overtake" for half of the messages: each is lost, late, or waits until its receiver has handled a
//     few others. "lag" delays those whose type gets no answer.
//   - "hide" drops single votes of each round, so that only one node sees a quorum, or all but one. It drops the messages of
//     periodic timers too, until the protocol is stuck.
//   - "crash" or "pause" of the node, or a "restart" within a millisecond. "interrupt" crashes it in the middle of its
//     handler, "outlive" restarts it and delays its messages, and "receiver" restarts the node that has just got one.
//   - "sleep" pauses one node at a time. Some of its last messages arrive only when it wakes, and it misses some that are
//     sent to it. With "nap", no message is late.
//   - "partition", "oneway" or "bridge" cut off the node, and "repartition" any minority. Each ends the previous cut.
//   - "sever" cuts the link of a message in its direction, and "clog" stalls it. "silence" cuts all links from its sender.
//   - "deafen" counts the messages between the servers for the time Lately, and then cuts all links to the busiest one.
//   - "pivot" lets only a bare quorum talk, and holds all other messages. At steps of the protocol it changes to a quorum
//     with one server in common, and gives clients a [Cue]. "topple" also restarts servers then.
//   - "strand" cuts off the node too, and lets the operator begin an [Action] at that moment.
//   - "clientpause" or "clientcut" of the client that sends or gets the message.
//   - "clientcrash" of one of the Clients, soon after it has invoked an operation. Rate is the share of those operations.
//   - "depose" cuts off the server that has answered a client, until another one answers. "blackout" crashes all Nodes after
//     an answer, and starts its server later by the time Lately. Rate is the share of the operations that succeed.
//   - "doubt" cuts off one of the Clients when it repeats a request that a server has taken and not answered.
//   - "rewind" sets a wall clock back, so that it shows at a message or timer what it has shown at an earlier one.
//   - With Disks: "kill", "writeerror", "readerror", "syncfailure", "diskfull", "reset" or "stall" at the operation.
//   - With Disks, and followed by a crash after some more writes: "tear" crashes a node just after a write to several
//     sectors, which needs a [PowerLoss] that tears. "shortwrite" fills the disk in the middle of a write, and "failwrite"
//     fails one. "unsync" kills a node just after a write, and the crash comes just before its next sync.
//   - "buggify" gives Rate to a Share of the alternatives of [sim.Env.Buggify].
//
// If Timeout is set, Lately and Lasts are meant for servers with about that timeout. They grow or shrink with it if the
// timers that the servers set show a longer or shorter one. The Zones of the first React of a plan hold for all.
type React struct {
	Then    Reaction       `json:"then" doc:"the reaction, such as partition, restart or delay; the documentation of faults.React has all"`
	On      Occasions      `json:"on" doc:"the occasions on which it may strike" range:"rare|scarce|broadcast|lull|even|unusual|all"`
	Share   choice.Rate    `json:"share" doc:"share of the types of message, points and code locations at which it aims"`
	Pick    int            `json:"pick,omitempty" doc:"each number picks other ones" range:"1..1000000000"`
	Rate    choice.Rate    `json:"rate" doc:"share of their occasions on which it strikes"`
	Lately  Duration       `json:"lately" doc:"the time after which something is rare again" range:"1ms..876000h"`
	Lasts   Duration       `json:"lasts" doc:"the longest time that a fault lasts, or that a message is late" range:"1ms..1h"`
	Nodes   []sim.NodeID   `json:"nodes" doc:"the servers to which it reacts"`
	Disks   bool           `json:"disks,omitempty" doc:"whether it reacts to operations on disks and to system calls, instead of messages and points"`
	MaxDown int            `json:"maxDown,omitempty" doc:"it never leaves more servers down, paused or partitioned from the others" range:"1..1000000"`
	Timeout Duration       `json:"timeout,omitempty" doc:"the timeout that lately and lasts are meant for; they are scaled if the timers of the servers show another one" range:"1ms..876000h"`
	Zones   [][]sim.NodeID `json:"zones,omitempty" doc:"groups of servers that are struck together"`
	Sides   bool           `json:"sides,omitempty" doc:"whether each client reaches only one side of its partitions"`
	Clients []string       `json:"clients,omitempty" doc:"the clients that the reactions clientcrash and doubt may strike"`
}

func (React) row() row {
	return row{
		id:        faultkind.React,
		family:    Machines,
		summary:   "faults of other kinds, which strike when a node does something rare",
		standsFor: "any of them at the worst moments",
		drawnBy:   "the styles of the mix",
		ofSearch:  true,
	}
}

// String implements [Fault].
func (f React) String() string {
	what := string(f.Then)
	if r := findReaction(f.Then); r != nil {
		what = r.text
	}
	where := "types of message and points"
	if f.Disks {
		where = "code locations"
	}
	switch f.Then {
	case ThenBuggify:
		return fmt.Sprintf("buggify %v of the alternatives at %v", f.Share, f.Rate)
	case ThenClientCrash:
		return fmt.Sprintf("crash %s, for up to %v, in %v of the operations", strings.Join(f.Clients, " or "), f.Lasts, f.Rate)
	case ThenDepose, ThenBlackout:
		return fmt.Sprintf("%s, for up to %v, after %v of the operations that succeed", what, f.Lasts, f.Rate)
	case ThenDoubt, ThenRewind:
		return fmt.Sprintf("%s, for up to %v", what, f.Lasts)
	case ThenDeafen:
		return fmt.Sprintf("%s, for %v, after watching for %v", what, f.Lasts, f.Lately)
	case ThenLoss, ThenMiss, ThenHide, ThenPivot, ThenTopple, ThenTear, ThenShortWrite, ThenFailWrite, ThenUnsync, ThenRestart,
		ThenReceiver,
		ThenWriteError, ThenReadError, ThenSyncFailure, ThenReset: // these have no length
	default:
		what += fmt.Sprintf(", for up to %v,", f.Lasts)
	}
	text := fmt.Sprintf("%s at %v of %s", what, f.Rate, occasions[f.On])
	if f.Share < choice.Always || f.Disks {
		text += fmt.Sprintf(", for %v of the %s", f.Share, where)
	}
	return text
}

// occasions describes the values of [React.On].
var occasions = map[Occasions]string{
	OnRare:      "the events that a node has not had lately",
	OnScarce:    "the events that are rare in the cluster",
	OnBroadcast: "the rare broadcasts, such as that of a new leader",
	OnLull:      "the events that follow a time without faults",
	OnEven:      "the events, with each type hit about equally often",
	OnUnusual:   "the unusual events, such as elections and recoveries",
	OnAll:       "all events",
}

func (f React) check(Shape) error {
	if findReaction(f.Then) != nil {
		return checkZones(f.Zones)
	}
	var names []string
	for _, r := range reactions {
		names = append(names, string(r.name))
	}
	return fmt.Errorf("then: %q: want one of %s", f.Then, strings.Join(names, ", "))
}

// injects reports whether the strikes are, or need, faults of a kind.
func (f React) injects(kind faultkind.ID) bool {
	r := findReaction(f.Then)
	return r != nil && slices.Contains(r.kinds, kind)
}

func (f React) exceedsMaxDown(s Shape) bool {
	return s.MaxDown > 0 && (f.MaxDown == 0 || f.MaxDown > s.MaxDown)
}

func (f React) within(s Shape) Fault {
	if f.exceedsMaxDown(s) {
		f.MaxDown = s.MaxDown
	}
	if s.MaxDelay >= time.Millisecond && f.injects(faultkind.Delay) {
		f.Lasts = min(f.Lasts, Duration(s.MaxDelay))
	}
	if s.MaxDelay > 0 && f.holdsUp() {
		f.Timeout = 0
	}
	return f
}

// holdsUp reports whether the strikes keep messages waiting in a way that the network does not cut short.
func (f React) holdsUp() bool { return f.Then == ThenClientPause || f.injects(faultkind.Stall) }

func (f React) longestDelay(time.Duration) time.Duration {
	switch {
	case !f.holdsUp():
		return 0
	case f.Timeout > 0: // its lengths may grow
		return sim.MaxTime
	default:
		return time.Duration(f.Lasts)
	}
}

func (f React) prepare(in *Injector) {
	if f.Disks {
		in.world.WatchDisks()
	}
}

func (f React) inject(in *Injector) func() {
	if in.reactor == nil {
		in.reactor = newReactor(in)
	}
	r := &rule{React: f, given: f, reaction: findReaction(f.Then), reactor: in.reactor, entry: in.current}
	in.effects[r.entry].begun = false // until it strikes
	switch f.Then {
	case ThenBuggify:
		return r.takeAlternatives()
	case ThenClientCrash:
		return r.crashInOperations()
	case ThenDepose:
		return r.deposeLeaders()
	case ThenBlackout:
		return r.blackOut()
	case ThenDoubt:
		return r.loseRetries()
	case ThenRewind:
		return r.rewindClocks()
	}
	in.reactor.add(r)
	return func() { in.reactor.remove(r) }
}

// A rule is a [React] that has begun.
type rule struct {
	React
	*reactor
	reaction *reaction
	entry    int // in the plan

	given   React         // before its lengths were scaled
	timeout time.Duration // to which they are scaled

	// A reaction whose strikes go on after their occasions sets follow, which is then called for all passes.
	follow func(s *source, p *engine.Operation)

	// What those reactions remember.
	sleeper sleeper
	rounds  rounds
	harmed  []harmedLog
}

// newDraw returns the choices of a rule that finds its occasions by itself, and not through the reactor.
func (r *rule) newDraw(subject string) *choice.Stream {
	return choice.NewStream(r.in.world.Choices(), watch.StrikeDomain, string(r.Then)+" "+strconv.Itoa(r.Pick)+subject)
}

// occasionBy makes the next of those choices. It returns nil unless the rule is to strike now.
func (r *rule) occasionBy(draw *choice.Stream) *occasion {
	// One answer decides all about a strike, so that shrinking keeps or removes it as a whole.
	answer := draw.N(uint64(choice.Always))
	if answer == 0 || answer < uint64(choice.Always-r.Rate) {
		return nil
	}
	return &occasion{rule: r, dice: dice{seed: choice.Seed(answer)}}
}

// aimsAt reports whether a name is among those that the rule has picked. That is a part of the plan, so that the same
// plan strikes in the same way with other seeds.
func (r *rule) aimsAt(name string) bool {
	topic := choice.NewTopic("react", name)
	return choice.Occurs(choice.Seed(r.Pick), &topic, 0, r.Share)
}

// appliesTo reports whether the rule may strike at a source of occasions.
func (r *rule) appliesTo(s *source, cause string) bool {
	if s.named() == r.Disks || !has(r.Nodes, s.Node) || !slices.Contains(r.reaction.at, s.op()) {
		return false
	}
	if s.In == "" {
		return r.aimsAt(s.Operation + " after " + cause)
	}
	return r.aimsAt(s.Operation + " " + s.In)
}

// rateAt returns how likely a strike is now, if the node has last done the same a while ago.
func (r *rule) rateAt(s *source, t *trigger, now, ago time.Duration) choice.Rate {
	const steps = 32
	lately := time.Duration(r.Lately)
	switch {
	case now < r.sparedUntil:
		return choice.Never
	case r.On == OnEven, r.On == OnUnusual:
		return r.evenRate(t, now)
	case r.On == OnScarce && !r.isScarce(s), r.On == OnLull && now-r.lastStrike < lately:
		return choice.Never
	case r.On != OnRare && r.On != OnBroadcast, ago >= lately:
		return r.Rate
	}
	// The square makes what is frequent count for little even in sum. Still a heartbeat is struck now and then, and
	// that sets off the rare events.
	rarity := int64(ago / (lately / steps))
	return choice.Rate(int64(r.Rate) * rarity * rarity / (steps * steps))
}

// takeAlternatives gives a rate to the alternatives of [sim.Env.Buggify] that the rule picks, when they are first offered.
func (r *rule) takeAlternatives() (heal func()) {
	in := r.in
	own := in.plan[r.entry]
	var heals []func()
	cancel := watch.AtOffers(in.world, func(name string) {
		if name == "" || !r.aimsAt(name) {
			return
		}
		fault := Buggify{name, r.Rate}
		heals = append(heals, fault.inject(in))
		in.effects[r.entry].begun = true
		r.strikes = append(r.strikes, strike{Entry: Entry{own.At, own.For, fault}})
	})
	return func() {
		cancel()
		for _, heal := range heals {
			heal()
		}
	}
}

// evenRate divides the rate by how often the cluster has had such an occasion in twice [React.Lately], on average.
func (r *rule) evenRate(t *trigger, now time.Duration) choice.Rate {
	if now < r.sleeper.until {
		return choice.Never
	}
	const whole = 1024
	lately := time.Duration(r.Lately)
	interval := (now - r.began + lately) / time.Duration(*t.inCluster)
	part := int64(min(interval/(2*lately/whole), whole))
	if r.On == OnUnusual {
		part = part * part / whole
	}
	return choice.Rate(int64(r.Rate) * part / whole)
}
