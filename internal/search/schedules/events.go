package schedules

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// A Part is a test or one of its subtests in one run. Parts are collected only for go test -v and -json. In a
// list, the test is the first, and each parent precedes its children.
type Part struct {
	Name       string
	Verdict    string // PASS, FAIL or SKIP
	Output     string
	Marked     string   // the same for test2json, which learns from marks what is an error
	Attributes []string // each is a key, a space and a value
	Parallel   bool
}

// WantsEvents reports whether go test turns the output of the binary into JSON.
func (b *Binary) WantsEvents() bool { return slices.Contains(b.Args, "-test.v=test2json") }

func (b *Binary) wantsParts() bool { return b.Verbose || b.WantsEvents() }

// errorHead matches the first line of an error in marked output.
var errorHead = regexp.MustCompile(errorBegin + `(.*)`)

// MarkErrors returns a report on a test, in which the errors of this part have the marks for test2json. The report is
// from another process, so addresses and temporary paths may differ.
func (p *Part) MarkErrors(report string) string {
	shape := func(line string) string {
		return numbers.ReplaceAllString(strings.TrimRight(unmarked.Replace(line), " "), "#")
	}
	type head struct{ place, shape string }
	headOf := func(line string) head { return head{position.FindString(line), shape(line)} }
	heads := make(map[head]bool)
	for _, found := range errorHead.FindAllStringSubmatch(p.Marked, -1) {
		heads[headOf(found[1])] = true
	}

	const continued = "        " // package testing indents the further lines of a message
	lines := strings.Split(report, "\n")
	for first := 0; first < len(lines); first++ {
		if !heads[headOf(lines[first])] {
			continue
		}
		last := first
		for next := first + 1; next < len(lines) && (lines[next] == "" || strings.HasPrefix(lines[next], continued)); next++ {
			if lines[next] != "" {
				last = next
			}
		}
		for i := first; i <= last; i++ {
			lines[i] = strings.ReplaceAll(lines[i], escape, escape+escape)
		}
		lines[first] = errorBegin + lines[first]
		lines[last] += errorEnd
		first = last
	}
	return strings.Join(lines, "\n")
}

// partsOf returns those of the first run of a test that has the verdict. What has not ended has failed.
func (t *transcript) partsOf(test, verdict string) (parts []Part) {
	for _, e := range t.tests {
		part := Part{e.name, e.verdict, e.output.String(), e.marked.String(), e.attributes, e.parallel}
		if part.Verdict == "" {
			part.Verdict = "FAIL"
		}
		switch {
		case e.name == test && len(parts) > 1:
			return parts
		case e.name == test && part.Verdict == verdict:
			parts = []Part{part} // an earlier one without subtests may be the parent of several tests
		case len(parts) > 0 && strings.HasPrefix(e.name, test+"/"):
			parts = append(parts, part)
		}
	}
	return parts
}

// addParts sets those of a failure. That needs a verbose run.
func (t *testSearch) addParts(ctx context.Context, f *Failure) error {
	if !t.Binary.WantsEvents() {
		return nil
	}
	r := f.request
	r.verbose, r.keep = true, 0
	verbose, err := t.run(ctx, r, false)
	if err == nil && verbose.testFailed() {
		f.Parts = verbose.partsOf(f.Test, "FAIL")
	}
	return err
}
