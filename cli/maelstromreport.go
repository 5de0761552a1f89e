package cli

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/teach/maelstrom"
)

// A maelstromResult is what a [maelstromTest] has found.
type maelstromResult struct {
	test    *maelstromTest
	report  *explore.Report
	figures []maelstrom.Figures // of each run
	found   *firstFailure
	shown   *runner.Result // a recorded run, or nil
}

// measured reports whether there are figures that mean something.
func (r *maelstromResult) measured() bool { return r.found == nil && len(r.figures) > 0 }

// endedByTime reports whether runs are missing because they did not fit in the default time.
func (r *maelstromResult) endedByTime() bool {
	outOfTime := r.test.length > 0 && r.report.Wall() >= r.test.length
	return outOfTime && r.report.Runs < r.test.hunt.Seeds && r.report.Verdict() == checkers.Holds
}

// missed describes how the median run misses the target of a challenge.
func (r *maelstromResult) missed(c *maelstrom.Challenge) []string {
	if c == nil || !r.measured() {
		return nil
	}
	median, _ := maelstrom.Summarize(r.figures)
	return c.Missed(median)
}

func (r *maelstromResult) verdict() checkers.Verdict {
	if len(r.missed(r.test.challenge)) > 0 {
		return checkers.Violated
	}
	return r.report.Verdict()
}

// why returns the reason for a verdict other than "holds".
func (r *maelstromResult) why() string {
	if r.found == nil {
		return cmp.Or(strings.Join(r.missed(r.test.challenge), "; "), r.report.Reason())
	}
	first := r.report.Failures[0].Violations[0]
	if r.shown != nil && len(r.shown.Violations) > 0 { // the shrunk run, which the report is about
		first = r.shown.Violations[0]
	}
	return fmt.Sprintf("seed %d: %s: %s", r.found.Seed, first.Checker, first.Message)
}

// maelstromObject is a test as JSON.
type maelstromObject struct {
	huntObject
	Workload  string         `json:"workload"`            // its name
	MedianRun *figuresObject `json:"medianRun,omitempty"` // the median of each figure over the runs
	WorstRun  *figuresObject `json:"worstRun,omitempty"`  // the worst of each
	Story     []string       `json:"story,omitempty"`     // the lines of the report about the messages of the failure
}

type figuresObject struct {
	MessagesPerOperation float64 `json:"messagesPerOperation"` // between nodes and services
	MedianLatencySeconds float64 `json:"medianLatencySeconds"` // of operations; for sets the stable latency
	MaxLatencySeconds    float64 `json:"maxLatencySeconds"`    // the maximum of the same
	Succeeded            float64 `json:"succeeded"`            // the share of the operations
}

func newFiguresObject(f maelstrom.Figures) *figuresObject {
	return &figuresObject{f.MessagesPerOperation, f.Median.Seconds(), f.Max.Seconds(), f.Succeeded}
}

func (a *app) printMaelstrom(r *maelstromResult, err error) {
	t := r.test
	if r.shown != nil {
		for _, line := range t.log.Lines(r.shown) {
			fmt.Fprintln(a.err, line)
		}
	}
	if a.json() {
		a.print(newMaelstromObject(r, err))
		return
	}
	fmt.Fprintf(a.out, "%s: %s\n", t.parameters["workload"], a.printer().Verdict(r.verdict(), r.report.Reason()))
	if r.found != nil {
		a.printMaelstromFailure(r)
	}
	// The figures of a challenge are those of its published command.
	if r.measured() && (!t.forLearner || t.challenge != nil) {
		a.printFigures(r)
	}
	a.printer().Block(t.outputs.lines())
	fmt.Fprintf(a.out, "\n%s in %s, %s simulated, %s, %s\n", runs(r.report.Runs), printer.Duration(r.report.Wall()),
		printer.Duration(r.report.Simulated), prose.LargeCount(r.report.Operations, "operation"),
		nemesisCounts(r.report.Injected))
	if r.endedByTime() {
		fmt.Fprintf(a.out, "The time limit of %v has ended the test before %d runs were made. "+
			"To make all, add --seeds %[2]d.\n", t.length, t.hunt.Seeds)
	}
	if len(r.report.Unknown) > 0 {
		how := "add --html FILE or --log-net-send"
		if t.forLearner {
			how = "add --html FILE or --log-net-send to the command in the README.md"
		}
		fmt.Fprintf(a.out, "Not decided: seeds %s. To see the first, %s.\n", printer.Seeds(r.report.Unknown), how)
	}
	if r.verdict() == checkers.Holds {
		a.printer().Shown(r.report.Facts())
	}
}

func newMaelstromObject(r *maelstromResult, err error) maelstromObject {
	object := maelstromObject{huntObject: newHuntObject(r.report, nil, r.found), Workload: r.test.parameters["workload"]}
	object.Verdict, object.Error = r.verdict(), errorText(err)
	if r.measured() {
		median, worst := maelstrom.Summarize(r.figures)
		object.MedianRun, object.WorstRun = newFiguresObject(median), newFiguresObject(worst)
	}
	if r.found != nil && r.shown != nil {
		object.Violations = r.shown.Violations
		object.Story, _ = maelstrom.Story(r.shown)
	}
	return object
}

const aboutDataRaces = `
A data race means that two goroutines use the same variable, one of them changes it, and nothing makes one wait for the
other. The report above begins with the two places. On a real computer that loses updates, or ends the program with
"concurrent map writes". Each handler is a goroutine of its own. Hold the same mutex in both places, with Lock and not
RLock where the variable changes, and copy a map or slice that you still use after Unlock.
`

func (a *app) printMaelstromFailure(r *maelstromResult) {
	if r.shown == nil {
		a.printer().Violations(r.report.Failures[0].Violations)
	} else {
		a.printStory(r.shown)
	}
	if checkname.Is(r.report.Failures[0].Violations[0].Checker, checkname.DataRace) {
		fmt.Fprint(a.out, aboutDataRaces)
	}
	lines := []string{fmt.Sprintf("Seed %d failed first.", r.found.Seed)}
	if r.found.shrunk != nil {
		lines[0] += " " + r.found.shrunk.String()
	}
	if file := quote(r.found.Repro); r.found.Repro != "" {
		lines = append(lines, "Replay:   "+self()+" replay "+file+" --explain", "Picture:  "+self()+" view "+file)
	}
	a.printer().Block(lines)
}

// printStory prints the violation of a recorded run, and the messages that have led to it.
func (a *app) printStory(r *runner.Result) {
	a.printer().Violations(r.Violations[:min(len(r.Violations), 1)])
	lines, omitted := maelstrom.Story(r)
	if len(lines) > 0 {
		story := prose.Shorten(strings.Join(lines, "\n"))
		fmt.Fprintf(a.out, "\n%s\n%s\n", a.paint.Bold.Sprint("What happened:"), story)
	}
	if omitted > 0 {
		fmt.Fprintf(a.out, "  (%s not shown; the picture has all)\n", prose.LargeCount(omitted, "other message"))
	}
	if len(r.Plan) == 0 && len(r.Violations) > 0 {
		fmt.Fprintln(a.out, "\nThis run has no partition.")
	}
}

// printFigures prints the figures of the runs, and what they mean for the challenges that have this command line.
func (a *app) printFigures(r *maelstromResult) {
	median, worst := maelstrom.Summarize(r.figures)
	const row = "%-24s %12s %12s\n"
	fmt.Fprintf(a.out, "\n"+row, "", "median run", "worst run")
	for i, f := range median.Rows() {
		fmt.Fprintf(a.out, row, f.Name, f.Value, worst.Rows()[i].Value)
	}
	var lines []string
	for _, c := range maelstrom.Challenges() {
		asked := r.test.challenge == nil || r.test.challenge.ID == c.ID
		if c.Target == nil || !asked || !maps.Equal(parametersOf(c.Flags), r.test.parameters) {
			continue
		}
		text := "meets the targets of challenge " + c.ID
		if missed := r.missed(&c); len(missed) > 0 {
			text = "misses the targets of challenge " + c.ID + ": " + strings.Join(missed, "; ")
		}
		lines = append(lines, "The median run "+text+".")
	}
	a.printer().Block(lines)
}

// nemesisCounts returns words such as "3 partitions, 1 kill".
func nemesisCounts(injected map[string]int) string {
	text := prose.LargeCount(injected[string(faultkind.Partition)]+injected[string(faultkind.Ring)], "partition")
	for _, kind := range faultkind.Names(faultkind.Kill, faultkind.Pause) {
		if injected[kind] > 0 {
			text += ", " + prose.LargeCount(injected[kind], kind)
		}
	}
	return text
}
