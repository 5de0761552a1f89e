package browser

import (
	"strings"
	"testing"
)

func TestSafeSettingsShowWhyTheRunIsSafe(t *testing.T) {
	const overlap = `client 1's write x "B" is acknowledged. That is after client 2's read x has begun`
	tab := openPlayground(t)
	for _, start := range []struct{ scenario, variant, instead, why string }{
		{"primarybackup", "async", overlap, "only when the backup has it"},
		{"primarybackup", "readsAny", `client 2 gets read x -> "B"`, "Only the primary answers"},
		{"quorum", "smallQuorums", overlap, "replica in common"},
	} {
		tab.set("#scenario", start.scenario)
		tab.set("#variant", start.variant)
		tab.press("#hint", "#solve")
		const deeds = "all('#deeds')[0].textContent"
		broken := tab.value(deeds)
		tab.press("#correct")
		tab.shows("#verdict", "Holds")
		tab.shows("#marked", start.instead)
		tab.shows("#why", start.why)
		if tab.value(deeds) == broken {
			t.Errorf("%s: both runs have the actions %q", start.variant, broken)
		}
		if marked := tab.value("all('#marked')[0].textContent"); strings.Count(marked, "At ") != 1 {
			t.Errorf("%s: want one event in %q", start.variant, marked)
		}
		tab.screenshot("safe-" + start.variant)
	}
	tab.inspect("safe")
}

func TestInsteadSaysThatTheUserHasNotSentAFinalRead(t *testing.T) {
	tab := openPlayground(t)
	tab.set("#scenario", "lock")
	tab.press("#hint", "#solve", "#correct")
	tab.shows("#marked", "resource refuses token 1", `read x -> "B", in the final check after the faults`)
}
