package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// A strikeLog has the ordinary faults that the [React] faults of a run have injected. A plan with these in place of them
// gives the same run. So a strike must do exactly what its entry would.
type strikeLog struct {
	strikes []strike
	downing []int        // those that may still keep a server down, if there is a limit for that
	downed  []sim.NodeID // the servers that any of those has ever kept down
	endCut  func()       // ends the latest cut between servers; nil before the first
	cut     int          // its index
}

// A strike is an entry with the times of the world. Most are aimed at one message, and these have no Fault, which would
// have to be allocated.
type strike struct {
	Entry
	place Place
}

func (s *strike) entry() Entry {
	if s.Fault != nil {
		return s.Entry
	}
	return Entry{At: s.At, Fault: s.place}
}

// PlainPlan returns the plan with each [React] replaced by the faults that it has injected so far.
func (in *Injector) PlainPlan() Plan {
	if in.reactor == nil {
		return in.given
	}
	plain := slices.DeleteFunc(slices.Clone(in.given), func(e Entry) bool { return KindOf(e.Fault) == faultkind.React })
	for i := range in.reactor.strikes {
		e := in.reactor.strikes[i].entry()
		e.At -= in.origin
		plain = append(plain, e)
	}
	plain.Sort()
	return plain
}

// soon returns when a fault begins that follows an operation. In a plan it would precede all other events of its time,
// and as a strike it follows them. So that time is one at which hardly anything else happens.
func soon(now time.Duration) time.Duration {
	return now.Truncate(time.Microsecond) + 3*time.Microsecond
}

// strikeAt injects an entry that begins in the future, unless too many servers would be down. It returns a function that
// ends the fault early, or nil.
func (r *rule) strikeAt(e Entry) (end func()) {
	e.At = r.afterHandlers(e)
	if !r.admit(e) {
		return nil
	}
	in, w := r.in, r.in.world
	r.strikes = append(r.strikes, strike{Entry: e})
	r.lastStrike = e.At
	for _, node := range e.crashes() {
		w.CrashAt(e.At, node) // scheduled ahead, so that it can interrupt a handler
	}
	active := new(activeFault)
	var noteEnd func()
	end = func() {
		if in.end(active) {
			noteEnd()
		}
	}
	w.At(e.At, func() {
		if in.healed {
			return
		}
		kind := KindOf(e.Fault)
		// Few drawn plans have these, so they would seem untested.
		if kind == faultkind.ClientPause || kind == faultkind.ClientCut || kind == faultkind.ClientCrash {
			in.count(kind)
		}
		in.current, in.ends = r.entry, e.At+e.For
		in.effects[r.entry].begun = true
		var event uint64
		event, noteEnd = in.note(kind, e)
		active.heal = in.injectAs(event, e.Fault)
		in.active = append(in.active, active)
		w.At(e.At+e.For, end)
	})
	return end
}

// afterHandlers returns when an entry can begin. A handler that waits for its disk runs ahead of the world's time, so another
// node may already have got past the moment of a crash. In a plan that crash would have interrupted it.
func (r *rule) afterHandlers(e Entry) time.Duration {
	at := e.At
	for _, node := range e.crashes() {
		busyUntil := r.in.world.Actor(node).BusyUntil
		if busyUntil >= at {
			at = soon(busyUntil)
		}
	}
	return at
}

// replaceCut is strikeAt for a cut between servers. It ends the previous one, so that a majority can go on.
func (r *rule) replaceCut(e Entry) {
	if r.endCutAt(e.At - time.Microsecond) {
		r.cut = len(r.strikes)
		r.endCut = r.strikeAt(e)
	}
}

// endCutAt ends the latest cut by a time. It reports false if that cut has not even begun then.
func (r *reactor) endCutAt(until time.Duration) bool {
	if r.endCut == nil {
		return true
	}
	latest := &r.strikes[r.cut]
	if until <= latest.At {
		return false
	}
	if until < latest.At+latest.For {
		latest.For = until - latest.At
		r.in.world.At(until, r.endCut)
	}
	return true
}

// strikeHere injects a fault at the operation that is being announced, and reports whether the limit has allowed that.
func (r *rule) strikeHere(f Place, p *engine.Operation) bool {
	if !r.admit(Entry{At: r.began, Fault: f}) {
		return false
	}
	r.strikes = append(r.strikes, strike{Entry{At: r.began}, f})
	r.lastStrike = p.Now
	f.meet(r.in, r.entry, p)
	return true
}

// strikeMessage gives the message that is being announced a fate.
func (o *occasion) strikeMessage(kind faultkind.ID, by time.Duration, p *engine.Operation) {
	f := o.source.Place
	f.Then, f.By = string(kind), Duration(by)
	o.strikes = append(o.strikes, strike{Entry{At: o.began}, f})
	f.setFate(o.in, o.entry, p)
}

// admit reports whether the plain plan stays within [React.MaxDown] with e as the next strike, and if so counts it.
func (r *rule) admit(e Entry) bool {
	if r.MaxDown == 0 {
		return true
	}
	servers := len(r.in.nodes)
	victims := e.down(servers)
	if len(victims) == 0 {
		return true
	}
	now := r.in.world.Now()
	r.downing = slices.DeleteFunc(r.downing, func(i int) bool {
		return r.strikes[i].At < now && !r.strikes[i].entry().active(now)
	})
	plan := append(slices.Clone(r.in.plan), e)
	for _, i := range r.downing {
		plan = append(plan, r.strikes[i].entry())
	}
	if _, aimed := e.Fault.(Place); aimed { // in a plan it counts for the whole run, also beside the faults that are over
		plan = append(plan, Entry{Fault: Crash{r.downed}})
	}
	for _, other := range plan {
		overlaps := e.active(other.At) || len(other.turns()) > 0
		if overlaps && plan.checkDown(other, Shape{Nodes: servers, MaxDown: r.MaxDown}) != nil {
			return false
		}
	}
	r.downing = append(r.downing, len(r.strikes))
	for _, node := range victims {
		if !has(r.downed, node) {
			r.downed = append(r.downed, node)
		}
	}
	return true
}
