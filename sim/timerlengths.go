package sim

import (
	"math/bits"
	"time"

	"seedbed.example/internal/base/friend"
)

// timerLengths tallies the timers that the servers set. The search takes the lengths of its faults from them.
//
// It uses medians, so a rare timer has no effect.
type timerLengths struct {
	all       lengthCounts
	postponed lengthCounts // were set again before they had fired, as an election timer is at each heartbeat
	repeated  lengthCounts // were set by the handler of a timer

	// Servers that count ticks, as those of etcd's Raft do, are silent until their first timeout.
	spoken  bool          // one has sent a message to another
	silence time.Duration // before that, if a periodic timer has ended it

	chain uint8 // of the timer that has fired last

	summary     friend.Timeouts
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

// A timer counts as periodic at the end of a chain of this length. Shorter ones are the timeouts of successive steps.
const periodicChain = 3

// inPeriodicTimer reports whether the running handler is that of a timer which keeps setting itself.
func (w *World) inPeriodicTimer() bool {
	return w.handled == "timer" && w.timerLengths.chain == periodicChain
}

// noteTimer is called before a server sets a timer for a duration.
func (w *World) noteTimer(t *timer, d time.Duration) {
	l := &w.timerLengths
	t.chain = 0
	if w.handled == "timer" {
		t.chain = min(l.chain+1, periodicChain)
	}

	if d < time.Millisecond { // it only yields, or waits for the disk
		return
	}
	l.all.add(d)
	if t.armed {
		l.postponed.add(d)
	} else if w.handled == "timer" {
		l.repeated.add(d)
	}
}

// noteFirstMessage is called when a server is the first to send something to another one.
func (w *World) noteFirstMessage(a *actor) {
	l := &w.timerLengths
	l.spoken = true
	if w.inPeriodicTimer() {
		l.silence = a.localNow() - a.booted
		l.summaryAt = 0
	}
}

// Timeouts returns what the timers of the servers have shown so far. It ignores those that are longer than the span, since no
// fault can make them fire: they belong to a background job, or wait for a server to be idle.
func (w friendWorld) Timeouts(span time.Duration) friend.Timeouts {
	l := &w.timerLengths
	if l.all.total > l.summaryAt || span != l.summarySpan {
		l.summary = l.summarize(span)
		l.summaryAt, l.summarySpan = l.all.total+l.all.total/4, span
	}
	return l.summary
}

func (l *timerLengths) summarize(span time.Duration) friend.Timeouts {
	all, postponed := l.all.upTo(span), l.postponed.upTo(span)
	if all.total == 0 {
		return friend.Timeouts{}
	}
	long := all.percentile(90).longest

	// A timer that is postponed again and again is a timeout itself.
	if postponed.total*8 >= all.total {
		timeout := postponed.percentile(50).longest
		return friend.Timeouts{Timer: timeout, Least: timeout, Most: 2 * max(long, timeout)}
	}

	// The first of several random timeouts is among the shortest.
	if l.silence > long {
		return friend.Timeouts{Timer: l.silence, Least: l.silence + l.silence/2, Most: 2 * l.silence}
	}

	// Otherwise the servers may count ticks, or compare clocks at each. Nobody knows how many a timeout takes.
	const fewestTicks, mostTicks = 3, 32
	usual := all.percentile(50)
	timeouts := friend.Timeouts{Timer: usual.longest, Least: usual.longest, Most: mostTicks * min(long, MaxTime/mostTicks)}
	repeats := l.repeated.classes[classOf(usual.longest)].count*4 >= usual.count
	if repeats && usual.shortest == usual.longest {
		timeouts.Least = fewestTicks * min(usual.longest, MaxTime/mostTicks)
	}
	return timeouts
}
