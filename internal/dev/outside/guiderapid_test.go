//go:build linux

package outside

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestGuideToRapid(t *testing.T) {
	p := readPage(t, "docs/guides/rapid.md")
	code := only(t, p.code(), 7)
	if code[0] != read(t, clone()+"/examples/lease/rapid_test.go") {
		t.Errorf("%s does not show examples/lease/rapid_test.go", p.name)
	}
	for _, block := range code[1:3] {
		checkExcerpt(t, p, block, read(t, clone()+"/examples/statemachine/store_test.go"))
	}
	checkExcerpt(t, p, code[3], run(t, clone(), "go doc ./simtest Rapid", 0))
	checkExcerpt(t, p, code[6], run(t, clone(), "go doc ./simtest RapidRun", 0))

	dir := emptyDirectory(t)
	test := filepath.Join(dir, "rapid_test.go")
	write(t, test, code[0])
	run(t, dir, takeScript(t, p, "SEEDBED=*", "go mod init *", "go mod edit *", "cp *", "go mod tidy"), 0)
	check := p.bounded(t, "go test -rapid.checks=*", "go test", "go test -rapid.seed=1", "rapid's own seed is random")
	run(t, dir, check, 0, "checked: ")

	restore := forgetPromises(t, dir)
	if !testing.Short() {
		// On a busy computer, rapid's default time could end the shrinking before the run is as small as the page's.
		const patience = " -rapid.shrinktime='5m0s'"
		report := run(t, dir, check+patience, 1)
		p.shows(t, "the smallest run", strings.ReplaceAll(report, patience, ""))
		run(t, dir, "rm -r testdata", 0)
	}
	again := p.bounded(t, "go test -run *", "-rapid.seed", "-rapid.shrinktime=0 -rapid.seed", "shrinking takes seconds")
	run(t, dir, p.take(t, "SEEDBED_TRACE=*")+" "+again, 1, "failed after 0 tests", "at most one server leads")
	run(t, dir, "cat trace.txt", 0, "Vote")
	restore()

	repeat := regexp.MustCompile(`(?ms)^\t\trt\.Repeat\(.*?^\t\t}\)\n`)
	write(t, test, repeat.ReplaceAllLiteralString(code[0], code[4]))
	run(t, dir, "rm -r testdata; go test -rapid.seed=1", 0, `checked: .* after a restart`)

	inject, _, _ := strings.Cut(code[4], "w.RunFor")
	write(t, test, repeat.ReplaceAllLiteralString(code[0], inject+code[5]+"w.RunFor(shape.Span)\n"))
	run(t, dir, "go test -rapid.seed=1", 0, `checked: .* after a restart`)
}
