package testrun

import (
	"fmt"
	"path/filepath"
	"time"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/schedules"
)

// Go test holds back the output of a package until it has ended. So each search leaves its progress in the session,
// and the command shows it.
const progressFile = "progress.json"

func (p *packageTest) reportProgress(s *schedules.Search) (stop func()) {
	// If this fails, so does writing the result, which is reported.
	store := func() { _ = storeJSON(filepath.Join(p.saved.Directory, progressFile), s.Progress()) }
	end := progress.Every(250*time.Millisecond, store)
	return func() {
		end()
		store()
	}
}

// status says how far the searches of the session have come, if any has begun.
func (s *Session) status() progress.Status {
	var sum schedules.Progress
	for _, directory := range s.packages() {
		var one schedules.Progress
		if loadJSON(filepath.Join(directory, progressFile), &one) == nil {
			sum.Tests, sum.Done = sum.Tests+one.Tests, sum.Done+one.Done
			sum.Failures, sum.Runs = sum.Failures+one.Failures, sum.Runs+one.Runs
			sum.Shrinking = append(sum.Shrinking, one.Shrinking...)
		}
	}
	if sum.Tests == 0 {
		return progress.Status{}
	}
	shrinking := ""
	if len(sum.Shrinking) > 0 {
		shrinking = "; shrinking that of " + sum.Shrinking[0]
	}
	if len(sum.Shrinking) > 1 {
		shrinking += fmt.Sprintf(" and %d more", len(sum.Shrinking)-1)
	}
	return progress.Textf("searching: %d of %s done, %s, %s%s", sum.Done, prose.LargeCount(sum.Tests, "test"),
		prose.LargeCount(sum.Runs, "run"), prose.LargeCount(sum.Failures, "failure"), shrinking)
}

// ShowProgress shows it on a screen that may also get the output of go test.
func (w *VerdictWriter) ShowProgress(screen progress.Screen, interval time.Duration) (stop func()) {
	w.screen = screen
	return progress.New(betweenLines{w}, interval).Follow(w.session.status)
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
