package testrun

import (
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"time"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/gotest/schedules"
)

// Go test holds back the output of a package until it has ended. So each search leaves its progress in the session,
// and the command shows it.
const progressFile = "progress.json"

// packageProgress is the content of that file.
type packageProgress struct {
	schedules.Progress
	Package string
	Saved   string // the directory of its schedules, as reports name it
}

func (p *packageTest) reportProgress(s *schedules.Search) (stop func()) {
	saved := p.session.relative(savedDirectory)
	// If this fails, so does writing the result, which is reported.
	store := func() {
		_ = jsonfile.Write(filepath.Join(p.saved.Directory, progressFile), packageProgress{s.Progress(), p.Package, saved})
	}
	end := progress.Every(250*time.Millisecond, store)
	return func() {
		end()
		store()
	}
}

// progress returns that of each package whose search has begun.
func (s *Session) progress() (all []packageProgress) {
	for _, directory := range s.packages() {
		var one packageProgress
		if jsonfile.Read(filepath.Join(directory, progressFile), &one) == nil {
			all = append(all, one)
		}
	}
	return all
}

// status says how far the searches of the session have come, if any has begun.
func (s *Session) status() progress.Status {
	var sum schedules.Progress
	for _, one := range s.progress() {
		sum.Tests, sum.Done = sum.Tests+one.Tests, sum.Done+one.Done
		sum.Failures, sum.Runs = sum.Failures+one.Failures, sum.Runs+one.Runs
		sum.Shrinking = append(sum.Shrinking, one.Shrinking...)
		sum.RealTime = sum.RealTime || one.RealTime
	}
	if sum.Tests == 0 {
		return progress.Status{}
	}
	if sum.RealTime && sum.Done == sum.Tests {
		return progress.Textf("running the tests in real time, which -plain=false skips, after %s", prose.LargeCount(sum.Runs, "run"))
	}
	activity := ""
	if len(sum.Shrinking) > 0 {
		activity = "; shrinking that of " + sum.Shrinking[0]
	}
	if len(sum.Shrinking) > 1 {
		activity += fmt.Sprintf(" and %d more", len(sum.Shrinking)-1)
	}
	return progress.Textf("searching: %d of %s done, %s, %s%s", sum.Done, prose.LargeCount(sum.Tests, "test"),
		prose.LargeCount(sum.Runs, "run"), prose.LargeCount(sum.Failures, "failure"), activity)
}

// ShowProgress shows it on a screen that may also get the output of go test. Until a search has begun, it shows the
// status of the build.
func (w *VerdictWriter) ShowProgress(screen progress.Screen, interval time.Duration, build func() progress.Status) (stop func()) {
	w.mu.Lock()
	w.screen = screen
	w.mu.Unlock()
	return progress.New(betweenLines{w}, interval).Follow(func() progress.Status {
		searching := w.session.status()
		if searching.Text != "" {
			return searching
		}
		return build()
	})
}

// ShowFindings prints a line for each failure whose report has not come yet, since shrinking or go test holds it back.
func (w *VerdictWriter) ShowFindings(out io.Writer) (stop func()) {
	return progress.Every(time.Second, func() { w.printFindings(out) })
}

func (w *VerdictWriter) printFindings(out io.Writer) {
	packages := w.session.progress()
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range packages {
		for _, f := range p.Found {
			line := fmt.Sprintf("found in %s: %s fails with seed %d: %s\n", p.Package, f.Test, f.Seed, f.Headline)
			if f.Path != "" {
				line += fmt.Sprintf("  its run is in %s\n", f.Path)
			}
			if !w.shown[filepath.Join(p.Saved, f.Test)] {
				w.printOnce(out, line)
			}
		}
	}
}

// printOnce prints a line between those of go test, unless the user has seen it.
func (w *VerdictWriter) printOnce(out io.Writer, line string) {
	if w.inLine || w.shown[line] {
		return
	}
	w.shown[line] = true
	if w.screen != nil {
		w.screen.Clear()
	}
	fmt.Fprint(out, line)
}

// savedLine matches the last line of the report of a failure, and the directory of its test.
var savedLine = regexp.MustCompile(`Saved: (.*)/\d+\.schedule`)

// noteReport notes whether a line of go test ends the report of a failure.
func (w *VerdictWriter) noteReport(line []byte) {
	found := savedLine.FindSubmatch(line)
	if found != nil {
		w.shown[string(found[1])] = true
	}
}

// betweenLines is a screen that keeps progress out of the lines of a [VerdictWriter].
type betweenLines struct{ *VerdictWriter }

func (w betweenLines) Draw(s progress.Status) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.inLine {
		w.screen.Draw(s)
	}
}

func (w betweenLines) Clear() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.screen.Clear()
}
