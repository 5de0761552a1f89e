package simtest

import (
	"io"
	"slices"
	"sync"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/report/export"
	"seedbed.example/internal/search/testverdict"
)

// requested returns what the commands replay, view and shrink want of a test that they have started.
func requested(t testing.TB) testverdict.Request {
	t.Helper()
	request, err := testverdict.Requested()
	if err != nil {
		t.Fatal(err)
	}
	return request
}

// shown is the verdict of the run whose files were written last. The command starts only one test.
var shown struct {
	sync.Mutex
	verdict checkers.Verdict
}

// writeRequested writes the files that the command wants of a recorded run.
func (p *property) writeRequested(t testing.TB, r recorded) {
	t.Helper()
	request := requested(t)
	if request.Page == "" && request.PostMortem == "" {
		return
	}

	// Each world of a test runs the file. It belongs to one that fails, and least likely to one that it does not fit.
	shown.Lock()
	defer shown.Unlock()
	likelihood := []checkers.Verdict{checkers.Unknown, checkers.Holds, checkers.Violated}
	if slices.Index(likelihood, r.Verdict) < slices.Index(likelihood, shown.verdict) {
		return
	}
	shown.verdict = r.Verdict

	write := func(path string, content func(io.Writer) error) {
		t.Helper()
		if path == "" {
			return
		}
		if err := atomicfile.Write(path, content); err != nil {
			t.Log(err) // the command fails for a missing file, and the verdict stays what it is
		}
	}
	write(request.Page, func(w io.Writer) error { return p.writePage(t.Context(), w, r) })
	write(request.PostMortem, func(w io.Writer) error { return export.WritePostMortem(w, p.scenario, r.Result, r.neighbors) })
}
