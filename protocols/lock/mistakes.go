package lock

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "lock.noFence",
			Summary: "the resource accepts every token: a holder that was paused overwrites what the next holder has stored",
			Source:  "Kleppmann, How to do distributed locking, 2016",
			FoundBy: []string{"linearizability", "durability"},
			Plant:   func(r *Rules) { r.Accept = func(uint64, uint64) bool { return true } },
		},
		{
			ID:      "lock.forgottenGrant",
			Summary: "the lock server keeps grants in memory only: after a restart it grants a lock that is still held",
			Source:  "Kleppmann 2016 and Sanfilippo, Is Redlock safe?, 2016",
			FoundBy: []string{"invariants", "linearizability", "liveness"},
			Plant:   func(r *Rules) { r.PersistGrants = false },
		},
		{
			ID:      "lock.loadsNotFenced",
			Summary: "only stores are fenced: an older holder stores a value after the next one has loaded, and loses it",
			Source:  "after Kleppmann 2016, whose example has no read",
			FoundBy: []string{"linearizability", "durability"},
			Needs:   []mistake.Setting{{Parameter: "keys", Value: "1"}},
			Plant:   func(r *Rules) { r.FenceLoads = false },
		},
	}
}
