package schedules

import (
	"context"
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
