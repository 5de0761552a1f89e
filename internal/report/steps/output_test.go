package steps

import (
	"strings"
	"testing"
)

func TestHugeLineIsLimited(t *testing.T) {
	got := LimitLine("dump: " + strings.Repeat("x", 20_000_000-len("dump: ")))
	if len(got) > 40<<10 || !strings.HasPrefix(got, "dump: xxx") || !strings.HasSuffix(got, "x… (20,000,000 bytes in all)") {
		t.Errorf("got %d bytes that end with %q", len(got), got[len(got)-40:])
	}
}
