package simtest

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
)

// debug repeats a run with a debugger on one start of a program, by default its last, if the test was asked to.
func (p *property) debug(t testing.TB, config scenarios.Config) {
	t.Helper()
	if p.settings.debug == "" || p.debugged {
		return
	}
	p.debugged = true
	name, start := p.settings.debug, 0
	if i := strings.LastIndexByte(name, ':'); i >= 0 {
		if n, err := strconv.Atoi(name[i+1:]); err == nil && n > 0 {
			name, start = name[:i], n
		}
	}
	run := func(start int) *scenarios.Result {
		t.Helper()
		ctx, _ := child.With(t.Context(), child.Options{New: true, Debug: name, DebugStart: start})
		result, err := explore.Run(ctx, p.scenario, config)
		if err != nil {
			t.Fatal(withKnownNames(err))
		}
		return result
	}
	starts := child.Of(run(0).World.Context()).Starts()
	switch {
	case len(starts) == 0:
		t.Fatalf("%s: the world has no Program. For other nodes, use dlv test", debugVariable)
	case starts[name] == 0:
		t.Fatalf("%s=%s: want one of the programs %s", debugVariable, name, strings.Join(slices.Sorted(maps.Keys(starts)), ", "))
	case start > starts[name]:
		t.Fatalf("%s=%s: want a start from 1 to %d", debugVariable, p.settings.debug, starts[name])
	case start == 0:
		start = starts[name]
	}
	t.Logf("debugging start %d of %d of %s", start, starts[name], name)
	run(start)
}

// debugLine returns the line of a report that says how to debug the program which a violation names first, or "".
// The command needs no seed, since the saved failure runs first.
func (p *property) debugLine(r *scenarios.Result) string {
	names := slices.Sorted(maps.Keys(child.Of(r.World.Context()).Starts()))
	if len(names) == 0 {
		return ""
	}
	chosen, first := names[0], len(r.Violations[0].Message)
	for _, name := range names {
		if at := strings.Index(r.Violations[0].Message, name+" "); at >= 0 && at < first {
			chosen, first = name, at
		}
	}
	return fmt.Sprintf("\nDebug:     %s=%s %s -timeout 0", debugVariable, quote(chosen), testCommand(p.test))
}
