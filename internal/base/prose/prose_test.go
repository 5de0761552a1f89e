package prose

import (
	"math"
	"strings"
	"testing"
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
		{Quote("a/b.json"), "a/b.json"},
		{Quote(""), "''"},
		{Quote("it's"), `'it'\''s'`},
	} {
		if test.got != test.want {
			t.Errorf("got %q, want %q", test.got, test.want)
		}
	}
}
