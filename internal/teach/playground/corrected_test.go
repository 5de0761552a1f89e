package playground

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/teach/bundled"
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

func TestWithoutTheBugDiffersInTheBugAlone(t *testing.T) {
	known := bundled.All()
	for _, s := range known {
		for _, v := range startOf(s).variants {
			if v.id == correctVariant {
				continue
			}
			t.Run(s.ID+"/"+v.id, func(t *testing.T) {
				faulty := played(t, known, s.ID, v.id, v.solution...)
				e := faulty.stage().Corrected
				correct, err := try(t.Context(), known, e)
				if err != nil {
					t.Fatal(err)
				}
				stage := correct.stage()
				if stage.Outcome != "holds" || stage.Claim != faulty.stage().Claim || stage.Corrected != nil {
					t.Errorf("without the bug, the stage is %+v", stage)
				}
				values := maps.Clone(correct.Values)
				if v.mistake == "" {
					maps.Copy(values, v.parameters)
				}
				if v.linearizable {
					values["linearizable"] = "always"
				}
				if !maps.Equal(values, faulty.Values) || e.Script.NoCheckQuorum != v.noCheckQuorum {
					t.Errorf("with the bug: %v; without it: %v and %+v", faulty.Values, correct.Values, e.Script)
				}

				var with, without answer
				if err := with.run(t.Context(), known, faulty.Experiment); err != nil {
					t.Fatal(err)
				}
				if err := without.run(t.Context(), known, e); err != nil {
					t.Fatal(err)
				}
				bug, instead := markedLines(t, &with, "bug"), markedLines(t, &without, "instead")
				t.Logf("bug: %q\ninstead: %q", bug, instead)
				want, ok := markedSteps[v.mistake]
				if ok && !slices.EqualFunc(append(bug, instead...), append(want.bug, want.instead...), strings.HasSuffix) {
					t.Errorf("want steps that end in %q", want)
				}
				if len(bug) == 0 && v.mistake != "" && s.ID != "service" {
					t.Error("no step is marked as the bug")
				}
				if len(instead) == 0 {
					t.Error("the page does not say what the correct protocol does instead")
				}
			})
		}
	}
}
