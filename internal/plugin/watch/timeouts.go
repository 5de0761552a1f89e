package watch

import (
	"math/bits"
	"time"

	"seedbed.example/internal/core/engine"
)

// Timeouts says how long the servers of a run wait before they give up on each other, as far as their timers show
// that. It is the zero value if they have set none.
type Timeouts struct {
	Timer       time.Duration // what was seen: the length of a timer, or of a series of ticks
	Least, Most time.Duration
}

// timerLengths is the observer that tallies the timers that the servers set. The search takes the lengths of its faults from them.
//
// It uses medians, so a rare timer has no effect.
type timerLengths struct {
	all       lengthCounts
	postponed lengthCounts // were set again before they had fired, as an election timer is at each heartbeat
	repeated  lengthCounts // were set by the handler of a timer

	// Servers that count ticks, as those of etcd's Raft do, are silent until their first timeout.
	silence     time.Duration // before one has first sent a message to another, if a periodic timer has ended it
	stopSilence func()        // ends the search for that message

	world *engine.World

	summary     Timeouts
	summaryAt   int           // the total of all at which summary is made anew
	summarySpan time.Duration // for which it was made
}

// lengthCounts is a histogram of durations, with one class for each power of two of milliseconds.
type lengthCounts struct {
	total   int
	classes [36]lengthClass
}

type lengthClass struct {
	count             int
	shortest, longest time.Duration
}

func classOf(d time.Duration) int { return min(bits.Len64(uint64(d/time.Millisecond)), 35) }

func (c *lengthCounts) add(d time.Duration) {
	class := &c.classes[classOf(d)]
	if class.count == 0 || d < class.shortest {
		class.shortest = d
	}
	class.longest = max(class.longest, d)
	class.count++
	c.total++
}

// upTo returns the histogram without the classes that begin beyond a limit.
func (c lengthCounts) upTo(limit time.Duration) lengthCounts {
	for i, class := range c.classes {
		if class.shortest > limit {
			c.total -= class.count
			c.classes[i] = lengthClass{}
		}
	}
	return c
}

// percentile returns the class that has a percentile of the durations.
func (c *lengthCounts) percentile(percent int) lengthClass {
	seen := 0
	for _, class := range c.classes {
		seen += class.count
		if seen*100 > c.total*percent {
			return class
		}
	}
	return lengthClass{}
}

func tallyTimers(w *engine.World) {
	l := &timerLengths{world: w}
	w.Attach(l)
	w.Observe(engine.TimerSet, l)
	l.stopSilence = w.Observe(engine.Sent, engine.ObserverFunc(l.noteMessage))
}

// Observe implements [engine.Observer] for a timer that is being set.
func (l *timerLengths) Observe(e engine.Event) {
	length := e.Time
	if e.Actor.Client != 0 || length < time.Millisecond { // then it only yields, or waits for the disk
		return
	}
	l.all.add(length)
	if e.Timer.Armed() {
		l.postponed.add(length)
	} else if l.world.InTimer() {
		l.repeated.add(length)
	}
}

// noteMessage looks for the first message from a server to another.
func (l *timerLengths) noteMessage(e engine.Event) {
	sender := e.Actor
	if sender.Client != 0 || l.world.Client(e.Packet.To) != 0 {
		return
	}
	l.stopSilence()
	if l.world.InPeriodicTimer() {
		l.silence = sender.LocalNow() - sender.Booted
		l.summaryAt = 0
	}
}

// TimeoutsOf returns what the timers of the servers have shown so far. It ignores those that are longer than the span, since no
// fault can make them fire: they belong to a background job, or wait for a server to be idle.
func TimeoutsOf(w *engine.World, span time.Duration) Timeouts {
	l := engine.Attached[timerLengths](w)
	if l.all.total > l.summaryAt || span != l.summarySpan {
		l.summary = l.summarize(span)
		l.summaryAt, l.summarySpan = l.all.total+l.all.total/4, span
	}
	return l.summary
}

func (l *timerLengths) summarize(span time.Duration) Timeouts {
	all, postponed := l.all.upTo(span), l.postponed.upTo(span)
	if all.total == 0 {
		return Timeouts{}
	}
	long := all.percentile(90).longest

	// A timer that is postponed again and again is a timeout itself.
	if postponed.total*8 >= all.total {
		timeout := postponed.percentile(50).longest
		return Timeouts{Timer: timeout, Least: timeout, Most: 2 * max(long, timeout)}
	}

	// The first of several random timeouts is among the shortest.
	if l.silence > long {
		return Timeouts{Timer: l.silence, Least: l.silence + l.silence/2, Most: 2 * l.silence}
	}

	// Otherwise the servers may count ticks, or compare clocks at each. Nobody knows how many a timeout takes.
	const fewestTicks, mostTicks = 3, 32
	usual := all.percentile(50)
	timeouts := Timeouts{Timer: usual.longest, Least: usual.longest, Most: mostTicks * min(long, engine.MaxTime/mostTicks)}
	repeats := l.repeated.classes[classOf(usual.longest)].count*4 >= usual.count
	if repeats && usual.shortest == usual.longest {
		timeouts.Least = fewestTicks * min(usual.longest, engine.MaxTime/mostTicks)
	}
	return timeouts
}
