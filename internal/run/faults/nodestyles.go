package faults

import (
	"time"

	"seedbed.example/sim/choice"
)

// These are the rules of the styles that only [nodeStyles] has. Their lengths are written as parts of the span, of which a
// sixteenth is one timeout: see [rule.fitLengths].

// everyNowAndThen draws a rule that strikes on all types of message, for up to the n-th part of the span.
func (d *draw) everyNowAndThen(then Reaction, on Occasions, n time.Duration) React {
	f := d.reactToAll(then, on)
	f.Lately, f.Lasts = d.partOfSpan(timeoutsInSpan), d.partOfSpan(n)
	if on == OnAll {
		f.Rate /= 8
	}
	return f
}

// evenly draws a rule whose faults last for up to twice the n-th part of the span, and follow each other about as often.
func (d *draw) evenly(then Reaction, on Occasions, percent choice.Rate, n time.Duration) React {
	f := d.reactToAll(then, on)
	f.Rate, f.Lately, f.Lasts = percent*choice.Percent, d.partOfSpan(n), d.partOfSpan(n/2)
	return f
}

// withStrays adds a few late or repeated messages to the rules in half of the runs.
func (d *draw) withStrays(then Reaction, rules ...React) []React {
	if d.N(2) == 0 {
		return rules
	}
	on := among(d, OnEven, OnUnusual)
	return append(rules, d.everyNowAndThen(then, on, among[time.Duration](d, 3, 8)))
}

// bridgesStyle keeps an old leader in touch with one node while the others elect a new one.
func bridgesStyle(d *draw) []React {
	cut := d.inLulls(d.partialCut(), among[time.Duration](d, 12, 12, 24))
	return d.withStrays(among(d, ThenDuplicate, ThenStray), cut)
}

// linksStyle cuts or stalls single links in one direction, so that two nodes disagree about a third.
func linksStyle(d *draw) []React {
	then := among(d, ThenSever, ThenClog)
	if !d.allowed.permitsReaction(then) {
		then = ThenSever
	}
	return d.withStrays(ThenStray, d.evenly(then, OnEven, 70, among[time.Duration](d, 12, 24, 48)))
}

// silencesStyle lets nobody hear the nodes that reach some steps of the protocol, while these still hear the others.
func silencesStyle(d *draw) []React {
	silence := d.evenly(ThenSilence, OnEven, 60, timeoutsInSpan)
	silence.Share, silence.Lasts = 50*choice.Percent, d.partOfSpan(among[time.Duration](d, 2, 3, 6))
	return []React{silence}
}

// sleepersStyle has one sleeper at a time, a few stray messages in the recovery, and little else.
func sleepersStyle(d *draw) []React {
	n := among[time.Duration](d, 6, 8, 8, 12)
	then := ThenSleep
	if !d.allowed.permitsReaction(then) || d.shape.MaxDelay > 0 { // no message could wait for the sleeper
		then = ThenNap
	}
	on := among(d, OnEven, OnEven, OnUnusual)
	rules := []React{d.evenly(then, on, among[choice.Rate](d, 60, 100), n)}

	if d.N(2) == 1 {
		rules = append(rules, d.evenly(ThenStray, OnUnusual, among[choice.Rate](d, 60, 100), n))
	}
	if d.N(3) > 0 {
		rules = append(rules, d.evenly(ThenMiss, OnUnusual, among[choice.Rate](d, 40, 80), n))
	}
	restart := among(d, "", "", "", ThenReceiver, ThenOutlive)
	switch restart {
	case ThenReceiver: // it ends at once, so it can be frequent
		rules = append(rules, d.evenly(restart, OnEven, 100, n<<d.N(2)))
	case ThenOutlive:
		rules = append(rules, d.evenly(restart, OnEven, among[choice.Rate](d, 25, 60), n))
	}
	return rules
}

// receiversStyle restarts nodes just after they have got a message, so that they forget what its sender relies on.
func receiversStyle(d *draw) []React {
	restart := d.everyNowAndThen(ThenReceiver, among(d, OnEven, OnUnusual), timeoutsInSpan)
	restart.Lately = d.partOfSpan(among[time.Duration](d, 16, 48))
	rules := []React{restart}
	lull := among(d, "", ThenCrash, ThenPartition, d.partialCut())
	if lull != "" {
		rules = append(rules, d.inLulls(lull, 24))
	}
	return rules
}

// disksStyle tears writes, and has many crashes besides. So it is not wasted on servers that use no disk.
func disksStyle(d *draw) []React {
	tear := d.reactToAll(ThenTear, OnAll)
	tear.Disks = true
	rules := []React{tear}
	if d.N(2) == 1 {
		rules = append(rules, d.inLulls(ThenCrash, among[time.Duration](d, 24, 48)))
	}
	then := among(d, ThenCrash, ThenCrash, ThenInterrupt, "")
	if then != "" {
		crash := d.everyNowAndThen(then, OnAll, among[time.Duration](d, 8, 48))
		crash.Disks = then == ThenInterrupt // between the steps in which a file is replaced
		rules = append(rules, crash)
	}
	return rules
}

// latecomersStyle only changes the order in which nodes get their messages, and lets the protocol run at full speed.
func latecomersStyle(d *draw) []React {
	overtake := d.evenly(ThenOvertake, among(d, OnEven, OnEven, OnAll), 100, 16<<(2*d.N(3)))
	overtake.Share, overtake.Lasts = among(d, choice.Always, 40*choice.Percent), d.partOfSpan(8<<(2*d.N(2)))
	lag := d.reactToAll(ThenLag, OnAll)
	lag.Lasts = d.partOfSpan(among[time.Duration](d, 8, 8, 16))
	return among(d, []React{overtake}, []React{lag}, []React{lag, overtake})
}

// roundsStyle is for protocols in which all nodes count votes. In others it drops heartbeats and retries.
func roundsStyle(d *draw) []React {
	hide := d.reactToAll(ThenHide, OnAll)
	hide.Lately = d.partOfSpan(timeoutsInSpan)
	return []React{hide}
}
