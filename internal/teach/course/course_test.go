package course_test

import (
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/teach/course"
)

func TestLessonsAreComplete(t *testing.T) {
	for _, l := range course.Lessons() {
		if l.Title() == "" || !strings.HasPrefix(l.Claim(), `"`) || len(l.Hints()) < 3 || l.Remember() == "" || !strings.Contains(l.Worlds(), "func TestWorlds(") {
			t.Errorf("%s: title %q, claim %q, %d hints", l.ID, l.Title(), l.Claim(), len(l.Hints()))
		}
		dir := filepath.Join(t.TempDir(), l.ID)
		if err := l.Start(dir, "seedbed"); err != nil {
			t.Error(err)
		}
		if err := l.Start(dir, "seedbed"); err == nil {
			t.Errorf("%s: a second start replaces the learner's code", l.ID)
		}
	}
}
