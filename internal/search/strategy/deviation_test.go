package strategy

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/sim/choice"
)

// decision returns a choice among n whose answer was 0.
func decision(domain, subject string, index, n uint64) choicelog.Decision {
	return choicelog.Decision{Override: choice.Override{Key: choice.Key{Domain: domain, Subject: subject, Index: index}}, N: n}
}

func TestDeviationsAreInTheOrderOfChoices(t *testing.T) {
	choices := []choicelog.Decision{
		decision("rand", "node 1 jitter", 0, 100),
		decision("network loss", "1->2 Vote", 0, 1000),
		decision("network latency", "1->2 Vote", 0, 1000),
		decision("network loss", "1->3 Vote", 0, 1000),
		decision("network loss", "4->1 Ask", 0, 1000), // from a client
		decision("network loss", "1->4 Reply", 0, 1000),
		decision("disk crash", "node 1 log", 0, 3),
		decision("disk crash", "node 1 log", 1, 1),
		decision("network loss", "1->2 Vote", 1, 1000),
		decision("core", "nodes", 0, 3),
		decision("network loss", "2->1 Vote", 0, 2),
	}
	var got []string
	last := position(-1)
	for at, d := range deviations(choices, []string{"network loss", "disk crash", CrashDomain}, 3) {
		if at < last {
			t.Errorf("position %d comes after %d", at, last)
		}
		last = at
		if d.crash != nil {
			got = append(got, d.crash.String())
		} else {
			got = append(got, fmt.Sprintf("%v = %d", d.answer.Key, d.answer.Value))
		}
	}
	want := []string{
		"crash node 1 for 100ms when node 1 sends its 1st Vote",
		"network loss, 1->2 Vote, #0 = 999",
		"crash node 1 for 100ms when node 1 sends its 2nd Vote",
		"network loss, 1->3 Vote, #0 = 999",
		"crash node 1 for 100ms when node 1 sends its 1st Reply",
		"disk crash, node 1 log, #0 = 1",
		"disk crash, node 1 log, #0 = 2",
		"crash node 1 for 100ms when node 1 sends its 3rd Vote",
		"network loss, 1->2 Vote, #1 = 999",
		"network loss, 2->1 Vote, #0 = 1",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
