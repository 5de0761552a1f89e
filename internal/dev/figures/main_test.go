package main

import "testing"

func TestMergeReplacesAndAddsRows(t *testing.T) {
	old := "| mistake | runs |\n|---|---|\n| a | 1 |\n| a | 2 |\n| b | 3 |\n\nMeasured.\n"
	new := "| mistake | seeds |\n|---|---|\n| c | 7 |\n| a | 5 |\n| c | 8 |\n"
	want := "| mistake | seeds |\n|---|---|\n| a | 5 |\n| b | 3 |\n| c | 7 |\n| c | 8 |\n\nMeasured.\n"
	if got := merge(old, new); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}
