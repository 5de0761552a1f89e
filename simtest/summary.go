package simtest

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"sync"
	"testing"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/report/export"
	"seedbed.example/internal/search/executor"
)

// noteFailure adds a failure to the summary of the test. The first line of its account becomes the heading.
func (p *property) noteFailure(account, runs, command string) {
	heading, rest, _ := strings.Cut(account, "\n")
	p.summary.Failures = append(p.summary.Failures, export.SummedFailure{
		Violation: heading, Runs: readable(runs), Command: command, Report: strings.Trim(rest, "\n"),
	})
}

// note says something that qualifies the result of the test: at once, without -v, and in the summary.
func (p *property) note(t testing.TB, text string) {
	t.Helper()
	announce(t, text)
	p.summary.Notes = append(p.summary.Notes, readable(text))
}

// failWith fails the test for something that is no violation, and says so in the summary too.
func (p *property) failWith(t testing.TB, text string) {
	t.Helper()
	t.Error(redact.Text(text))
	p.summary.Errors = append(p.summary.Errors, text)
}

// fatal is failWith, and then ends the test.
func (p *property) fatal(t testing.TB, text string) {
	t.Helper()
	p.failWith(t, text)
	t.FailNow()
}

// summedAsFailed has each running test that has a summary, and whether a section says that it fails.
var summedAsFailed sync.Map

// beginSummary returns the function that writes the summary of the property to the file that the environment names.
// That does not wait for the end of the test, which a timeout may prevent. So a test that fails later, as it does for a
// saved failure that fits none of its worlds, gets another section.
func (p *property) beginSummary() (write func()) {
	t, path := p.owner, os.Getenv(summaryVariable)
	if path == "" || executor.Served() != "" || isFuzzWorker() {
		return func() {}
	}
	_, known := summedAsFailed.LoadOrStore(t, false)
	if !known {
		t.Cleanup(func() {
			said, _ := summedAsFailed.LoadAndDelete(t)
			if t.Failed() && !said.(bool) {
				p.writeSummary(path, &export.Summary{Verdict: "The test fails after these runs."})
			}
		})
	}
	return func() {
		p.writeSummary(path, &p.summary)
		for _, s := range p.provisional {
			s.erase(path)
		}
		summedAsFailed.Store(t, t.Failed())
	}
}

// writeSummary appends a section to a file.
func (p *property) writeSummary(path string, s *export.Summary) {
	t := p.owner
	s.Test, s.Failed = p.scenario.ID, t.Failed()
	switch {
	case s.Verdict != "":
	case t.Failed():
		s.Verdict = "The test fails."
	case t.Skipped():
		s.Verdict = "The test was skipped."
	default:
		s.Verdict = "The test passes."
	}
	s.Verdict = excerpt(s.Verdict)
	if t.Failed() && len(s.Failures)+len(s.Errors) == 0 {
		s.Verdict += " Its log says why it fails."
	}

	if _, err := appendSection(path, s); err != nil {
		t.Errorf("%s: %v", summaryVariable, err)
	}
}

// sumUpAtOnce adds a section for a failure that has just been found. The one with its report takes its place, unless the
// test is killed before that.
func (p *property) sumUpAtOnce(violation, runs, command string) {
	path := os.Getenv(summaryVariable)
	if path == "" || executor.Served() != "" || isFuzzWorker() {
		return
	}
	added, err := appendSection(path, &export.Summary{
		Test: p.scenario.ID, Verdict: "The test fails, and has not shrunk this failure yet.",
		Failures: []export.SummedFailure{{Violation: violation, Runs: runs, Command: command}},
	})
	if err == nil { // otherwise the last section has the same error
		p.provisional = append(p.provisional, added)
	}
}

// A section is the part of the summary's file that one write has added.
type section struct {
	text []byte
	end  int64 // its offset; 0 if the file is a pipe or the like
}

// appending keeps the tests of this process from all taking the last room in the file.
var appending sync.Mutex

// appendSection appends as much of a summary as the file has room for.
func appendSection(path string, s *export.Summary) (section, error) {
	appending.Lock()
	defer appending.Unlock()
	var size int64
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
		size = info.Size()
	}
	contents := func() string {
		data, _ := os.ReadFile(path) // after an error, a note may appear twice
		return string(data)
	}
	return appendTo(path, []byte(s.After(size, contents)))
}

func appendTo(path string, text []byte) (section, error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	if err != nil {
		return section{}, err
	}
	// The tests of several packages may append at the same time. A single write keeps each section whole.
	added := section{text: text}
	_, err = file.Write(added.text)
	added.end, _ = file.Seek(0, io.SeekCurrent)
	return added, errors.Join(err, file.Close())
}

// erase overwrites the section with a blank line. It can't be cut out while other tests may append to the file. If that is
// impossible, the summary only names a failure twice.
func (s section) erase(path string) {
	start := s.end - int64(len(s.text))
	if start < 0 || len(s.text) == 0 {
		return
	}
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return
	}
	defer file.Close()
	found := make([]byte, len(s.text))
	if _, err := file.ReadAt(found, start); err != nil || !bytes.Equal(found, s.text) { // somebody has replaced the file
		return
	}
	blank := append(bytes.Repeat([]byte(" "), len(s.text)-1), '\n')
	_, _ = file.WriteAt(blank, start)
}
