package watch

import (
	"slices"
	"strconv"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
)

// A search is unknown if its runs declare an invariant or a condition of Sometimes, and none reaches it. So a run that has
// not reached an optional one leaves it out. The runs of another world in the same search can still require it.

// MakeOptional names invariants and conditions of Sometimes that the world need not reach.
func (x *Examination) MakeOptional(names []string) {
	for _, name := range names {
		if !slices.Contains(x.optional, name) {
			x.optional = append(x.optional, name)
		}
	}
}

// Situations returns those of the world, without the optional ones that have never held.
func (x *Examination) Situations() []engine.Situation {
	return slices.DeleteFunc(x.world.Situations(), func(s engine.Situation) bool {
		return s.Held == 0 && slices.Contains(x.optional, s.Name)
	})
}

// excuseOptional removes the optional invariants that have examined nothing, and counts which optional names were reached.
func (x *Examination) excuseOptional(all *evidence.Evidence) {
	for _, name := range x.optional {
		isInvariant := func(item evidence.Item) bool {
			return item.What == evidence.InvariantRuns && item.Check == strconv.Quote(name)
		}
		all.Items = slices.DeleteFunc(all.Items, func(item evidence.Item) bool { return isInvariant(item) && item.Count == 0 })

		isChecked := slices.ContainsFunc(all.Items, isInvariant)
		hasHeld := slices.ContainsFunc(x.Situations(), func(s engine.Situation) bool { return s.Name == name })
		all.CountUse(evidence.Optional, name, isChecked || hasHeld)
	}
}
