package schedules

import (
	"regexp"
	"strings"
)

// This file reads the output of Ginkgo 1 and 2. To package testing a suite is one test, so only that output has its specs.

var (
	// With -ginkgo.v, a spec begins with its text and its place. Version 1 has the containers in a line of their own.
	specBegins = regexp.MustCompile(`(?m)(?:-{30}|^Will run \d+ of \d+ specs\n)\n([^•\n].*(?:\n  .*)?)\n *\S.*\.go:\d+\n`)
	specLabels = regexp.MustCompile(` \[[^\[\]]*\]$`)
	specSkips  = regexp.MustCompile(`(?m)^S \[SKIPP(ED|ING)\]`)
	// The report of a failure ends with a rule, or with the output.
	specReport = regexp.MustCompile(`(?ms)^•!? (?:Failure|Panic|\[(?:FAILED|PANICKED|TIMEDOUT)\]).*?(?:^-{30}$|\z)`)
	// The summary has the line at which a spec has failed.
	specFailure = regexp.MustCompile(`\[(?:FAIL|Fail)\] .*\n\s*(\S.*\.go:\d+)`)
	ranSpecs    = regexp.MustCompile(`(?m)^Ran [1-9]\d* of \d+ Specs`)
)

// A spec is one that has begun in verbose output.
type spec struct {
	text   string // with that of its containers; "" for what all specs need, such as BeforeSuite
	output string
}

func specsOf(output string) (specs []spec) {
	begun := specBegins.FindAllStringSubmatchIndex(output, -1)
	for i, at := range begun {
		end := len(output)
		if i+1 < len(begun) {
			end = begun[i+1][0]
		}
		text := strings.Replace(output[at[2]:at[3]], " \n  ", " ", 1)
		if strings.HasPrefix(text, "[") && strings.Contains(text, "Suite") {
			text = ""
		}
		specs = append(specs, spec{specLabels.ReplaceAllString(text, ""), output[at[1]:end]})
	}
	return specs
}

// lastSpec returns the text of the spec that has failed, or in which the output ends; "" if there is none.
func lastSpec(output string) (text string) {
	for _, s := range specsOf(output) {
		text = s.text
		if specReport.MatchString(s.output) {
			break
		}
	}
	return text
}

// skippedSpecs returns the texts of those that have skipped themselves.
func skippedSpecs(output string) (texts []string) {
	for _, s := range specsOf(output) {
		if s.text != "" && specSkips.MatchString(s.output) {
			texts = append(texts, s.text)
		}
	}
	return texts
}

// failedSpec returns the report of the spec that has failed, or "".
func failedSpec(output string) string {
	return strings.TrimRight(specReport.FindString(output), "-\n")
}
