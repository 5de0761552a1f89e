package store

import (
	"slices"
	"strings"
	"testing"
)

// What a saved hunt removes when it is opened has no influence on its results.
func FuzzReadResults(f *testing.F) {
	f.Add(`{"failure":{"seed":3,"afterRuns":4,"violations":[{"checker":"coin"}],"traceHash":"0000000000000001"}}` + "\n" + `{"unknown":5}` + "\n" + `{"runs":9}` + "\n" + `{"ru`)
	f.Add(`{"runs":9}` + "\n" + `{"unknown":5}` + "\n" + `{"runs":7}` + "\n" + `{"unknown":0}` + "\n")
	f.Fuzz(func(t *testing.T, text string) {
		var all, counted SavedHunt
		n, err := all.read(strings.NewReader(text), new(HuntSpec))
		if err != nil {
			return
		}
		if again, err := counted.read(strings.NewReader(text[:n]), new(HuntSpec)); err != nil || again != n {
			t.Fatalf("%d bytes, and then %d, %v", n, again, err)
		}
		if all.Runs != counted.Runs || len(all.Failures) != len(counted.Failures) || !slices.Equal(all.Unknown, counted.Unknown) {
			t.Errorf("%d runs, %d failures, unknown %v, and then %d runs, %d failures, unknown %v",
				all.Runs, len(all.Failures), all.Unknown, counted.Runs, len(counted.Failures), counted.Unknown)
		}
	})
}
