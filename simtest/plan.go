package simtest

import (
	"fmt"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// Plan draws a plan of faults of these kinds, or of all kinds, for servers of this shape.
// The plans are those of the profile "mix", which [Run] has by default. They shrink towards
// fewer entries, and towards faults that affect fewer servers, begin earlier and end sooner.
// Under [Rapid], the plan of a failure is then shrunk as with Run.
// [seedbed.example/sim/faults.Inject] injects one, and its package declares the types Shape and Plan.
// If there are kinds, a plan has faults that react to the run only if "react" is among them, and
// those strike only with the other kinds.
//
// A plan keeps the limits of the shape if it is injected unchanged, and healed at the end of the span. Under Rapid, the
// network of the check then keeps Shape.MaxDelay for all messages; elsewhere only each single delay does.
// Nothing carries out an action but the property itself, so a plan has actions only if "action" is among the kinds.
func Plan(rt *rapid.T, shape faults.Shape, kinds ...string) faults.Plan {
	stated := faults.Profile{}.Allowance(shape)
	var wanted []faultkind.ID
	for _, kind := range kinds {
		wanted = append(wanted, faultkind.ID(kind))
	}
	wantsActions := slices.Contains(wanted, faultkind.Action)
	lacksActions := len(kinds) == 0 && len(shape.Actions) > 0
	chaos, _ := faults.FindProfile(faults.ProfileChaos)
	possible := append(chaos.Kinds(shape), faultkind.React, faultkind.ClientPause, faultkind.ClientCut)
	for _, kind := range wanted {
		if !slices.Contains(possible, kind) {
			rt.Fatalf("simtest.Plan: no fault %q is possible for %d servers: want some of %s",
				kind, shape.Nodes, strings.Join(faultkind.Names(possible...), ", "))
		}
	}
	switch {
	case len(kinds) == 0:
		wanted = possible
	case len(kinds) == 1 && wanted[0] == faultkind.React:
		rt.Fatalf(`simtest.Plan: "react" strikes only with the other kinds: want some too, such as "partition" and "crash"`)
	case slices.Contains(wanted, faultkind.React):
		shape.Without = slices.Concat(shape.Without, faults.KindsExcept(kinds...))
	case slices.Contains(wanted, faultkind.ClientPause) || slices.Contains(wanted, faultkind.ClientCut):
		rt.Fatalf(`simtest.Plan: only "react" pauses or cuts off clients: want it among the kinds`)
	default:
		shape.Without = append(slices.Clip(shape.Without), string(faultkind.React))
	}
	drawn := rapid.Custom(func(rt *rapid.T) printedPlan {
		// Most bugs need a series of faults that fit together, which independent entries hardly ever are. So one seed
		// gives the whole plan, and rapid only decides what is left of each entry.
		plan := faults.Plan{}
		for _, entry := range partOf(rt, mixedPlan(planSeed(rt), shape, wanted)) {
			if left, ok := leftOf(rt, entry); ok {
				plan = append(plan, left)
			}
		}
		if !wantsActions { // only now, since each entry has its draws in the files of saved failures
			plan = slices.DeleteFunc(plan, func(e faults.Entry) bool { return faults.KindOf(e.Fault) == faultkind.Action })
		}
		plan.Sort()
		return printedPlan{expectedPart(faults.Limit(plan, shape), stated)}
	}).Draw(rt, planLabel).Plan
	if hook, ok := planHooks.Load(streamOf(rt)); ok {
		return hook.(planHook)(drawnPlan{drawn, shape, lacksActions})
	}
	return drawn
}

const planLabel = "plan"

// expectedPart returns a plan without the entries that no correct system need survive. A profile draws none, but a simpler
// entry may have an effect that is excluded, and a part of a plan may skip a version.
func expectedPart(plan faults.Plan, allowed faults.Allowance) (kept faults.Plan) {
	if allowed.Expects(plan) {
		return plan
	}
	for _, entry := range plan {
		longer := append(kept, entry)
		if allowed.Expects(longer) {
			kept = longer
		}
	}
	return kept
}

// planSeed draws a seed bit by bit. Rapid prefers small numbers, which would give the same plans again and again, and it
// takes thousands of runs to shrink a large one.
func planSeed(rt *rapid.T) (seed choice.Seed) {
	const levels = 1 << maxBits
	for range 4 {
		seed = seed*levels + choice.Seed(uniform(rt, levels))
	}
	return seed
}

// mixedPlan returns the first plan with faults that the profile "mix" draws from a seed on, or none if that takes long.
func mixedPlan(seed choice.Seed, shape faults.Shape, kinds []faultkind.ID) faults.Plan {
	const tries = 20
	mix, _ := faults.FindProfile(faults.ProfileMix)
	unwanted := func(e faults.Entry) bool { return !slices.Contains(kinds, faults.KindOf(e.Fault)) }
	for i := range choice.Seed(tries) {
		plan := slices.DeleteFunc(mix.Draw(seed+i, shape), unwanted)
		if len(plan) > 0 {
			return plan
		}
	}
	return nil
}

// partOf draws a part of a plan, which is usually the whole. Without it, rapid would have to shrink a hundred entries one
// by one.
func partOf(rt *rapid.T, plan faults.Plan) faults.Plan {
	atMost := func(n int) int { // the larger of two numbers is rarely small
		return int(min(max(rapid.Uint64().Draw(rt, ""), rapid.Uint64().Draw(rt, "")), uint64(n)))
	}
	end := atMost(len(plan))
	return plan[end-atMost(end) : end]
}

// leftOf draws whether an entry stays, and how simple it is. In nine of ten draws it stays as it is. Shrinking tries
// the lowest numbers first.
func leftOf(rt *rapid.T, entry faults.Entry) (_ faults.Entry, stays bool) {
	switch rapid.Uint64().Draw(rt, "") {
	case 0:
		return entry, false
	case 1:
		return simplest(entry, func(faults.Entry) bool { return true }), true
	case 2:
		return simplest(entry, func(e faults.Entry) bool { return e.At == entry.At }), true
	case 3:
		return simplest(entry, func(e faults.Entry) bool { return e.At == entry.At && e.For == entry.For }), true
	}
	return entry, true
}

// simplest replaces an entry by a simpler one as long as there is one that is allowed.
func simplest(entry faults.Entry, allowed func(faults.Entry) bool) faults.Entry {
	for {
		simpler := faults.Simpler(entry)
		i := slices.IndexFunc(simpler, allowed)
		if i < 0 {
			return entry
		}
		entry = simpler[i]
	}
}

// A printedPlan is a plan that rapid logs in the format of [faults.Plan.String].
type printedPlan struct{ faults.Plan }

// GoString implements [fmt.GoStringer].
func (p printedPlan) GoString() string {
	if len(p.Plan) == 0 {
		return "no faults"
	}
	return fmt.Sprintf("\n    %s", indented(prose.Abridge(p.Plan.String(), maxPlanLines)))
}
