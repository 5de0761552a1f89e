package primarybackup

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "primarybackup.ackBeforeReplicate",
			Summary: "the primary acknowledges an update before a backup has it: the update is lost if the primary fails",
			Source:  "Alsberg and Day 1976, on two-host resiliency: an update is acknowledged once a second host has it",
			FoundBy: []string{"invariants"},
			Plant:   func(r *Rules) { r.Enough = func(Mode, int, int) bool { return true } },
		},
		{
			ID:      "primarybackup.splitBrainFailover",
			Summary: "a backup promotes itself when it does not hear from the primary: there can be two primaries",
			Source:  "Jepsen: Redis (2013); 6.824 lab 2: that two servers never both think they are primary is what the view service is for",
			FoundBy: []string{"invariants"},
			Plant:   func(r *Rules) { r.OnlyViewServicePromotes = false },
		},
		{
			ID:      "primarybackup.hwTruncate",
			Summary: "a restarted replica truncates its log to its high watermark: acknowledged updates are lost if it becomes primary",
			Source:  "KIP-101, scenario 1",
			FoundBy: []string{"invariants"},
			Plant: func(r *Rules) {
				r.LogEndAfterRestart = func(highWatermark, last uint64) uint64 { return min(highWatermark, last) }
			},
		},
		{
			ID:      "primarybackup.viewBeforeAck",
			Summary: "the view service leaves a view that its primary has not acknowledged: it can promote a backup that lacks acknowledged updates",
			Source:  "6.824 lab 2, part A: the view service waits for the primary's acknowledgement",
			FoundBy: []string{"invariants"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "network"}},
			Plant:   func(r *Rules) { r.WaitForAcknowledgement = false },
		},
		{
			ID:      "primarybackup.staleView",
			Summary: "a backup accepts updates of older views: a replaced primary can still acknowledge updates",
			Source:  "PacificA (Lin et al., MSR-TR-2008-25): replicas refuse what carries an older configuration version",
			FoundBy: []string{"invariants", "linearizability"},
			Needs:   []mistake.Setting{{Parameter: "mode", Value: "semi-sync"}},
			Plant:   func(r *Rules) { r.AcceptsView = func(message, own uint64) bool { return message <= own } },
		},
		{
			ID:      "primarybackup.unaskedRead",
			Summary: "a primary answers reads without confirming that it is still primary: reads can return old values",
			Source:  "PacificA (Lin et al., MSR-TR-2008-25), on leases: an old and a new primary must not both process queries",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.ConfirmBeforeRead = false },
		},
	}
}
