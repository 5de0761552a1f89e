package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
)

// maxPrinted is how many lines of a step's output are shown.
const maxPrinted = 12

// printedSign begins a line of output below its step.
const printedSign = "| "

// realTime matches the time with which log and slog begin a line. It would make each report of a run another one.
var realTime = regexp.MustCompile(`\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? |^time=\d{4}-\S+ |"time":"\d{4}-[^"]+",`)

// printedLines returns the lines of an output. If they are many, it counts those in the middle.
func printedLines(output string) (lines []string) {
	lines = slices.Collect(strings.Lines(output))
	more := len(lines) - maxPrinted
	if more > 1 {
		lines = slices.Replace(lines, maxPrinted/2, maxPrinted/2+more, fmt.Sprintf("(%s)", prose.Count(more, "more line")))
	}
	for i, line := range lines {
		line = steps.LimitLine(strings.TrimRight(line, "\r\n"))
		stamp := realTime.FindStringIndex(line)
		if stamp != nil {
			line = line[:stamp[0]] + line[stamp[1]:]
		}
		lines[i] = sketch.Abridge(line, maxProse)
	}
	return lines
}

// afterword returns what the test has printed after the last handler, as in its final check, or nothing.
func (n *nodeRun) afterword() []string {
	lines := printedLines(n.recording.Afterword)
	if lines == nil {
		return nil
	}
	return []string{"The test then printed:\n" + indent + printedSign + strings.Join(lines, "\n"+indent+printedSign)}
}
