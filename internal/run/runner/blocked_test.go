//go:build long || slow

package runner

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/internal/plugin/life"
)

func TestStallBeginsWithTheWaitsInWhichReplicasDiffer(t *testing.T) {
	var idle []life.Wait
	for i := range 30 {
		idle = append(idle, life.Wait{Text: fmt.Sprint("at a select in idle", i), Goroutines: 1, Rank: 3})
	}
	with := func(wait life.Wait) []life.Wait { return append([]life.Wait{wait}, idle...) }
	loop := life.Wait{Text: "at a select in consensus", Goroutines: 1, Rank: 3}
	proxy := []life.Wait{{Text: "for a mutex in route\nthe mutex was locked", Goroutines: 2, Suspect: true}}

	different, common := describeBlocked([]blockedServer{{"a", with(loop)}, {"b", idle}, {"c", with(loop)}, {"proxy", proxy}})
	want := "Blocked goroutines of a and c, unlike b:\n  1 goroutine waits at a select in consensus\n"
	if different != want {
		t.Errorf("got\n%swant\n%s", different, want)
	}
	want = "Blocked goroutines of proxy:\n  2 goroutines wait for a mutex in route\n    the mutex was locked\nBlocked goroutines of a, b and c:\n"
	if !strings.HasPrefix(common, want) || !strings.HasSuffix(common, "idle3\n  (and 26 more places without a mutex or a request)\n") {
		t.Errorf("got\n%s", common)
	}
}
