package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// fits reports whether a world has the servers and allows the faults that the style needs.
func (s *reactStyle) fits(a *Allowance) bool {
	return a.shape.Nodes >= s.servers && a.permitsReaction(s.needs)
}

// weightedStyles returns those styles that are allowed, each as often as its weight.
func weightedStyles(styles []reactStyle, a *Allowance) (weighted []*reactStyle) {
	for i := range styles {
		style := &styles[i]
		if style.fits(a) {
			weighted = append(weighted, slices.Repeat([]*reactStyle{style}, style.weight)...)
		}
	}
	return weighted
}

// drawExtras draws the generators that a run has besides the rules of its style.
func (s *reactStyle) drawExtras(d *choice.Stream) (generators []generator) {
	for _, extra := range append([][]generator{{buggified}}, s.extras...) {
		if d.N(2) == 1 {
			generators = append(generators, extra...)
		}
	}
	return generators
}

// reacting returns a generator of those rules that the shape allows. They last for the whole run.
func reacting(rules func(*draw) []React) generator {
	series := func(d *draw) (plan Plan) {
		if d.N(100) == 0 { // benign choices give no faults
			return nil
		}
		for _, f := range rules(d) {
			if d.allowed.permitsReaction(f.Then) {
				plan = append(plan, Entry{Fault: f})
			}
		}
		return plan
	}
	return generator{kind: faultkind.React, series: series, make: func(*draw) Fault { return nil }}
}

// react draws a rule for rare occasions.
func (d *draw) react(then Reaction) React {
	return React{
		Then: then, On: OnRare, Nodes: d.others(0), Pick: 1 + int(d.N(1_000_000)),
		Share: 35 * choice.Percent << d.N(2), Rate: choice.Always / 4 * choice.Rate(2+d.N(3)),
		Lately: d.partOfSpan(8 << d.N(3)), Lasts: d.partOfSpan(2 << d.N(3)),
	}
}

// reactToAll draws a rule that strikes on each of some occasions.
func (d *draw) reactToAll(then Reaction, on Occasions) React {
	f := d.react(then)
	f.On, f.Share, f.Rate = on, choice.Always, choice.Always
	return f
}

// inLulls draws a rule that sets off rare events, after the n-th part of the span without any strike.
func (d *draw) inLulls(then Reaction, n time.Duration) React {
	f := d.reactToAll(then, OnLull)
	f.Lately, f.Lasts = d.partOfSpan(n), d.partOfSpan(4)
	if then == ThenCrash || then == ThenPause { // these don't end with the next one
		f.Lasts = f.Lately
		f.Lately *= 2
	}
	return f
}

// lateMessages draws a rule that strikes at few messages, for up to the whole span.
func (d *draw) lateMessages(then Reaction) React {
	f := d.react(then)
	f.Share, f.Rate = choice.Always>>d.N(2), 10*choice.Percent<<d.N(3)
	f.Lately, f.Lasts = d.partOfSpan(64<<d.N(3)), d.partOfSpan(1<<d.N(4))
	return f
}

// among draws one of some values.
func among[T any](d *draw, values ...T) T { return values[d.N(uint64(len(values)))] }

// partOfSpan returns the n-th part of the fault phase, within the range of [React.Lasts].
func (d *draw) partOfSpan(n time.Duration) Duration {
	return Duration(min(max(round(d.shape.Span/n, time.Millisecond), time.Millisecond), time.Hour))
}

// withoutNames draws what a generator would aim at the names of [Shape.Kinds], [Shape.Points] or [Shape.Alternatives], if
// the shape lacks those. It is a [React], which learns them from the run.
func (g *generator) withoutNames(d *draw) Plan {
	s := d.shape
	if s.Connections || !d.allowed.permits(faultkind.React) { // the bytes of a connection have no types that it could learn
		return nil
	}
	var f React
	switch {
	case g.kind == faultkind.Point && len(s.Kinds)+len(s.Points) == 0:
		f = d.react(ThenInterrupt)
		f.Rate, f.Lasts = f.Rate/4, d.partOfSpan(among[time.Duration](d, 10, 100))
	case g.kind == faultkind.Mute && len(s.Kinds) == 0:
		f = d.reactToAll(ThenLoss, OnAll)
		f.Share, f.Nodes = 20*choice.Percent, []sim.NodeID{d.node()}
	case g.kind == faultkind.Buggify && len(s.Alternatives) == 0:
		f = d.reactToAll(ThenBuggify, OnAll)
		f.Share, f.Rate = choice.Always>>d.N(2), d.upTo(50*choice.Percent)
	default:
		return nil
	}
	if !d.allowed.permitsReaction(f.Then) || d.N(2) == 0 {
		return nil
	}
	if g.kind == faultkind.Mute {
		return Plan{{At: d.between(0, s.Span*9/10), For: d.length(), Fault: f}}
	}
	return Plan{{Fault: f}}
}
