//go:build long || slow

package playground

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/teach/bundled"
)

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

func TestActionsKeepThePastAndNeverFailCorrectCode(t *testing.T) {
	known, done := bundled.All(), make(map[string]bool)
	for _, s := range known {
		for _, seed := range slow.Seeds(2, 30) {
			random, run := rand.New(rand.NewPCG(seed, uint64(len(s.ID)))), played(t, known, s.ID, correctVariant)
			for at := run.start.cursor; len(run.Actions) < 8; {
				at += time.Duration(1 + random.Int64N(int64([]time.Duration{ms, 10 * ms, 90 * ms}[random.IntN(3)])))
				a := anyAction(random, run, at)
				next := played(t, known, s.ID, correctVariant, append(slices.Clone(run.Actions), a)...)
				d := next.stage().Deeds[len(run.Actions)]
				if !slices.Equal(past(run, at), past(next, at)) || d.Missed != "" || next.Verdict != checkers.Holds {
					t.Fatalf("%s: the last of %+v changes the past, has no effect (%s), or fails: %v",
						s.ID, next.Actions, d.Missed, next.Violations)
				}
				run, done[a.Do] = next, true
			}
		}
	}
	if len(done) != len(verbs) {
		t.Errorf("only these were tried: %v", done)
	}
}

func TestEachStartHoldsAndBreaksAsItsHintSays(t *testing.T) {
	known := bundled.All()
	for _, s := range known {
		start := startOf(s)
		if !start.bundled {
			t.Errorf("%s has no start that fits it", s.ID)
			continue
		}
		for _, v := range start.variants {
			t.Run(s.ID+"/"+v.id, func(t *testing.T) {
				healthy := played(t, known, s.ID, v.id)
				shown := healthy.stage()
				if shown.Outcome != "holds" || shown.Variant != v.id || len(healthy.Result.Plan) > 0 {
					t.Fatalf("the start has the plan %v, and the stage %+v", healthy.Result.Plan, shown)
				}
				if healthy.Answered == 0 || healthy.Servers > 5 {
					t.Errorf("the start has %d answers and %d servers", healthy.Answered, healthy.Servers)
				}
				if start.latency > 0 && !inFlight(healthy, start.cursor) {
					t.Errorf("no message is in flight at %v, where the page opens", start.cursor)
				}
				if v.id == correctVariant {
					return
				}
				solved := played(t, known, s.ID, v.id, v.solution...)
				broken := solved.stage()
				if broken.Outcome != "broken" || broken.Why == "" || broken.Claim != shown.Claim {
					t.Errorf("the solution gives %v, and the stage %+v", solved.Violations, broken)
				}
				for i, d := range broken.Deeds {
					if d.Missed != "" || time.Duration(v.solution[i].At) < start.cursor {
						t.Errorf("%q has no effect (%s), or is before the cursor", d.Text, d.Missed)
					}
				}
				correct := played(t, known, s.ID, correctVariant, v.solution...)
				if correct.Verdict != checkers.Holds {
					t.Errorf("the solution also breaks the correct variant: %v", correct.Violations)
				}
				if correct.Script.ClaimOf = v.id; correct.stage().Claim != shown.Claim {
					t.Errorf("the correct variant claims %q, want %q", correct.stage().Claim, shown.Claim)
				}
			})
		}
	}
}
