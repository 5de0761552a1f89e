//go:build long || slow

package runpage_test

import (
	"strings"
	"testing"
)

func TestPageTellsWhatLedToTheViolation(t *testing.T) {
	for mistake, want := range map[string][]string{
		"raft.staleLeaderRead": {"fault partition", "role leader of term 1", "role leader of term 2", "invoke read x", "deliver Reply", "return"},
		"raft.commitOldTerm":   {"role leader of term 6", "deliver RequestVoteReply", "violation"},
		"saga.compLost":        {"note log asks shipping to hold 1 van for order 1.1", "crash", "deliver Publish"},
		"service.retryStorm":   {"invoke page", "deliver Request"},
	} {
		t.Run(mistake, func(t *testing.T) {
			r := replay(t, mistake)[0]
			for _, event := range want {
				if !strings.Contains(r.told(), event) {
					t.Errorf("the story has no %q:\n%s", event, r.told())
				}
			}
		})
	}
}
