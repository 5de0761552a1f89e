package crdt

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "crdt.mergeNotCommutative",
			Summary: "of two writes with the same time a merge keeps the one that it has: replicas that have received the same updates stay different",
			Source:  "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, 2011, section 3.2",
			FoundBy: []string{"convergence"},
			Plant:   func(r *Rules) { r.Newer = func(s, other Stamp) bool { return s.Time > other.Time } },
		},
		{
			ID:      "crdt.countedTwice",
			Summary: "a merge adds up the counts of a replica: each exchange counts them again",
			Source:  "Shapiro et al. 2011, section 3.1",
			FoundBy: []string{"convergence", "conservation"},
			Plant:   func(r *Rules) { r.MergeCounts = func(a, b uint64) uint64 { return a + b } },
		},
		{
			ID:      "crdt.removeUnseen",
			Summary: "a removal applies to the element, not to the additions that were seen: it also removes what another replica has added at the same time",
			Source:  "Shapiro et al. 2011, section 3.3: the 2P-Set, in place of the OR-Set",
			FoundBy: []string{"effects"},
			Plant:   func(r *Rules) { r.Removal = func(_ Tag, element string) string { return element } },
		},
	}
}
