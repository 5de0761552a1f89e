package console

import (
	"fmt"
	"strings"
	"testing"
)

func TestSieveKeepsWhatNodesDoNotPrint(t *testing.T) {
	var s sieve
	var want strings.Builder
	for run := range 1000 {
		portion := fmt.Sprintf("node %d starts\n", run%3)
		if run%100 == 0 {
			portion += "a rare election\n"
		}
		if run >= 500 && run < 520 {
			line := fmt.Sprintf("migration %d is applied\n", run)
			portion += line
			want.WriteString(line)
		}
		s.add(portion, run < 900)
	}
	if got := s.foreign(); got != want.String() {
		t.Errorf("got\n%swant\n%s", got, &want)
	}
}

func TestSieveKnowsNodesWhileAnotherTestRunsAllTheTime(t *testing.T) {
	var s sieve
	for run := range 1000 {
		s.add(fmt.Sprintf("node %d starts\n", run), true)
	}
	s.add(strings.Repeat("a step\n", 5000)+"the reason\n", true)
	want := strings.Repeat("a step\n", linesOfShape) + "the reason\n"
	if got := s.foreign(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
