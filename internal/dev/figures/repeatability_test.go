package main

import "testing"

func TestDistinctResults(t *testing.T) {
	outputs := [][]printed{{{"maps", "1"}, {"select", "1"}}, {{"maps", "1"}, {"select", "2"}}, {{"maps", "1"}, {"select", "1"}}}
	if maps, selects := distinct(outputs, 0), distinct(outputs, 1); maps != 1 || selects != 2 {
		t.Errorf("got %d and %d, want 1 and 2", maps, selects)
	}
}
