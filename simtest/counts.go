package simtest

import (
	"encoding/json"
	"os"
	"testing"

	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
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
