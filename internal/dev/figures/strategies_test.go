package main

import "testing"

func TestMedianOfHunts(t *testing.T) {
	for want, found := range map[string][]uint64{"5": {9, 1, 5}, "9 (2 of 3)": {9, 1}, "> 500 (1 of 3)": {1}} {
		if got := medianOfHunts(found, 3, 500); got != want {
			t.Errorf("%v: %q, want %q", found, got, want)
		}
	}
}
