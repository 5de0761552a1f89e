package vet

import (
	"fmt"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
)

// A reason says what is wrong with an effect and what to do. The name of the
// object that causes it is put in.
type reason string

const (
	mapOrder     reason = "range over map %[1]s: iteration order is random; range over slices.Sorted(maps.Keys(%[1]s))"
	mapIterator  reason = "%s: iteration order is random; sort the result, for example with slices.Sorted"
	realClock    reason = "%s uses the real clock; use Now, Elapsed, NewTimer, After or Sleep of sim.Env or sim.Process"
	randomness   reason = "%s doesn't depend on the seed; use Rand of sim.Env or sim.Process"
	scheduling   reason = "%s leaves the order of events to Go's scheduler; use timers, messages or World.Go"
	sharedState  reason = "%s is for state shared between goroutines or runs; give each run its own state"
	keptState    reason = "assignment to package variable %s: its value is kept between runs; use a field of the node instead"
	realIO       reason = "%s accesses the real system; use Disk, Send or Log of sim.Env or sim.Process"
	setting      reason = "%s accesses the real system; use it only in the function that builds the world"
	machine      reason = "%s depends on the machine; make it a parameter of the scenario"
	addressValue reason = "%s: addresses differ from run to run; use a name or a number instead"
	unfollowed   reason = "%s" // not a finding: a call that is not examined
)

// An effect is a place in a function where a run would depend on more than its
// seed.
type effect struct {
	at     token.Pos
	what   string
	reason reason
}

func (e effect) String() string { return fmt.Sprintf(string(e.reason), e.what) }

// effects is the fact that other packages import about a function: what it
// does, itself or through the functions that it calls.
type effects struct{ All []distant }

func (*effects) AFact() {}

func (e *effects) String() string { return fmt.Sprint(e.All) }

// A distant effect is one of a function in another package.
type distant struct {
	What     string
	Reason   reason
	Function string // where it is
	Place    string // its file and line
}

// findEffects finds what each function of the package does itself, without what
// is allowed.
func (g *graph) findEffects(allowed *allowances) {
	for _, f := range g.functions {
		if f.body == nil {
			continue
		}
		all := slices.Concat(g.bannedIn(f), g.concurrencyIn(f))
		if !g.foreign() { // the map loops, caches, locks and messages of a library are usually harmless, and its users can't change them
			all = slices.Concat(all, g.mapOrderIn(f), g.globalsIn(f), g.addressesIn(f))
		}
		for _, e := range all {
			if !allowed.take(e.at) {
				f.effects = append(f.effects, e)
			}
		}
		f.effects = append(f.effects, g.unfollowedIn(f)...)
	}
}

// bannedIn finds the objects of the standard library that f must not use.
func (g *graph) bannedIn(f *function) []effect {
	var all []effect
	for _, m := range f.mentions {
		if name, reason, ok := banned(m.object); ok && (reason != sharedState || !g.foreign()) {
			all = append(all, effect{m.at.Pos(), name, reason})
		}
	}
	return all
}

// imported returns the effects of a function of another package.
func (g *graph) imported(object types.Object) []distant {
	f, ok := object.(*types.Func)
	if !ok || f.Pkg() == nil || f.Pkg() == g.pass.Pkg || returns(f.Signature(), verdictType) {
		return nil
	}
	var known effects
	g.pass.ImportObjectFact(f, &known)
	return known.All
}

// export records the effects of each declared function for other packages.
// Functions in simulated are left out: their effects are reported here.
func (g *graph) export(simulated map[*function]*function, allowed *allowances) {
	for _, f := range g.functions {
		if f.object == nil || f.test {
			continue
		}
		if all := g.reachable(f, simulated, allowed); len(all) > 0 {
			g.pass.ExportObjectFact(f.object, &effects{all})
		}
	}
}

// reachable returns the effects of f and of the functions that it calls: for
// each reason the nearest one.
func (g *graph) reachable(f *function, simulated map[*function]*function, allowed *allowances) []distant {
	if _, ok := simulated[f]; ok {
		return nil
	}
	var all []distant
	add := func(d distant) {
		if !slices.ContainsFunc(all, func(other distant) bool { return other.Reason == d.Reason }) {
			all = append(all, d)
		}
	}
	seen := map[*function]bool{f: true}
	for queue := []*function{f}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		for _, e := range at.effects {
			add(distant{e.what, e.reason, at.name, g.place(e.at)})
		}
		for _, m := range at.mentions {
			for _, d := range g.imported(m.object) {
				if d.Reason == unfollowed || !allowed.take(m.at.Pos()) {
					add(d)
				}
			}
		}
		for _, next := range g.next(at) {
			if _, ok := simulated[next]; !ok && !seen[next] {
				seen[next] = true
				queue = append(queue, next)
			}
		}
	}
	return all
}

// place returns the file and line of a position, the same on every machine.
func (g *graph) place(at token.Pos) string {
	p := g.pass.Fset.Position(at)
	return fmt.Sprintf("%s/%s:%d", g.pass.Pkg.Path(), filepath.Base(p.Filename), p.Line)
}
