package cli

import (
	"strings"
	"testing"
	"testing/synctest"
)

// A lineChannel is a writer that sends what it gets.
type lineChannel chan string

func (c lineChannel) Write(p []byte) (int, error) {
	c <- string(p)
	return len(p), nil
}

func TestLongWorkShowsProgressInAPipe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		lines := make(lineChannel)
		a := &app{out: &out, rawOut: &out, err: lines, rawErr: lines}
		_, stop := a.showWork(t.Context(), "building")
		got := <-lines + <-lines
		stop()
		if got != "seedbed: building: 5s\nseedbed: building: 10s\n" || out.Len() > 0 {
			t.Errorf("got %q, and %q on the standard output", got, &out)
		}
	})
}
