package isolation

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// The model and this package each have a faster way than ParseSteps for the texts of transactions.
func TestStepsAreThoseOfParseSteps(t *testing.T) {
	model, _ := models.Find("transactions")
	part := rapid.SampledFrom([]string{"r x", "w y 1", "append z 2", ", ", ", ", " ", ",", "[", "r", "w ", "append "})
	rapid.Check(t, func(t *rapid.T) {
		for range 50 {
			text := strings.Join(rapid.SliceOfN(part, 0, 5).Draw(t, "parts"), "")
			want, err := history.ParseSteps(text)
			var h history.History
			h.Invoke(0, 0, history.Input{F: history.Txn, Value: text})
			valid := err == nil && !slices.ContainsFunc(want, func(s history.Step) bool { return s.Found })
			if err := model.Accepts(&h); (err == nil) != valid {
				t.Fatalf("the model says %v about %q", err, text)
			}
			if err != nil {
				continue
			}
			var keys []string
			var got []history.Step
			number := func(key string) int32 { keys = append(keys, key); return int32(len(keys) - 1) }
			for _, s := range appendSteps(nil, text, number) {
				got = append(got, history.Step{F: s.f, Key: keys[s.object], Value: text[s.begin:s.end], Found: s.found})
			}
			if !slices.Equal(got, want) {
				t.Fatalf("got %v, want %v for %q", got, want, text)
			}
		}
	})
}
