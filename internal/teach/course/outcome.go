package course

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/testverdict"
)

// An Outcome is the result of a check.
type Outcome struct {
	Verdict checkers.Verdict
	Held    []string // names of worlds
	Runs    uint64   // of all worlds, if they hold
	Failed  string   // what has failed, usually a world
	Report  string   // why; never empty unless all worlds hold
	Repro   string   // the file with the failing run, if a check has saved one
}

// What can fail before any world runs, besides the [Rules].
const (
	build = "the build"
	start = "the start of the test"
)

// Summary returns a line for each world that has passed, and one for what has failed.
func (o Outcome) Summary() (lines []string) {
	for _, world := range o.Held {
		lines = append(lines, fmt.Sprintf("passes in the world %q", world))
	}
	switch {
	case o.Verdict != checkers.Violated:
		return lines
	case o.Failed == Rules || o.Failed == build || o.Failed == start:
		return append(lines, "FAILS: "+o.Failed)
	}
	return append(lines, fmt.Sprintf("FAILS in the world %q", o.Failed))
}

var (
	worldBegins = regexp.MustCompile(`=== RUN +TestWorlds/([^/\s]+)\n`) // the learner's output may lack a newline
	seedsHold   = regexp.MustCompile(`(?m)^ +\w+\.go:\d+: (\d+) seeds hold: `)
	// testLines are those of go test, and those of a report that only help with other tests.
	testLines = regexp.MustCompile(`(?m)^(=== .*| *--- (PASS|FAIL): .*|FAIL(\s.*)?|PASS|ok\s+\S+\s+[\d.]+s|exit status \d+|` +
		` *(Run again|From seed|Debug|What if|Saved): .*| *Shrunk from .*| *The run has \d+ .*|` +
		` *\w+\.go:\d+: (shrinking: .*|.*, and is being shrunk; (?s:.*?)To repeat it: .*)|` +
		` *\w+\.go:\d+: [\d,]+ bytes that were printed .*|` +
		` *\w+\.go:\d+: (checked|not tested): .*|` + // about earlier runs of the world, which have held
		` *\w+\.go:\d+: (seed \d+ failed( \(run \d+\))?|\d+ (of \d+ )?seeds( hold:| so far,|, because of) .*))\n`)
	logPrefix   = regexp.MustCompile(`(?m)^    (\w+\.go:\d+: |    )`)
	blankLines  = regexp.MustCompile(`\n\s*\n`)
	hadFaults   = regexp.MustCompile(`Shrunk from [1-9]\d* (random )?fault`)
	faultsEnded = regexp.MustCompile(`fault injection stopped at \S+ for [^;\n]+; ((?:[^;\n]+; )?)` +
		`(\S+) later ([^;\n]+) still had not finished`)
	// stuck is the stack of a run that never ends, up to where the worlds have called the learner's code.
	stuck       = regexp.MustCompile(`(never ends:\n)\s*goroutine .*\n((?:.+\n.+\n)+?).+\n.*/worlds_test\.go:(?s:.*)`)
	noFaultsEnd = regexp.MustCompile(`(?m)^.* fault injection stops for .*\n`)
)

// These are reasons of the judge, with advice that is for the author of a test and not for a learner.
var (
	onlyAfterFaults = regexp.MustCompile(`unknown: no operation succeeded before the faults had ended.*`)
	nothingRead     = regexp.MustCompile(`unknown: the check \S+ has examined nothing: no read returned.*`)
)

// noFault is how a report says that its run has no fault.
const noFault = "No fault is needed: it fails on a healthy network."

// onlyTiming replaces noFault in a world that has faults. Its messages still take different times.
const onlyTiming = "No loss or crash is needed: the order and the timing of the steps below are enough."

// maxReportLines limits what a crash of the test prints, such as the stack of an endless recursion.
const maxReportLines = 70

// ReadOutcome returns the outcome of go test -v -failfast for the worlds. Its output has their names, and the report.
func ReadOutcome(output string, result testverdict.Result) Outcome {
	o, last := Outcome{Verdict: checkers.Violated}, output
	passed := !result.Failed
	// The worlds of a lesson test any solution that works, so if they have tested nothing, the solution is wrong.
	if result.Verdict == checkers.Unknown && result.Reason != "" && result.Reason != reason.Untested {
		o.Verdict = checkers.Unknown
	}
	for _, at := range worldBegins.FindAllStringSubmatchIndex(output, -1) {
		o.Held = append(o.Held, strings.ReplaceAll(output[at[2]:at[3]], "_", " "))
		last = output[at[1]:]
	}
	switch n := len(o.Held); {
	case passed && strings.Contains(output, "--- PASS: TestWorlds ") && !strings.Contains(output, "--- SKIP: "):
		o.Verdict, o.Runs = checkers.Holds, countRuns(output)
		return o
	case passed:
		return Outcome{Verdict: checkers.Unknown, Report: "go test has passed without running all worlds:\n\n" + output}
	case n > 0:
		o.Held, o.Failed = o.Held[:n-1], o.Held[n-1]
	case strings.Contains(output, "[build failed]") || strings.Contains(output, "[setup failed]"):
		o.Failed = build
	default:
		o.Failed = start
	}
	o.Report = Readable(last)
	if !strings.Contains(o.Report, "How it happened:") { // whose last steps matter most
		o.Report = prose.Abridge(o.Report, maxReportLines)
	}
	if o.Report == "" {
		o.Report = "The test has ended without a report. Does your code end the process?\n\n" + strings.TrimSpace(last)
	}
	return o
}

// countRuns adds up the runs that the worlds say have held.
func countRuns(output string) (runs uint64) {
	for _, found := range seedsHold.FindAllStringSubmatch(output, -1) {
		n, _ := strconv.ParseUint(found[1], 10, 64) // it has only digits
		runs += n
	}
	return runs
}

// Readable returns the output of a world for a learner. It doesn't speak of faults that the run does not have, nor of the
// Setup of the test.
func Readable(output string) string {
	report := logPrefix.ReplaceAllString(testLines.ReplaceAllString(output, ""), "")
	if strings.Contains(report, noFault) {
		report = faultsEnded.ReplaceAllString(report, "${1}$3 had not finished after waiting for $2")
		report = noFaultsEnd.ReplaceAllString(report, "")
	}
	if found := stuck.FindStringSubmatch(report); found != nil && !strings.Contains(found[2], "worlds_test.go") {
		report = stuck.ReplaceAllString(report, "$1$2")
	}
	// For a learner that is a wrong solution, and no weakness of the test.
	report = strings.Replace(report, "unknown: no operation of a client was ever answered, so nothing was tested",
		"No request of a client was ever answered.", 1)
	report = onlyAfterFaults.ReplaceAllString(report, "No request succeeded while there were faults.")
	report = nothingRead.ReplaceAllString(report, "No read returned what a write had written.")
	if hadFaults.MatchString(output) {
		report = strings.Replace(report, noFault, onlyTiming, 1)
	}
	report = audience.WithoutSetup(report)
	return strings.TrimSpace(blankLines.ReplaceAllString(report, "\n\n"))
}
