package explain

import (
	"testing"
	"time"
)

// The difference of two times does not fit into an int of 32 bits. CI runs this test with GOARCH=386 too.
func TestLatestLineAmongThoseSecondsApart(t *testing.T) {
	var x explainer
	x.addLatest([]line{{Line: Line{At: 3 * time.Second}}, {Line: Line{At: 0}}}, 1)
	if len(x.lines) != 1 || x.lines[0].At != 3*time.Second {
		t.Errorf("got %v, want the line at 3s", x.lines)
	}
}
