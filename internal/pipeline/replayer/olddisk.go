package replayer

import (
	"slices"
	"time"

	"seedbed.example/internal/pipeline/store"
	"seedbed.example/sim/faults"
)

// oldDiskStates returns what the disk of the saved run could do under its faults, and today's can't.
func (r savedRun) oldDiskStates(machines bool) (states []string) {
	if r.Versions.Disk >= store.DiskVersion {
		return nil
	}
	has := func(kinds ...string) bool {
		return slices.ContainsFunc(r.Plan, func(e faults.Entry) bool {
			return slices.Contains(kinds, faults.KindOf(e.Fault))
		})
	}
	crashes := has("crash", "crashloop", "point")
	if has("syncfailure") {
		states = append(states, "lose the data of a failed sync although its page was written again")
	}
	if has("powerloss") && crashes {
		states = append(states, "keep a write but lose an earlier one in the same sector, or an earlier truncation")
	}
	if machines && crashes {
		states = append(states, "lose a truncation or a change of a directory that the journal had committed")
	}
	if crashes && slices.ContainsFunc(r.Plan, func(e faults.Entry) bool { return e.At+e.For >= 30*time.Second }) {
		states = append(states, "lose data that was more than 30 seconds old")
	}
	if machines && has("diskfull") {
		states = append(states, "when full, refuse a growing truncation and an append within the last block, "+
			"but take writes into holes and mappings")
	}
	return states
}
