package explore_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
)

func TestRepeatedRunThatDoesNotHoldIsReported(t *testing.T) {
	release := make(chan struct{})
	defer close(release)
	for name, test := range map[string]struct {
		spoil func(w *sim.World, s *runner.Setup, cancel func())
		want  string // "" for no mismatch
	}{
		"the same": {func(*sim.World, *runner.Setup, func()) {}, ""},
		"no time":  {func(_ *sim.World, _ *runner.Setup, cancel func()) { cancel() }, ""},
		"stuck": {func(w *sim.World, _ *runner.Setup, _ func()) {
			w.At(time.Second, func() { <-release }) //seedbed:allow the run is to be stuck
		}, "has not returned"},
		"t.Fatal":    {func(*sim.World, *runner.Setup, func()) { runtime.Goexit() }, "ended its goroutine"},
		"impossible": {func(_ *sim.World, s *runner.Setup, _ func()) { s.Core = -1 }, "negative field"},
		"unknown": {func(_ *sim.World, s *runner.Setup, _ func()) {
			s.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Unknown, nil }
		}, "unknown: "},
	} {
		ctx, cancel := context.WithCancel(t.Context())
		repeating := false
		h := explore.Hunt{Seeds: 1, Workers: 1, Scenario: runner.New("twice", func(w *sim.World) runner.Setup {
			w.Serve("a", func(p *sim.Process) { p.Sleep(time.Hour) })
			setup := runner.Setup{Faults: "calm"}
			if repeating {
				test.spoil(w, &setup, cancel)
			}
			return setup
		})}
		report := run(t, h)

		repeating = true
		if name == "stuck" {
			h.StuckAfter = 50 * time.Millisecond
		}
		m, got := h.Repeat(ctx, report), ""
		switch {
		case m == nil:
		case m.Unknown != "":
			got = "unknown: " + m.Unknown
		default:
			got = fmt.Sprint(m.Err)
		}
		cancel()
		if !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
