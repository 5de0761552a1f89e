//go:build slow && linux && (amd64 || arm64)

package course_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/internal/teach/course"
)

// A learner runs the built command in a directory outside the checkout.
type learner struct {
	program, home string
	env           []string // besides that of the test
}

func newLearner(t *testing.T) learner {
	l := learner{program: filepath.Join(t.TempDir(), "seedbed"), home: t.TempDir()}
	build := exec.CommandContext(t.Context(), "go", "build", "-o", l.program, "../../../cmd/seedbed")
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return l
}

// dir returns the directory of a lesson or challenge.
func (l learner) dir(name string) string { return filepath.Join(l.home, "lessons", name) }

// learn runs "seedbed learn" in a directory, and returns what it prints.
func (l learner) learn(t *testing.T, dir string, exitCode int, args ...string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), l.program, append([]string{"learn"}, args...)...)
	c.Dir = dir
	c.Env = append(c.Environ(), l.env...)
	output, err := c.CombinedOutput()
	if c.ProcessState.ExitCode() != exitCode {
		t.Fatalf("learn %q: %v, want the exit code %d:\n%s", args, err, exitCode, output)
	}
	return string(output)
}

func match(t *testing.T, output, pattern string) {
	t.Helper()
	if !regexp.MustCompile("(?s)" + pattern).MatchString(output) {
		t.Errorf("want a match of %q in:\n%s", pattern, output)
	}
}

func copyFile(from, to string) error {
	text, err := os.ReadFile(from)
	return errors.Join(err, os.WriteFile(to, text, 0o666))
}

// solve writes the honest solution of a stage. That is the one of the stage before, unless testdata has another.
func solve(c course.Challenge, dir string) error {
	solution := ""
	for _, earlier := range course.Challenges() {
		path := filepath.Join("testdata", "challenges", earlier.Name()+".go")
		if _, err := os.Stat(path); err == nil && earlier.ID <= c.ID {
			solution = path
		}
	}
	return copyFile(solution, filepath.Join(dir, "main.go"))
}

// A learner goes through the whole course, and stays in the directory of the exercise that was started last.
func TestWholeCourse(t *testing.T) {
	l := newLearner(t)
	here := l.home
	for _, lesson := range course.Lessons() {
		l.learn(t, here, 0, "start", lesson.ID)
		here = l.dir(lesson.ID)
		t.Run(lesson.ID, func(t *testing.T) {
			match(t, l.learn(t, here, 1, "check"), "FAILS in the world ")
			match(t, l.learn(t, here, 0, "hint"), "Hint 1 of")
			l.learn(t, here, 0, "solution")
			files, _ := filepath.Glob(filepath.Join(here, "solution", "*.go"))
			for _, file := range files {
				if err := copyFile(file, filepath.Join(here, filepath.Base(file))); err != nil {
					t.Fatal(err)
				}
			}
			output := l.learn(t, here, 0, "check")
			match(t, output, `\n[1-9][\d,]{2,} runs were made\. All worlds hold\. Well done\.`)
			t.Log(regexp.MustCompile(`.*Well done`).FindString(output))
		})
	}
	for _, c := range course.Challenges() {
		l.learn(t, here, 0, "start", c.Name())
		here = l.dir(c.Name())
		t.Run(c.Name(), func(t *testing.T) {
			if err := solve(c, here); err != nil {
				t.Fatal(err)
			}
			output := l.learn(t, here, 0, "check")
			allRuns := fmt.Sprintf(`\n%d runs in .*\n%d runs in `, c.Runs, c.OverlapRuns())
			match(t, output, allRuns+`.*no data race was found\. Well done`)
		})
	}
	match(t, l.learn(t, here, 0), "All are finished")
}

// Wrong solutions of the challenges fail for the right reason, and correct ones that differ from ours hold.
func TestSolutionsOfChallenges(t *testing.T) {
	// What the check prints before each of its parts.
	parts := map[string]string{
		"the published command": "Challenge ",
		"a long partition":      "Now a partition",
		"overlapping handlers":  "Now several requests",
	}
	l := newLearner(t)
	files, _ := filepath.Glob(filepath.Join("testdata", "challenges", "*.txt"))
	if len(files) < 6 {
		t.Fatalf("only %q have solutions", files)
	}
	for _, file := range files {
		c, _ := course.FindChallenge(strings.TrimSuffix(filepath.Base(file), ".txt"))
		for _, v := range parseVariants(t, file, func(v *variant) error {
			l.home = t.TempDir()
			l.learn(t, l.home, 0, "start", c.Name())
			v.dir = l.dir(c.Name())
			if v.name == skeleton {
				return nil
			}
			return solve(c, v.dir)
		}) {
			t.Run(c.Name()+"/"+v.name, func(t *testing.T) {
				if v.fails == "" {
					match(t, l.learn(t, v.dir, 0, "check"), "no data race was found. Well done")
					return
				}
				output := l.learn(t, v.dir, 1, "check")
				t.Log(output)
				_, report, reached := strings.Cut(output, parts[v.fails])
				if !reached || parts[v.fails] == "" || strings.Contains(report, "\nNow ") {
					t.Errorf("want it to fail with %s", v.fails)
				}
				match(t, report, v.because)
				if strings.Contains(output, "Well done") || course.ProgressIn(v.dir) != course.Started {
					t.Error("it counts as finished")
				}
			})
		}
	}
}

func TestCheckSaysThatRacesWereNotLookedFor(t *testing.T) {
	l := newLearner(t)
	l.env = []string{"CC=" + filepath.Join(l.home, "no-compiler")}
	l.learn(t, l.home, 0, "start", "c1")
	c, _ := course.FindChallenge("c1")
	if err := solve(c, l.dir("c1")); err != nil {
		t.Fatal(err)
	}
	output := l.learn(t, l.home, 0, "check")
	match(t, output, "Data races were not looked for.*C compiler")
	if strings.Contains(output, "no data race was found") {
		t.Errorf("it claims more than it has tested:\n%s", output)
	}
}

// The command that a failed check prints serves the failure, with the learner's code and without advice about the Setup.
func TestFailureOfACheckOpensForWhatIf(t *testing.T) {
	l := newLearner(t)
	l.learn(t, l.home, 0, "start", "backup")
	v := &variant{lesson: course.Lesson{ID: "backup"}, dir: l.dir("backup")}
	err := errors.Join(v.lesson.Solve(v.dir), v.replace("if m.Number > s.View.Number {", "if true {")) // it takes a late view
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`What if: +\S+ serve (\S+)\n`).FindStringSubmatch(l.learn(t, l.home, 1, "check"))
	if found == nil {
		t.Fatal("the check prints no command for what if")
	}
	serve := exec.CommandContext(t.Context(), l.program, "serve", found[1])
	serve.Dir, serve.Stderr = l.home, t.Output()
	serve.Cancel = func() error { return serve.Process.Signal(os.Interrupt) } // so that it ends the test that it has started
	output, err := serve.StdoutPipe()
	if err := errors.Join(err, serve.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = serve.Wait() }) // which reports the interrupt

	var page string
	if _, err := fmt.Fscanf(output, "Playground: %s", &page); err != nil {
		t.Fatal(err)
	}
	response, err := http.Post(page+"answer", "application/json", strings.NewReader("{}"))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	match(t, string(answer), "needs one message to take ")
	if bytes.Contains(answer, []byte("Setup.")) {
		t.Errorf("the page has advice about the Setup:\n%s", answer)
	}
}
