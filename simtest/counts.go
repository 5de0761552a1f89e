package simtest

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/sometimes"
)

// logCounts says what runs that hold have reached: with -v, in the summary, and in the file that the environment names.
func (p *property) logCounts(t testing.TB, counts judge.Counts) {
	t.Helper()
	for _, text := range counts.Lines() {
		t.Log(readable(text))
		p.summary.Counts = append(p.summary.Counts, readable(text))
	}
	path := os.Getenv(countsVariable)
	if path == "" || executor.Served() != "" || isFuzzWorker() {
		return
	}
	line, err := json.Marshal(struct {
		Package string `json:"package"`
		Test    string `json:"test"`
		judge.Counts
	}{packagePath(), t.Name(), counts})
	if err == nil {
		_, err = appendTo(path, append(line, '\n'))
	}
	if err != nil {
		t.Errorf("%s: %v", countsVariable, err)
	}
}

// logNeverCalled names the calls of Sometimes in the code of the test that no run has made. The source does not show for
// certain that the world could make them, so they have no bearing on the verdict.
func (p *property) logNeverCalled(t testing.TB, facts *judge.Facts) {
	t.Helper()
	if facts.Covered.Runs <= 1 { // no single run is expected to reach everything
		return
	}
	function, _, _ := strings.Cut(p.test, "/")
	var never []string
	for _, call := range sometimes.Calls(packageDir, packagePath(), function) {
		if facts.NeverCalled(call.Name) {
			never = append(never, fmt.Sprintf("%q (%s:%d)", call.Name, call.File, call.Line))
		}
	}
	if len(never) == 0 {
		return
	}
	const most = 20
	text := readable("no run has called Sometimes for " + prose.FirstFew(never, most) +
		". If only other worlds can reach one, pass its name to World.Optional")
	t.Log(text)
	p.summary.Counts = append(p.summary.Counts, text)
}
