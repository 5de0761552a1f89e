//go:build linux && (long || slow)

package schedules

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestSearchMakesGoroutinesLateTogether(t *testing.T) {
	lasting := func(duration string) string {
		return `suspended with the whole process for ` + duration + `,\s+so \d+ goroutines are late together$`
	}
	b := build(t, "late")
	b.Args = []string{"-test.skip=TestCorrect"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 2000})
	for name, want := range map[string]string{
		"TestStarted":              lasting("16.384ms"),
		"TestShortWait":            lasting("1.024ms"),
		"TestAllOfMany":            `for 65.536ms,\s+so 500 goroutines are late together$`,
		"TestStaggeredTimers":      lasting("32.768ms"),
		"TestPool":                 lasting("32.768ms"),
		"TestMeasuredByThemselves": lasting("32.768ms"),

		// Here it is also enough to delay a goroutine for which the others wait.
		"TestBroadcast": lasting("65.536ms") + `|is delayed for`,
		"TestMonitor":   lasting("65.536ms") + `|is delayed for`,
	} {
		f := tests[name].Failure
		if f == nil {
			t.Errorf("%s: got no failure", name)
			continue
		}
		got := conditions(f)
		if !regexp.MustCompile(want).MatchString(got) || f.Unfinished || len(f.Schedule.Choices) > 2 {
			t.Errorf("%s: want %q and at most two choices, got:\n%s", name, want, got)
		}
		output, failed := runWith(t, b, name, f.Schedule)
		if !failed || !strings.Contains(output, "are late") {
			t.Errorf("%s does not fail with its schedule:\n%s%s", name, f.Schedule.Format(), output)
		}
	}
}

func TestSuspensionsSpareGenerousTimeouts(t *testing.T) {
	b := build(t, "late")
	b.Args = []string{"-test.run=TestCorrect"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 2000})
	for _, name := range []string{"TestCorrectGenerousWait", "TestCorrectGenerousTotal"} {
		if test := tests[name]; test.Failure != nil || test.Runs != 2000 {
			t.Errorf("got %+v with the failure %+v, want 2,000 runs without one", test, test.Failure)
		}
	}
}

func TestPausesOfManyGoroutinesShrinkToOneSuspension(t *testing.T) {
	search, failed := failingRun(t, build(t, "late"), "TestShortWait", OfProcess, 1)
	natural, err := search.shrinker(t.Context(), failed, shrinkBudget).naturalRun()
	if err != nil {
		t.Fatal(err)
	}

	// Each goroutine pauses for 2 ms at its first scheduling point, unless that is a go statement of the test.
	r := search.request(failed.Seed, listed)
	r.keep = mostEvents
	test := natural.events[slices.IndexFunc(natural.events, func(e event) bool { return e.kind == zero+delay })].goroutine
	for _, e := range natural.events {
		if e.kind == zero+delay && e.index == 0 && e.goroutine != test {
			r.schedule.Choices = append(r.schedule.Choices, Choice{goroutine: e.goroutine, kind: delay, answer: 13})
		}
	}
	paused, err := search.run(t.Context(), r, false)
	if err != nil || !paused.testFailed() {
		t.Fatalf("with %d pauses: got %+v, %v, want a failure", len(r.schedule.Choices), paused, err)
	}
	left := search.shrinker(t.Context(), paused, shrinkBudget).shrink(paused.choices())
	if len(left) != 1 || !left[0].suspends() {
		t.Errorf("got %+v, want one suspension", left)
	}
}

func TestRunWithASuspensionKeepsTheLimitOfDelays(t *testing.T) {
	b := build(t, "late")
	suspended := 0
	for seed := range uint64(200) {
		r := request{test: "TestCorrectGenerousTotal", draw: seeds, keep: mostEvents, limit: stuckAfter}
		r.schedule = Schedule{Seed: seed, Bubble: OfProcess, start: usualStart(), timeout: defaultTimeout}
		found, err := b.run(t.Context(), r.withRounds(round{Seed: seed}))
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(found.choices(), Choice.suspends) {
			continue
		}
		suspended++
		var total time.Duration
		for _, c := range found.choices() {
			total += c.pause()
		}
		if total > 100*time.Millisecond {
			t.Errorf("the delays of seed %d take %v", seed, total)
		}
	}
	if suspended == 0 {
		t.Error("no seed has a suspension")
	}
}
