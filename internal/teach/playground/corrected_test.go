package playground

import (
	"encoding/json"
	"testing"
)

// markedLines returns the steps of a page that have a mark.
func markedLines(t *testing.T, a *answer, mark string) (texts []string) {
	t.Helper()
	var page struct {
		Lines []struct{ Text, Brief, Mark string }
	}
	if err := json.Unmarshal(a.Page, &page); err != nil {
		t.Fatal(err)
	}
	for _, l := range page.Lines {
		switch {
		case l.Mark != mark:
		case l.Brief != "":
			texts = append(texts, l.Brief)
		default:
			texts = append(texts, l.Text)
		}
	}
	return texts
}

// markedSteps has the ends of the steps that must be marked in some variants: as the bug, and as what happens instead.
var markedSteps = map[string]struct{ bug, instead []string }{
	"raft.staleLeaderRead": {
		[]string{"node 1 answers the read from its own state"},
		[]string{"whether it still leads before it answers", `client 2 gets read x -> "B"`},
	},
	"quorum.noWriteBack": { // which acts in a client
		[]string{`client 2 returns "B" without writing it back`},
		[]string{"back to a quorum before it returns it", `client 2 gets read x -> "B"`},
	},
	"lsm.ackBeforeSync": { // and not the restart that finds nothing
		[]string{"acknowledges write 1 without fsync"},
		[]string{"and then acknowledges write 1", `client 2 gets read k1 -> "1.1"`},
	},
	"delivery.newProducerID": { // which acts at time 0
		[]string{"ID 88643, at record number 1", "ID 44958, at record number 1"},
		[]string{"ID 2, at record number 1", "ID 2, at record number 1"},
	},
	"service.retryStorm": {nil, []string{"and mean queue 2.3 in place of 56"}},
}
