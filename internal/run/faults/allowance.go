package faults

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
)

// An Allowance says which faults a test allows: those that its profile draws or that it requests, without the effects that
// it excludes, and within its limits.
type Allowance struct {
	profile Profile
	shape   Shape

	// excludedBy has, for each kind that is excluded, the kind in [Shape.Without] that does so. Nothing ranges over it.
	excludedBy map[faultkind.ID]faultkind.ID

	// byName says that Without leaves only a few kinds. Those are meant, whatever their effects are.
	byName bool
}

// fewKinds is how many kinds a [Shape.Without] leaves at most if it is a way to name those, as with [KindsExcept].
const fewKinds = 16

// Allowance returns what the profile allows in a cluster of some shape.
func (p Profile) Allowance(s Shape) Allowance {
	a := Allowance{profile: p, shape: s}
	if len(s.Without) == 0 {
		return a
	}
	a.excludedBy = make(map[faultkind.ID]faultkind.ID, len(s.Without))
	for _, kind := range faultkind.Expand(s.Without) {
		a.excludedBy[kind] = kind
	}

	left := 0
	for i := range kinds {
		if !a.Excludes(kinds[i].id) && !onlyReacts(kinds[i].id) {
			left++
		}
	}
	a.byName = left <= fewKinds
	if a.byName {
		return a
	}
	for i := range kinds {
		k := &kinds[i]
		named := slices.IndexFunc(k.effects, func(effect faultkind.ID) bool { return a.excludedBy[effect] == effect })
		if named >= 0 && !a.Excludes(k.id) && !a.requests(k.id) {
			a.excludedBy[k.id] = k.effects[named]
		}
	}
	return a
}

// Excludes reports whether [Shape.Without] rules out one of some kinds of fault, by its name or by its effect.
func (a Allowance) Excludes(kinds ...faultkind.ID) bool {
	return slices.ContainsFunc(kinds, func(kind faultkind.ID) bool { return a.excludedBy[kind] != "" })
}

func (a *Allowance) requests(kind faultkind.ID) bool {
	return slices.Contains(a.shape.With, string(kind))
}

// permits reports whether a plan may have faults of a kind, if its profile has a generator for them.
func (a *Allowance) permits(kind faultkind.ID) bool {
	k := kindWithID(kind)
	switch {
	case a.excludedBy[kind] != "":
		return false
	case a.requests(kind):
		return true
	case k.relative != "":
		return a.excludedBy[k.relative] != k.relative
	default:
		return !k.onRequest
	}
}

// permitsReaction reports whether it permits all kinds of fault that a value of [React.Then] needs.
func (a *Allowance) permitsReaction(then Reaction) bool {
	return !slices.ContainsFunc(findReaction(then).kinds, func(kind faultkind.ID) bool { return !a.permits(kind) })
}

// permitsAtPoint reports whether a [Point] may have a value of Then.
func (a *Allowance) permitsAtPoint(then faultkind.ID) bool {
	// Points were asked for, and nothing that they could do. With system calls there are points that nobody has asked for.
	onlyPoints := a.byName && !a.shape.SystemCalls && !a.permits(faultkind.Crash) && !a.permits(faultkind.Kill) &&
		!a.permits(faultkind.Pause)
	return a.permits(then) || onlyPoints && !a.Excludes(faultkind.Point) && then != faultkind.Kill
}

// generates reports whether a generator takes part, whatever the fields of its faults are.
func (a *Allowance) generates(g *generator) bool {
	lacksTargets := g.needs != nil && !g.needs(a.shape)
	// There would be nothing to roll back.
	if lacksTargets || g.kind == faultkind.Rollback && a.excludedBy[faultkind.Upgrade] != "" {
		return false
	}
	if g.requested {
		return a.excludedBy[g.kind] == ""
	}
	return a.permits(g.kind)
}

// standsInFor has the kinds whose generators draw a reaction if the shape lacks names: see [generator.withoutNames].
var standsInFor = map[Reaction]faultkind.ID{
	ThenInterrupt: faultkind.Point, ThenLoss: faultkind.Mute, ThenBuggify: faultkind.Buggify,
}

// Allows reports whether the profile may draw faults of this kind, and the shape has the names in it. [Plan.Check] checks
// the limits.
func (a Allowance) Allows(fault Fault) bool {
	kind, s := KindOf(fault), a.shape
	drawn := a.profile.mix && a.permits(kind) // its styles have generators of their own
	drawn = drawn || slices.Contains(a.Kinds(), kind)
	switch f := fault.(type) {
	case React:
		replaced := standsInFor[f.Then]
		drawn = drawn || f.Then == ThenClientCrash && a.permits(kind) && slices.Contains(a.Kinds(), faultkind.ClientCrash)
		standsIn := slices.ContainsFunc(a.profile.generators, func(g generator) bool { return g.kind == replaced && a.generates(&g) })
		return (drawn || standsIn && a.permits(kind)) && f.check(s) == nil && a.permitsReaction(f.Then)
	case Place:
		return drawn && !a.Excludes(f.then())
	case Point:
		return drawn && a.exclusionOf(f) == "" && f.check(s) == nil
	case Buggify:
		return drawn && f.check(s) == nil
	case Action:
		return drawn && f.check(s) == nil
	case ClientCrash:
		return drawn && slices.Contains(s.Clients, f.Client)
	}
	return drawn
}

// exclusionOf returns the kind in [Shape.Without] that rules out what a fault does, or "". How the fault is aimed does not
// matter here, since shrinking changes that: it replaces a rate of losses by a place, for example.
func (a *Allowance) exclusionOf(fault Fault) faultkind.ID {
	if a.excludedBy == nil {
		return ""
	}
	if Waits(Entry{Fault: fault}) > 0 && a.Excludes(faultkind.Outage) { // it takes minutes too
		return a.excludedBy[faultkind.Outage]
	}
	effects := []faultkind.ID{KindOf(fault)}
	switch f := fault.(type) {
	case Point:
		if a.permitsAtPoint(f.then()) {
			return a.excludedBy[faultkind.Point]
		}
		effects = []faultkind.ID{f.then(), faultkind.Point}
	case Place:
		if interrupts(f.then()) {
			return a.exclusionOf(Point{Then: f.Then})
		}
		effects = []faultkind.ID{f.then()}
	case Outage:
		effects = []faultkind.ID{f.Then, faultkind.Outage}
	case React:
		if reaction := findReaction(f.Then); reaction != nil {
			effects = reaction.kinds
		}
	}
	for _, effect := range effects {
		if a.excludedBy[effect] != "" && !a.permitsAsPart(effect) {
			return a.excludedBy[effect]
		}
	}
	return ""
}

// interrupts reports whether a kind of fault stops a handler in the middle if it is aimed at an operation, as otherwise
// only a [Point] does.
func interrupts(kind faultkind.ID) bool {
	return kind == faultkind.Crash || kind == faultkind.Kill || kind == faultkind.Pause
}

// permitsAsPart reports whether a kind that is permitted consists of faults of another one. A test with only crash loops
// must survive each of their crashes.
func (a *Allowance) permitsAsPart(kind faultkind.ID) bool {
	return slices.ContainsFunc(kinds, func(k Kind) bool { return k.part == kind && a.permits(k.id) })
}

// Limit is [Limit], and also leaves out the entries that have an excluded effect.
func (a Allowance) Limit(p Plan) Plan {
	if a.excludedBy != nil {
		p = slices.DeleteFunc(slices.Clone(p), func(e Entry) bool { return a.exclusionOf(e.Fault) != "" })
	}
	return Limit(p, a.shape)
}

// CheckEffects returns an error if an entry of a plan has an effect that [Shape.Without] excludes. [Plan.Check] accepts
// such a plan, since a test may have one of its own.
func (a Allowance) CheckEffects(p Plan) error {
	for _, e := range p {
		name := string(a.exclusionOf(e.Fault))
		if name == "" {
			continue
		}
		if !slices.Contains(a.shape.Without, name) {
			name = faultkind.BadDisk
		}
		return fmt.Errorf("Setup.Without has %q, which excludes the fault \"%v\"", name, e)
	}
	return nil
}

// Expects reports whether a correct system can be expected to survive a plan that keeps the limits: it has no excluded
// effect, and skips no version. Profiles draw no other plans, but leaving out an upgrade can make one.
func (a Allowance) Expects(p Plan) bool { return !p.skipsVersion() && a.CheckEffects(p) == nil }
