package prose

import (
	"math"
	"strings"
	"testing"
	"time"
)

func TestTexts(t *testing.T) {
	for _, test := range []struct{ got, want string }{
		{Count(0, "run"), "0 runs"},
		{Count(1, "run"), "1 run"},
		{Count(1200, "run"), "1200 runs"},
		{LargeCount(1, "slow run"), "1 slow run"},
		{LargeCount(999, "run"), "999 runs"},
		{LargeCount(1000, "slow run"), "1,000 slow runs"},
		{LargeCount(-100_000, "run"), "-100,000 runs"},
		{LargeCount(uint64(math.MaxUint64), "run"), "18,446,744,073,709,551,615 runs"},
		{FirstLines("a\nb\nc", 2), "a\nb"},
		{FirstLines("a", 2), "a"},
		{Abridge("a\nb\nc", 3), "a\nb\nc"},
		{Abridge("a\nb\nc\nd", 3), "a\nb\n(2 more lines)"},
		{
			strings.Join(Wrap(strings.Fields("a fault that lasts extraordinarily long"), 12), "\n"),
			"a fault that\nlasts\nextraordinarily\nlong",
		},
		{Join([]time.Duration{time.Second, time.Minute}, " and "), "1s and 1m0s"},
		{FirstFew([]string{"a", "b"}, 2), "a, b"},
		{FirstFew([]string{"a", "b", "c"}, 2), "a, b and 1 more"},
		{Quote("a/b.json"), "a/b.json"},
		{Quote(""), "''"},
		{Quote("it's"), `'it'\''s'`},
	} {
		if test.got != test.want {
			t.Errorf("got %q, want %q", test.got, test.want)
		}
	}
}

func TestRateIsNeverRoundedToZero(t *testing.T) {
	for rate, want := range map[float64]string{
		0: "0", 0.0314: "0.031", 0.4: "0.40", 4.54: "4.5", 9.97: "10", 120.4: "120",
	} {
		if got := Rate(rate); got != want {
			t.Errorf("Rate(%v) = %s, want %s", rate, got, want)
		}
	}
}

func TestNameNodes(t *testing.T) {
	name := func(name string) string { return name }
	named, numbered := []string{"store", "node 2"}, []string{"node 1", "node 2"}
	for text, want := range map[string]string{
		"crash nodes 1, 2 when node 1 sends its 1st x": "crash store, node 2 when store sends its 1st x",
		"partition the servers into {1} | {2}":         "partition the servers into {store} | {node 2}",
		`pause node 2 at "node 1 is \" up" or node 12`: `pause node 2 at "node 1 is \" up" or node 12`,
	} {
		if got := NameNodes(text, named, name); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		if got := NameNodes(text, numbered, name); got != text {
			t.Errorf("got %s, want %s", got, text)
		}
	}
}
