package main

import (
	"slices"
	"testing"
)

func TestPrintedLines(t *testing.T) {
	got := parsePrinted("maps: a: 00ff\n`select`: 1.5\nPASS\n")
	if want := []printed{{"maps: a", "00ff"}, {"`select`", "1.5"}}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
