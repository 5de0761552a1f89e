package main

import (
	"slices"
	"testing"
	"time"
)

// failingAt returns a hunter in which these seeds fail, and each run takes a second on two cores.
func failingAt(failing ...uint64) hunter {
	return func(from, seeds uint64) (effort, error) {
		for n := uint64(1); n <= seeds; n++ {
			if slices.Contains(failing, from+n-1) {
				return effort{n, time.Duration(n) * time.Second, time.Duration(2*n) * time.Second}, nil
			}
		}
		return effort{}, nil
	}
}

func TestFailuresOfOtherBugsDoNotCount(t *testing.T) {
	got, err := firstFixedFailure(failingAt(5, 100, 103, 104, 109), failingAt(100, 103, 105), 100)
	if want := (effort{5, 5 * time.Second, 10 * time.Second}); got != want || err != nil {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
	if got, err := firstFixedFailure(failingAt(3), failingAt(3), 0); err == nil {
		t.Errorf("got %v, although the fix changes nothing", got)
	}
}

func TestPagesHaveThePatches(t *testing.T) {
	t.Chdir("../../..")
	var releases []release
	for _, b := range bugs {
		releases = append(releases, b.fixed())
	}
	for _, s := range systems {
		releases = append(releases, s.forStrictNames())
	}
	for _, r := range releases {
		if _, err := readPatch(r.patch); r.patch != "" && err != nil {
			t.Error(err)
		}
	}
	if diff, err := readPatch("known-bugs#The bugs"); err == nil {
		t.Errorf("got the patch of another section:\n%s", diff)
	}
}
