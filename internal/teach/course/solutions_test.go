//go:build slow

package course_test

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/internal/teach/course"
)

// Wrong and cheating solutions fail for the right reason, and correct ones that differ from ours hold. The tests of the
// lessons' own packages show that ours do.
func TestSolutions(t *testing.T) {
	var all []*variant
	for _, l := range course.Lessons() {
		variants, run, correct := readVariants(t, l), 0, 0
		all = append(all, variants...)
		for _, v := range variants {
			switch {
			case v.fails == "":
				correct++
			case v.fails != rules && v.name != skeleton:
				run++
			}
		}
		if run < 4 || correct < 1 || variants[0].name != skeleton {
			t.Errorf("%s has %d wrong solutions that fail in a world and %d correct ones: want the skeleton, 4 and 1",
				l.ID, run, correct)
		}
	}
	program := buildVariants(t, all)
	// The worlds that hold take most of the time, so each night another third of the solutions runs all their seeds.
	withAllSeeds := slow.Seeds(0, uint64(len(all)))
	for i, v := range all {
		t.Run(v.id(), func(t *testing.T) {
			// Every learner begins with the skeleton, so it always meets the worlds in their order.
			o := v.check(t, program, v.name == skeleton || slices.Contains(withAllSeeds, uint64(i)))
			if v.fails != "" && o.Failed != v.fails && doesTooLittle.MatchString(o.Report) {
				o = v.check(t, program, false) // an earlier world has refused it, and so must the one that is meant to
			}
			t.Logf("holds in %q, fails in %q:\n%s", o.Held, o.Failed, o.Report)
			if v.fails == "" {
				if o.Verdict != checkers.Holds {
					t.Error("want all worlds to hold")
				}
				return
			}
			if o.Verdict != checkers.Violated || o.Failed != v.fails {
				t.Fatalf("want it to fail in %q", v.fails)
			}
			if v.because == "" || !regexp.MustCompile("(?s)"+v.because).MatchString(o.Report) {
				t.Errorf("want a report that matches %q", v.because)
			}
			checkAgreement(t, o)
		})
	}
}

// doesTooLittle matches the report on a solution that leaves a world nothing to check.
var doesTooLittle = regexp.MustCompile(`^No (request succeeded while there were faults|read returned what a write had written)\.`)

// check does what learn check does. Without allSeeds it runs only the world that must fail, or for a correct solution a
// tenth of the seeds of each world.
func (v *variant) check(t *testing.T, program string, allSeeds bool) course.Outcome {
	broken, _, err := v.lesson.Inspect(v.dir)
	if err != nil {
		t.Fatal(err)
	}
	if len(broken) > 0 || v.fails == rules {
		return course.Outcome{Verdict: checkers.Violated, Failed: rules, Report: strings.Join(broken, "\n")}
	}
	test := exec.CommandContext(t.Context(), program, "-test.v", "-test.failfast")
	test.Dir, test.Env = v.dir, append(course.Environment(os.Environ(), 0), "VARIANT="+v.id())
	switch {
	case allSeeds:
	case v.fails == "":
		test.Args = append(test.Args, "-test.short")
	default:
		test.Args = append(test.Args, "-test.run=/^"+strings.ReplaceAll(v.fails, " ", "_")+"$")
	}
	output, err := test.CombinedOutput()
	return course.ReadOutcome(string(output), testverdict.Result{Failed: err != nil})
}

var faultless = regexp.MustCompile(
	`no fault|perfect|nothing fails|quiet|clocks agree|one proposer|two proposers|sold out|one after the other`)

// faultLine matches a fault among the steps of a report.
var faultLine = regexp.MustCompile(`(?m)(, from here on|, until fault injection stops| crashes)( \[.*)?$`)

// checkAgreement checks that a report agrees with itself, and with the name of its world, on whether there are faults.
func checkAgreement(t *testing.T, o course.Outcome) {
	t.Helper()
	listed, needless := faultLine.MatchString(o.Report), strings.Contains(o.Report, "No fault is needed")
	switch calm := faultless.MatchString(o.Failed); {
	case calm && listed:
		t.Error("the world has no faults, and the report lists some")
	case !calm && needless:
		t.Error("the world has faults, and the report says only that none is needed")
	case needless && regexp.MustCompile(`faults end|fault injection stop`).MatchString(o.Report):
		t.Error("the report says that there are no faults, and when they end")
	}
	if strings.Contains(o.Failed, "long") && strings.Contains(o.Report, "fault injection stops") {
		t.Error("the report says that the faults end, which an outage outlasts")
	}
	if regexp.MustCompile(`(?m)^(---|===|FAIL|checked: )|_test\.go:\d+: `).MatchString(o.Report) {
		t.Error("the report has lines of go test")
	}
	if regexp.MustCompile(`[^.]\bSetup\b`).MatchString(o.Report) { // a stack may have a method of that name
		t.Error("the report speaks of the Setup, which a learner does not have")
	}
}
