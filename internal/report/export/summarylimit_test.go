//go:build long || slow

package export

import (
	"fmt"
	"strings"
	"testing"
)

func TestSummariesOfManyTestsFitOnGitHub(t *testing.T) {
	var file strings.Builder
	add := func(s Summary) { file.WriteString(s.After(int64(file.Len()), file.String)) }
	failure := func(test string, report int) Summary {
		found := SummedFailure{Violation: "lost", Runs: "Seed 1", Command: "repeat " + test, Report: test + strings.Repeat("!", report)}
		return Summary{Test: test, Failures: []SummedFailure{found}}
	}
	add(failure("huge", 2<<20))
	for range 1000 {
		add(Summary{Test: "passes", Verdict: strings.Repeat("x", 1000)})
	}
	for i := range 2000 {
		add(failure(fmt.Sprint("test", i), 10_000))
	}
	if file.Len() > 1<<20 {
		t.Errorf("the file has %d bytes", file.Len())
	}
	for text, want := range map[string]int{
		"repeat huge\n": 1, "huge!": 0, passesLeftOut: 1, "test0!": 1, "repeat test500\n": 1, "test500!": 0, failuresLeftOut: 1,
	} {
		if got := strings.Count(file.String(), text); got != want {
			t.Errorf("the file has %q %d times, want %d", text, got, want)
		}
	}
}
