package dynamo

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "dynamo.sloppyQuorum",
			Summary: "hints count towards the write quorum, although reads ask the home nodes only: a read misses an acknowledged write in spite of R + W > N",
			Source:  "DeCandia et al. 2007, section 4.6",
			FoundBy: []string{"siblings"},
			Needs:   []mistake.Setting{{Parameter: "quorums", Value: "strict"}},
			Plant:   func(r *Rules) { r.CountHint = func(bool) bool { return true } },
		},
		{
			ID:      "dynamo.lwwSkew",
			Summary: "timestamps are those of the wall clock only: a write loses to the older one that it should replace, if its coordinator's clock is behind",
			Source:  "Kingsbury, Jepsen: Cassandra, 2013",
			FoundBy: []string{"siblings", "convergence"},
			Needs:   []mistake.Setting{{Parameter: "conflicts", Value: "lww"}},
			Plant:   func(r *Rules) { r.Timestamp = func(wallClock, _ uint64) uint64 { return wallClock } },
		},
		{
			ID:      "dynamo.siblingExplosion",
			Summary: "a write ignores the context: it replaces nothing, and each one adds a sibling",
			Source:  "Riak documentation, Sibling Explosion",
			FoundBy: []string{"invariants", "siblings"},
			Plant:   func(r *Rules) { r.Replaced = func(_, _ Clock) Clock { return nil } },
		},
		{
			ID:      "dynamo.falseOverwrite",
			Summary: "a write replaces all that its coordinator has, as with a version vector for each version: siblings that the client has not seen are lost",
			Source:  "Preguiça et al., Dotted Version Vectors, 2010",
			FoundBy: []string{"siblings"},
			Plant:   func(r *Rules) { r.Replaced = Clock.join },
		},
		{
			ID:      "dynamo.tombstoneGC",
			Summary: "a node forgets deleted keys at once: the value comes back from a node that has not heard of the deletion",
			Source:  "Cassandra documentation, gc_grace_seconds",
			FoundBy: []string{"siblings"},
			Plant:   func(r *Rules) { r.Forget = func(_, _ Clock) bool { return true } },
		},
	}
}
