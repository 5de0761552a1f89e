package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/course"
)

// exerciseObject is a lesson or a challenge as JSON.
type exerciseObject struct {
	Name      string `json:"name"`             // such as quorum or c3b
	Number    int    `json:"number,omitempty"` // of a lesson
	Title     string `json:"title"`            // of its text
	Claim     string `json:"claim,omitempty"`  // with which a lesson begins
	Directory string `json:"directory"`        // of the learner's code
	Progress  string `json:"progress"`         // not started, started, finished or changed
}

func newLessonObject(l course.Lesson, dir string) exerciseObject {
	return exerciseObject{l.ID, slices.Index(course.Lessons(), l) + 1, l.Title(), l.Claim(), dir, progressIn(dir)}
}

func newChallengeObject(c course.Challenge, dir string) exerciseObject {
	return exerciseObject{Name: c.Name(), Title: c.Title, Directory: dir, Progress: progressIn(dir)}
}

func progressIn(dir string) string { return cmp.Or(string(course.ProgressIn(dir)), "not started") }

// exerciseCheckObject is the result of "learn check" as JSON.
type exerciseCheckObject struct {
	exerciseObject
	Verdict  checkers.Verdict `json:"verdict"`
	From     uint64           `json:"from"`              // the first seed
	FromText string           `json:"fromText"`          // `from` as a string
	Held     []string         `json:"held"`              // the worlds of a lesson or the parts of a challenge that hold
	Runs     uint64           `json:"runs,omitempty"`    // of all of them, if all hold
	Failed   string           `json:"failed,omitempty"`  // the one that does not, or what has failed before them
	Summary  string           `json:"summary,omitempty"` // why, or what was not tested, in one line
	Report   string           `json:"report,omitempty"`  // the text that explains the verdict
	Repro    string           `json:"repro,omitempty"`   // the file with the failing run
}

// exerciseHelpObject is the result of "learn start", "learn hint" or "learn solution" as JSON.
type exerciseHelpObject struct {
	exerciseObject
	CopiedFrom string `json:"copiedFrom,omitempty"` // the directory of the stage with whose code a challenge starts
	Hint       string `json:"hint,omitempty"`       // its text
	HintNumber int    `json:"hintNumber,omitempty"` // 1 for the first
	Hints      int    `json:"hints,omitempty"`      // how many there are
	Solution   string `json:"solution,omitempty"`   // the directory to which it was written
}

func (a *app) printCourseObject(dir lessonsDir) {
	var lessons, challenges []exerciseObject
	for _, l := range course.Lessons() {
		lessons = append(lessons, newLessonObject(l, dir.of(l.ID)))
	}
	for _, c := range course.Challenges() {
		challenges = append(challenges, newChallengeObject(c, dir.of(c.Name())))
	}
	a.print(map[string]any{"lessons": lessons, "challenges": challenges})
}

func (a *app) printExerciseCheck(object exerciseCheckObject) {
	object.FromText, object.Held = exact(object.From), emptyNotNull(object.Held)
	object.Summary, _, _ = strings.Cut(object.Summary, "\n")
	a.print(object)
}

// printExerciseHelp prints the object or the text, whichever the format asks for.
func (a *app) printExerciseHelp(object exerciseHelpObject, format string, args ...any) {
	if a.json() {
		a.print(object)
	} else {
		fmt.Fprintf(a.out, format, args...)
	}
}
