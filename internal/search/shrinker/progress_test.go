package shrinker_test

import (
	"regexp"
	"strings"
	"testing"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
)

func TestShrinkAnnouncesTheFailureAndShowsProgress(t *testing.T) {
	var lines []string
	s := shrinker.Shrink{
		Scenario: counters(),
		Announce: func(r *runner.Result) { lines = append(lines, r.Violations[0].Kind) },
		Display:  progress.New(progress.Log(func(line string) { lines = append(lines, line) }), 0),
	}
	_, err := s.Run(t.Context(), violating(t, counters(), "few", 150)[0])
	if err != nil {
		t.Fatal(err)
	}
	want := regexp.MustCompile(`(?s)^few\nshrinking: 2 runs, \d+ faults? and .*\nshrinking: \d+ steps left$`)
	if !want.MatchString(strings.Join(lines, "\n")) {
		t.Errorf("got %q and at last %q", lines[:min(len(lines), 2)], lines[max(len(lines)-1, 0):])
	}
}
